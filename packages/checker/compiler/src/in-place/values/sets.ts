import { maxEnumeratedSize } from '../../values/primitives.js';
import { giveUp } from './budget.js';
import { both, certain, has, isIn, listHas, same } from './compare.js';
import { newTable, put } from './tables.js';
import {
  type Answer,
  asSet,
  elements,
  enumerated,
  Interval,
  integer,
  isLazy,
  Lazy,
  type Operand,
  type SetValue,
  SmallSet,
  TableDomain,
  universe,
  type Value,
} from './values.js';

export function setOf(items: readonly Value[]): SetValue {
  if (items.length < 2 || items.length > universe.maxSmallSize) return distinct(items);
  const kept: Value[] = [];
  for (const item of items) if (!certain(listHas(kept, item))) kept.push(item);
  return new SmallSet(kept);
}

/** Like `setOf`, for some elements of a set. */
const distinct = (items: readonly Value[], source?: Operand): SetValue =>
  items.length > universe.maxSmallSize
    ? new TableDomain(newTable(items, items, source))
    : new SmallSet(items);

/** As in the ordinary engine. */
const maxEagerInterval = 64;

export function interval(low: Operand, high: Operand): Interval {
  const size = Math.max(0, integer(high) - integer(low) + 1);
  return new Interval(low as number, size, size > maxEagerInterval);
}

export function add(set: SetValue, value: Value): SetValue {
  if (isIn(value, set)) return set;
  if (set instanceof Interval && value === set.low + set.size)
    return new Interval(set.low, set.size + 1, false);
  return set instanceof TableDomain
    ? new TableDomain(put(set.version, value, value))
    : distinct([...elements(set), value]);
}

export function remove(set: SetValue, value: Value): SetValue {
  if (!isIn(value, set)) return set;
  const isOther = (element: Value): boolean => same(element, value) !== true;
  if (!(set instanceof TableDomain)) return distinct(elements(set).filter(isOther));
  const rest = new TableDomain(put(set.version, value, undefined));
  // A recursion that takes one element after another with CHOOSE then sorts only once.
  if (set.sorted?.[0] === value) rest.sorted = elements(set).slice(1);
  return rest;
}

const minKeptPerDropped = 4;

/** If few elements go, the result is a version of the set, so it keeps the set's indexes. */
function filterEnumerated(set: Operand, test: (element: Value) => boolean): SetValue {
  const kept: Value[] = [];
  const dropped: Value[] = [];
  for (const element of elements(set)) (test(element) ? kept : dropped).push(element);
  if (dropped.length === 0) return set as SetValue;
  return set instanceof TableDomain && minKeptPerDropped * dropped.length < kept.length
    ? dropped.reduce<SetValue>(remove, set)
    : distinct(kept, set);
}

/** @param select filters an enumerated set */
export function filter(
  set: Operand,
  test: (element: Value) => boolean,
  select?: (set: SetValue) => SetValue,
): SetValue | Lazy {
  if (!isLazy(set)) return filterEnumerated(set, test);
  return new Lazy(
    Number.NaN,
    (value) => has(set, value) && test(value),
    () => select?.(enumerated(set)) ?? (filter(enumerated(set), test) as SetValue),
  );
}

export function unionOfAll(sets: readonly Operand[]): SetValue | Lazy {
  const enumerate = (): SetValue => {
    // `flatMap` is several times slower.
    const all: Value[] = [];
    for (const set of sets) for (const element of elements(set)) all.push(element);
    return setOf(all);
  };
  if (!sets.some(isLazy)) return enumerate();
  const test = (value: Value): Answer => {
    let miss: Answer = false;
    let isMember = false;
    for (const set of sets) {
      const answer = has(set, value);
      isMember ||= answer === true;
      miss = both(miss, answer);
    }
    return isMember && miss === undefined ? giveUp('types differ') : isMember || miss;
  };
  return new Lazy(
    sets.map(asSet).some(({ size }) => size === Infinity) ? Infinity : Number.NaN,
    test,
    enumerate,
  );
}

export const unionOfEach = (set: Operand, at: (element: Value) => Operand): SetValue | Lazy =>
  unionOfAll(elements(set).map((element) => at(element)));

export function union(a: Operand, b: Operand): SetValue | Lazy {
  if (isLazy(a) || isLazy(b)) return unionOfAll([a, b]);
  return asSet(a).size < asSet(b).size
    ? elements(a).reduce(add, b as SetValue)
    : elements(b).reduce(add, a as SetValue);
}

export function difference(a: Operand, b: Operand): SetValue | Lazy {
  const removesFew = asSet(b).size < asSet(a).size && a instanceof TableDomain && !isLazy(b);
  return removesFew ? elements(b).reduce<SetValue>(remove, a) : filter(a, (element) => !isIn(element, b));
}

/** Undefined if it is empty or huge: the ordinary engine's result then fails where an interval does not. */
function overlap(a: Operand, b: Operand): Interval | undefined {
  if (!(a instanceof Interval && b instanceof Interval)) return undefined;
  const low = Math.max(a.low, b.low);
  const size = Math.min(a.low + a.size, b.low + b.size) - low;
  return size > 0 && Math.max(a.size, b.size) <= maxEnumeratedSize
    ? new Interval(low, size, true)
    : undefined;
}

export function intersection(a: Operand, b: Operand): SetValue | Lazy {
  if (isLazy(a) && isLazy(b)) return overlap(a, b) ?? giveUp('two lazy sets');
  const scansRight = (asSet(b).size < asSet(a).size && !isLazy(b)) || isLazy(a);
  return scansRight ? filter(b, (element) => isIn(element, a)) : filter(a, (element) => isIn(element, b));
}
