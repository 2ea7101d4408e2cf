import { attempt, chargeFor, giveUp } from '../values/budget.js';
import { fits, keyOf, listText } from '../values/canonical.js';
import { changes } from '../values/compare.js';
import { noteOn } from '../values/tables.js';
import {
  elements,
  enumerated,
  type FunctionValue,
  Interval,
  integer,
  isLarge,
  isLazy,
  type Operand,
  Sequence,
  type SetValue,
  SmallSet,
  TableDomain,
  universe,
  type Value,
} from '../values/values.js';
import { type Key, Type, Version } from '../values/versions.js';

/**
 * One of the first conjuncts of a loop's test. It relates a `column`, which depends only on the row, to a probe, which does not
 * depend on it. A `filter` has no probe, and a `guard` no column.
 */
export interface Condition {
  readonly relation: 'filter' | 'guard' | 'in' | '=' | '#' | '<' | '<=' | '>' | '>=';
  /** A row is an element of a set, or an argument of a function with its value. */
  readonly column: (argument: Value, value: Value) => Value;
}

export const isInequality = (relation: string): boolean => relation[0] === '<' || relation[0] === '>';
const joinKeys = (parts: readonly Value[]): Key =>
  parts.length > 1 ? listText('<', parts) : keyOf(parts[0] ?? true);

/**
 * Gives rows and probes their keys: a row can satisfy the conditions only for probes with its key. It gives up unless every
 * row and probe so far can be compared in every condition, so skipping a row never skips an error.
 */
export class Classifier {
  readonly #conditions: readonly Condition[];
  readonly #types: readonly Type[];

  constructor(conditions: readonly Condition[]) {
    this.#conditions = conditions;
    this.#types = conditions.map(() => new Type());
  }

  /** Undefined if a filter rejects the row. */
  ofRow(argument: Value, value: Value): Key | undefined {
    const parts: Value[] = [];
    for (let i = 0; i < this.#conditions.length; i++) {
      const { relation, column } = this.#conditions[i] as Condition;
      const term = column(argument, value);
      if (relation === 'filter' && term === false) return undefined;
      this.#add(i, term, parts);
    }
    return joinKeys(parts);
  }

  /** Undefined if a guard is false. */
  ofProbes(probes: readonly Value[]): Key | undefined {
    const parts: Value[] = [];
    for (let i = 0; i < probes.length; i++) {
      const { relation } = this.#conditions[i] as Condition;
      const probe = probes[i] as Value;
      if (relation === 'guard' && probe === false) return undefined;
      if (relation !== 'in') this.#add(i, probe, parts);
      else if (isLazy(probe)) giveUp('a lazy set');
      else for (const element of elements(probe)) this.#add(i, element, parts);
    }
    return joinKeys(parts);
  }

  #add(index: number, term: Value, parts: Value[]): void {
    const { relation } = this.#conditions[index] as Condition;
    if (relation === '=') parts.push(term);
    if (isInequality(relation)) integer(term);
    else if (!fits(this.#types[index] as Type, term)) giveUp('types differ');
  }
}

class Index {
  readonly classifier: Classifier;
  /** The position of the first inequality, whose column is a row's rank. Without one, all ranks are 0. */
  readonly ranked: number;
  /** By key: the rank and the argument of each row of `#rows`, in turns, sorted by rank. None is empty. */
  readonly buckets = new Map<Key, Value[]>();
  readonly #rankOf: Condition['column'] | undefined;
  #rows: SetValue | FunctionValue | undefined;

  constructor(conditions: readonly Condition[]) {
    this.classifier = new Classifier(conditions);
    this.ranked = conditions.findIndex(({ relation }) => isInequality(relation));
    this.#rankOf = conditions[this.ranked]?.column;
  }

  update(rows: SetValue | FunctionValue): this {
    for (const { argument, before, after } of changes(this.#rows, rows)) {
      if (before !== undefined) this.#change(argument, before, false);
      if (after !== undefined) this.#change(argument, after, true);
    }
    this.#rows = rows;
    return this;
  }

  #change(argument: Value, value: Value, isAdded: boolean): void {
    const key = this.classifier.ofRow(argument, value);
    if (key === undefined) return;
    const rank = (this.#rankOf?.(argument, value) ?? 0) as number;
    const bucket = this.buckets.get(key);
    if (bucket === undefined) this.buckets.set(key, [rank, argument]);
    else if (isAdded && (bucket[bucket.length - 2] as number) <= rank) bucket.push(rank, argument);
    else if (!isAdded && bucket.length === 2) this.buckets.delete(key);
    else {
      const first = firstFrom(bucket, rank);
      let position = first;
      if (!isAdded)
        for (const own = keyOf(argument); keyOf(bucket[position + 1] as Value) !== own;) position += 2;
      chargeFor('searchedBucketEntries', position - first);
      chargeFor('movedBucketEntries', bucket.length - position);
      if (isAdded) bucket.splice(position, 0, rank, argument);
      else bucket.splice(position, 2);
    }
  }
}

function firstFrom(bucket: readonly Value[], rank: number): number {
  let low = 0;
  for (let high = bucket.length >> 1; low < high;) {
    const middle = (low + high) >> 1;
    if ((bucket[2 * middle] as number) < rank) low = middle + 1;
    else high = middle;
  }
  return 2 * low;
}

/** Undefined if there are few rows, or if a row has ever failed to be classified. */
function indexOf(rows: Operand, conditions: readonly Condition[]): Index | undefined {
  const storage = rows instanceof TableDomain ? rows.version : rows;
  if (!isLarge(rows) || !(storage instanceof Version || storage instanceof Sequence)) return undefined;
  const note = noteOn<{ index: Index | null }>(storage, conditions);
  const { index = new Index(conditions) } = note;
  // An update that does not finish leaves the index unusable.
  note.index = null;
  note.index = attempt(() => index?.update(rows as TableDomain)) ?? null;
  return note.index ?? undefined;
}

/**
 * The arguments of the rows that may satisfy the conditions. Undefined if all rows must be tried.
 *
 * @param probes one for each condition; undefined if they could not be evaluated
 */
export function lookUp(
  rows: Operand,
  conditions: readonly Condition[],
  probes: readonly Value[] | undefined,
): SmallSet | undefined {
  const index = probes && indexOf(rows, conditions);
  if (probes === undefined || index === undefined) return undefined;
  return attempt(() => {
    const bucket = index.buckets.get(index.classifier.ofProbes(probes) as Key);
    if (bucket === undefined) return universe.emptySet;
    let [start, end] = [0, bucket.length];
    if (index.ranked >= 0) {
      const { relation } = conditions[index.ranked] as Condition;
      const bound = firstFrom(
        bucket,
        (probes[index.ranked] as number) + Number(relation === '>' || relation === '<='),
      );
      if (relation[0] === '>') start = bound;
      else end = bound;
    }
    const found: Value[] = [];
    for (let i = start; i < end; i += 2) found.push(bucket[i + 1] as Value);
    return new SmallSet(found);
  });
}

const byElement: readonly Condition[] = [{ relation: '<', column: (element) => element }];

/** The largest or the smallest of some integers. */
export function extreme(value: Operand, isLargest: boolean): Value {
  const set = enumerated(value);
  if (set instanceof Interval && set.size > 0) return isLargest ? set.low + set.size - 1 : set.low;
  const items =
    indexOf(set, byElement)?.buckets.get(true) ??
    elements(set)
      .map(integer)
      .sort((a, b) => a - b);
  return items.at(isLargest ? -1 : 0) ?? giveUp('nothing to choose');
}
