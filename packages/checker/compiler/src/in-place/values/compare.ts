// Equality, membership and differences. On a large value, each looks only at what has changed since it was last asked.
import { integersFrom } from '../../values/intern-table.js';
import { charge, chargeFor, giveUp } from './budget.js';
import { fits, keyOf } from './canonical.js';
import { entry, noteOn } from './tables.js';
import {
  type Answer,
  asSet,
  domain,
  elements,
  type FunctionValue,
  Interval,
  isFunction,
  isLarge,
  isRecord,
  isSet,
  Lazy,
  type Operand,
  Sequence,
  type SetValue,
  SmallFunction,
  SmallSet,
  TableDomain,
  type Value,
} from './values.js';
import { type Key, pathFrom, tableOf, Version } from './versions.js';

/** An entry of a function, or an element of a set. Undefined means that it is absent. */
export interface Change {
  readonly argument: Value;
  readonly before: Value | undefined;
  readonly after: Value | undefined;
}

export const certain = (answer: Answer): boolean => answer ?? giveUp('types differ');
export const equal = (a: Value, b: Value): boolean => a === b || certain(same(a, b));
export const isIn = (value: Value, set: Operand): boolean => certain(has(set, value));

/** The answer for a value of the wrong kind. */
export const unlike = (value: Value): Answer => (typeof value === 'symbol' ? false : undefined);

/** A conjunction that the ordinary engine may evaluate in either order. */
export const both = (a: Answer, b: Answer): Answer => (b === undefined ? b : a && b);

export function same(a: Value, b: Value): Answer {
  if (a === b) return true;
  if (typeof a !== 'object' || typeof b !== 'object')
    return typeof a === typeof b ? false : (unlike(a) ?? unlike(b));
  if (a instanceof SmallFunction && b instanceof SmallFunction && a.shape.id === b.shape.id) {
    let answer: Answer = true;
    charge(1);
    for (let i = 0; answer && i < a.size; i++) answer = same(a.items[i] as Value, b.items[i] as Value);
    return answer;
  }
  if (a instanceof Sequence && b instanceof Sequence) return a.size === b.size && sameItems(a, b);
  if (isSet(a)) return isSet(b) ? a.size === b.size && sameElements(a, b) : undefined;
  return isSet(b) ? undefined : sameEntries(a, b);
}

function sameItems(a: Sequence, b: Sequence): Answer {
  if (a.buffer === b.buffer && a.start === b.start) return true;
  const note = isLarge(a) && a.start + b.start === 0 ? noteOn<{ commonPrefix: number }>(a, b.buffer) : {};
  const { commonPrefix = 0 } = note;
  charge(Math.max(0, a.size - commonPrefix));
  for (let i = commonPrefix; i < a.size; note.commonPrefix = ++i) {
    const answer = same(a.buffer[a.start + i] as Value, b.buffer[b.start + i] as Value);
    if (answer !== true) return answer;
  }
  return true;
}

function sameElements(a: SetValue, b: SetValue): Answer {
  if (a instanceof Interval && b instanceof Interval) return a.size === 0 || a.low === b.low;
  const changed =
    a instanceof TableDomain && b instanceof TableDomain ? updates(a.version, b.version) : undefined;
  if (changed !== undefined) return !changed.some(isOfDomain);
  return a instanceof TableDomain ? isSubset(a, b) : isSubset(b, a);
}

function kindOfArguments(f: FunctionValue): string {
  if (f instanceof Version) return tableOf(f).type.kind ?? 'symbol';
  return f instanceof Sequence ? 'number' : typeof f.shape.domain.items.at(-1);
}

function sameEntries(a: FunctionValue, b: FunctionValue): Answer {
  if (a.size === 0 || b.size === 0) return a.size === b.size;
  if (isRecord(a) && isRecord(b)) return false;
  // TLC cannot compare a record with a tuple, even of another size.
  if (a.size !== b.size) return kindOfArguments(a) === kindOfArguments(b) ? false : undefined;
  let answer = sameElements(domain(a), domain(b));
  if (answer !== true) return answer;
  for (const { before, after } of changes(a, b)) answer = both(answer, same(before as Value, after as Value));
  return answer;
}

export function has(set: Operand, value: Value): Answer {
  if (set instanceof Lazy) {
    if (typeof value !== 'object') return set.has(value);
    const answer = value.memberOf === set.id || set.has(value);
    if (answer === true) value.memberOf = set.id;
    return answer;
  }
  if (set instanceof TableDomain) {
    if (set.version.get(keyOf(value)) !== undefined) return true;
    return set.size === 0 || fits(tableOf(set.version).type, value) ? false : undefined;
  }
  if (set instanceof Interval)
    return typeof value === 'number'
      ? value >= set.low && value - set.low < set.size
      : set.size > 0 && unlike(value);
  return listHas(set instanceof SmallSet ? set.items : giveUp('not a set'), value);
}

/** Membership, for a value that the specification does not ask about. Unlike `has`, it leaves a table's type as it is. */
export const contains = (set: Operand, value: Value): boolean =>
  set instanceof TableDomain ? set.version.get(keyOf(value)) !== undefined : has(set, value) === true;

export function listHas(items: readonly Value[], value: Value): Answer {
  chargeFor('plainElements', items.length);
  if (typeof value === 'symbol') return items.includes(value);
  let answer: Answer = false;
  for (let i = 0; i < items.length; i++) {
    const isSame = same(items[i] as Value, value);
    if (isSame === true) return true;
    answer = both(answer, isSame);
  }
  return answer;
}

function allIn(values: readonly Value[], set: Operand): Answer {
  let answer: Answer = true;
  for (let i = 0; i < values.length; i++) answer = both(answer, has(set, values[i] as Value));
  return answer;
}

export function isSubset(a: Operand, superset: Operand): Answer {
  const b = asSet(superset);
  if (!(a instanceof TableDomain)) return allIn(elements(a), b);
  const subject = b instanceof TableDomain ? tableOf(b.version) : b instanceof Interval ? Interval : b;
  const note = noteOn<{ subset: TableDomain; superset: SetValue | Lazy }>(a.version, subject);
  let answer = note.subset !== undefined || allIn(elements(a), b);
  for (const { argument, after } of changes(note.subset ?? a, a))
    if (after !== undefined) answer = both(answer, has(b, argument));
  for (const { argument, after } of changes((note.superset ?? b) as SetValue, b as SetValue))
    if (after === undefined && contains(a, argument)) answer = both(answer, has(b, argument));
  if (answer !== true) return answer;
  note.subset = a;
  note.superset = b;
  return true;
}

/** Whether all values of a function are in a set. */
export function valuesIn(f: FunctionValue, set: SetValue | Lazy): Answer {
  if (f instanceof SmallFunction || (f instanceof Sequence && !isLarge(f))) return allIn(f.items, set);
  const note = noteOn<{ checked: FunctionValue }>(f, set);
  const { checked } = note;
  let answer: Answer = true;
  if (checked instanceof Sequence && f instanceof Sequence && checked.start <= f.start) {
    for (let i = Math.max(f.start, checked.start + checked.size); i < f.start + f.size; i++)
      answer = both(answer, has(set, f.buffer[i] as Value));
  } else {
    for (const { after } of changes(checked, f))
      if (after !== undefined) answer = both(answer, has(set, after));
  }
  if (answer === true) note.checked = f;
  return answer;
}

const noChanges: readonly Change[] = Object.freeze([]);
const isOfDomain = ({ before, after }: Change): boolean => before === undefined || after === undefined;

/** Undefined unless the versions share a table. */
function updates(a: Version<Value>, b: Version<Value>): readonly Change[] | undefined {
  if (a === b) return noChanges;
  const { values } = b.own();
  if (a.next === b)
    return [{ argument: a.argument as Value, before: a.value, after: values.get(a.key as Key) }];
  const path = pathFrom(a);
  if (path.at(-1)?.next !== b) return undefined;
  const oldest = new Map<Key | undefined, Version<Value>>();
  for (let step = path.pop(); step !== undefined; step = path.pop()) oldest.set(step.key, step);
  const found: Change[] = [];
  oldest.forEach(({ argument, value: before }, key) => {
    const after = values.get(key as Key);
    if (before !== after) found.push({ argument: argument as Value, before, after });
  });
  return found;
}

/**
 * Where two sets or two functions differ, once for each argument. It may include values that are equal but not identical.
 *
 * @param a undefined for an empty one
 */
export function changes<T extends SetValue | FunctionValue>(a: T | undefined, b: T): readonly Change[] {
  if (a === b) return noChanges;
  const known =
    a instanceof TableDomain && b instanceof TableDomain
      ? updates(a.version, b.version)?.filter(isOfDomain)
      : a instanceof Version && b instanceof Version && updates(a, b);
  if (known) return known;
  const found: Change[] = [];
  for (const argument of differingArguments(a, b)) {
    const before = a && partAt(a, argument);
    const after = partAt(b, argument);
    if (before !== after) found.push({ argument, before, after });
  }
  return found;
}

function partAt(value: SetValue | FunctionValue, argument: Value): Value | undefined {
  return isFunction(value) ? entry(value, argument) : contains(value, argument) || undefined;
}

function differingArguments(
  a: SetValue | FunctionValue | undefined,
  b: SetValue | FunctionValue,
): readonly Value[] {
  const sharesPrefix =
    (a instanceof Interval && b instanceof Interval && a.low === b.low) ||
    (a instanceof Sequence && b instanceof Sequence && a.buffer === b.buffer && a.start === b.start);
  if (sharesPrefix) {
    charge(Math.abs(a.size - b.size));
    return integersFrom(
      (a instanceof Interval ? a.low : 1) + Math.min(a.size, b.size),
      Math.abs(a.size - b.size),
    );
  }
  const all = elements(isSet(b) ? b : domain(b));
  return a === undefined
    ? all
    : all.concat(elements(isSet(a) ? a : domain(a)).filter((x) => partAt(b, x) === undefined));
}
