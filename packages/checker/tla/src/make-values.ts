import { compareByKey, key, TlaFunction, type TlaRecord, TlaSet, type TlaValue } from './tla-value.js';

/** A value, and its canonical form beside it so that it is made only once. */
export interface ValueEntry<T extends TlaValue = TlaValue> {
  readonly value: T;
  readonly key: string;
}

export function entryOf<T extends TlaValue>(value: T): ValueEntry<T> {
  return { value, key: key(value) };
}

/** The set of these values. */
export function set<T extends TlaValue>(values: Iterable<T>): TlaSet<T> {
  return setOf(Array.from(values, entryOf));
}

/** The set of these values. The array is used up. */
export function setOf<T extends TlaValue>(entries: ValueEntry<T>[]): TlaSet<T> {
  let distinct: readonly ValueEntry<T>[] = entries;
  if (!ascending(entries)) {
    entries.sort(compare);
    distinct = entries.filter((entry, index) => index === 0 || entries[index - 1]?.key !== entry.key);
  }
  return new TlaSet(
    distinct.map(({ value }) => value),
    distinct.map((entry) => entry.key),
  );
}

/** Whether entries are in the order of a set, each there once. */
function ascending(entries: readonly ValueEntry[]): boolean {
  for (let i = 1; i < entries.length; i++) {
    if (compare(entries[i - 1] as ValueEntry, entries[i] as ValueEntry) >= 0) return false;
  }
  return true;
}

function compare(left: ValueEntry, right: ValueEntry): number {
  return compareByKey(left.value, left.key, right.value, right.key);
}

/** An entry that knows what it adds to the hash of a set, and where it stands among others, if that is a number. */
export interface RankedEntry extends ValueEntry {
  readonly hash: number;
  rank: number;
}

/** Where more are ranked, giving each its place takes longer than comparing a few. */
const mostRanked = 10_000;

/**
 * Gives an entry a rank among others, so that sets of them are sorted by comparing numbers.
 *
 * @param order all that have a rank, in the order of a set
 * @returns the entry, or the one of the same value that was there before
 */
export function ranked(entry: RankedEntry, order: RankedEntry[]): RankedEntry {
  if (order.length >= mostRanked) return entry;
  let [low, high] = [0, order.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (compare(order[middle] as RankedEntry, entry) < 0) low = middle + 1;
    else high = middle;
  }
  const next = order[low];
  if (next?.key === entry.key) return next;
  const before = order[low - 1]?.rank ?? 0;
  const after = next?.rank ?? before + 2;
  order.splice(low, 0, entry);
  entry.rank = (before + after) / 2;
  // There is no number left between its neighbours.
  if (entry.rank === before || entry.rank === after) for (const [i, one] of order.entries()) one.rank = i + 1;
  return entry;
}

/** The set of these values. The array is used up. */
export function rankedSetOf(entries: RankedEntry[]): TlaSet {
  // Most sets are printed in another order than that of keys, and are small.
  for (let i = 1; i < entries.length; i++) {
    const entry = entries[i] as RankedEntry;
    let at = i;
    for (; at > 0; at--) {
      const before = entries[at - 1] as RankedEntry;
      const order = compareRanks(before, entry);
      if (order === 0 || i > 50) return setOf(entries);
      if (order < 0) break;
      entries[at] = before;
      entries[at - 1] = entry;
    }
  }
  const values: TlaValue[] = [];
  const keys: string[] = [];
  let hash = 0;
  for (const entry of entries) {
    values.push(entry.value);
    keys.push(entry.key);
    hash = (hash + entry.hash) & 0x3fffffff;
  }
  return new TlaSet(values, keys, hash);
}

function compareRanks(left: RankedEntry, right: RankedEntry): number {
  const order = left.rank - right.rank;
  return Number.isNaN(order) ? compare(left, right) : order;
}

/** The function with these pairs of argument and value. Of two pairs with one argument the first counts, as in `f @@ g`. */
export function mapping<K extends TlaValue, V extends TlaValue>(
  pairs: Iterable<readonly [K, V]>,
): TlaFunction<K, V> {
  const first = new Map<string, readonly [K, V]>();
  for (const pair of pairs) {
    const k = key(pair[0]);
    if (!first.has(k)) first.set(k, pair);
  }
  const sorted = [...first].toSorted((a, b) => compareByKey(a[1][0], a[0], b[1][0], b[0]));
  return new TlaFunction(
    sorted.map(([, pair]) => pair[0]),
    sorted.map(([, pair]) => pair[1]),
  );
}

/** The function from these arguments to these values. Of two values for one argument the first counts. */
export function functionOf(domain: readonly ValueEntry[], values: readonly TlaValue[]): TlaFunction {
  if (ascending(domain))
    return new TlaFunction(
      domain.map(({ value }) => value),
      values,
    );
  return mapping(domain.map((argument, index) => [argument.value, values[index] as TlaValue]));
}

/** The record with these fields; nothing if one is there twice. */
export function recordOf(names: readonly string[], values: readonly TlaValue[]): TlaRecord | undefined {
  const record: Record<string, TlaValue> = {};
  for (let i = 0; i < names.length; i++) {
    const name = names[i] as string;
    if (Object.hasOwn(record, name)) return undefined;
    // Assigning this one would set the object's prototype.
    if (name === '__proto__') return uncommonRecord(names, values);
    record[name] = values[i] as TlaValue;
  }
  return record;
}

function uncommonRecord(names: readonly string[], values: readonly TlaValue[]): TlaRecord | undefined {
  if (new Set(names).size < names.length) return undefined;
  return Object.fromEntries(names.map((name, index) => [name, values[index] as TlaValue]));
}

/** The tuples of `first \X second \X …`, in order; one empty tuple if there is no domain. */
export function* product<T>(domains: readonly Iterable<T>[]): Iterable<readonly T[]> {
  const [first, ...rest] = domains;
  if (first === undefined) {
    yield [];
    return;
  }
  for (const element of first) for (const tail of product(rest)) yield [element, ...tail];
}
