import { compareByKey, key, TlaFunction, type TlaRecord, TlaSet, type TlaValue } from './value.js';

/** A value paired with its key (its canonical text), so that the key is computed only once. */
export interface ValueEntry<T extends TlaValue = TlaValue> {
  readonly value: T;
  readonly key: string;
}

export function entryOf<T extends TlaValue>(value: T): ValueEntry<T> {
  return { value, key: key(value) };
}

/** Builds a set from the given values. */
export function set<T extends TlaValue>(values: Iterable<T>): TlaSet<T> {
  return setOf([...values].map(entryOf));
}

/** `{"a", "b"}`. Unlike `set`, it keeps the literal types wherever it is used. */
export function strings<T extends string>(...elements: readonly T[]): TlaSet<T> {
  return set(elements);
}

/** Builds a set from entries. May reorder the array. */
export function setOf<T extends TlaValue>(entries: ValueEntry<T>[]): TlaSet<T> {
  let distinct: readonly ValueEntry<T>[] = entries;
  if (!isAscending(entries)) {
    entries.sort(compare);
    distinct = entries.filter((entry, index) => index === 0 || entries[index - 1]?.key !== entry.key);
  }
  return new TlaSet(
    distinct.map(({ value }) => value),
    distinct.map((entry) => entry.key),
  );
}

/** Whether the entries are strictly ascending. */
function isAscending(entries: readonly ValueEntry[]): boolean {
  for (let i = 1; i < entries.length; i++) {
    if (compare(entries[i - 1] as ValueEntry, entries[i] as ValueEntry) >= 0) return false;
  }
  return true;
}

function compare(left: ValueEntry, right: ValueEntry): number {
  return compareByKey(left.value, left.key, right.value, right.key);
}

/** An entry with the hash of its key and its rank in canonical order. The rank is NaN for an unranked entry. */
export interface RankedEntry extends ValueEntry {
  readonly hash: number;
  rank: number;
}

/** Beyond this many entries, maintaining ranks costs more than comparing keys. */
const maxRankedEntries = 10_000;

/**
 * Assigns a rank to an entry, so that sets can be sorted by comparing numbers instead of keys.
 *
 * @param order all ranked entries, sorted
 * @returns the entry, or an existing entry with the same value
 */
export function assignRank(entry: RankedEntry, order: RankedEntry[]): RankedEntry {
  if (order.length >= maxRankedEntries) return entry;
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
  // No floating-point number is left between the neighbouring ranks, so renumber all entries.
  if (entry.rank === before || entry.rank === after)
    for (const [i, item] of order.entries()) item.rank = i + 1;
  return entry;
}

/** Builds a set from ranked entries. May reorder the array. */
export function rankedSetOf(entries: RankedEntry[]): TlaSet {
  // Insertion sort: most sets are small, and TLC prints them in an order other than key order.
  for (let i = 1; i < entries.length; i++) {
    const entry = entries[i] as RankedEntry;
    let position = i;
    for (; position > 0; position--) {
      const before = entries[position - 1] as RankedEntry;
      const order = compareRanks(before, entry);
      if (order === 0 || i > 50) return setOf(entries);
      if (order < 0) break;
      entries[position] = before;
      entries[position - 1] = entry;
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

/** Builds a function from argument-value pairs. If an argument repeats, the first pair wins, as in `f @@ g`. */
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

/** Builds a function from parallel arrays. If an argument repeats, the first value wins. */
export function functionOf(domain: readonly ValueEntry[], values: readonly TlaValue[]): TlaFunction {
  if (isAscending(domain))
    return new TlaFunction(
      domain.map(({ value }) => value),
      values,
    );
  return mapping(domain.map((argument, index) => [argument.value, values[index] as TlaValue]));
}

/** Builds a record. Returns undefined if a field name repeats. */
export function recordOf(names: readonly string[], values: readonly TlaValue[]): TlaRecord | undefined {
  const record: Record<string, TlaValue> = {};
  for (let i = 0; i < names.length; i++) {
    const name = names[i] as string;
    if (Object.hasOwn(record, name)) return undefined;
    // Assigning this field would set the object's prototype.
    if (name === '__proto__') return recordWithProtoField(names, values);
    record[name] = values[i] as TlaValue;
  }
  return record;
}

function recordWithProtoField(names: readonly string[], values: readonly TlaValue[]): TlaRecord | undefined {
  if (new Set(names).size < names.length) return undefined;
  return Object.fromEntries(names.map((name, index) => [name, values[index] as TlaValue]));
}

/** Enumerates the tuples of `first \X second \X …` in order. Yields one empty tuple if there are no domains. */
export function* product<T>(domains: readonly Iterable<T>[]): Iterable<readonly T[]> {
  const [first, ...rest] = domains;
  if (first === undefined) {
    yield [];
    return;
  }
  for (const element of first) for (const tail of product(rest)) yield [element, ...tail];
}
