import { giveUp } from './budget.js';
import { canonical, isOneToN, shapeOf, sorted } from './canonical.js';
import { changes, isIn, same } from './compare.js';
import { apply, entry, newTable, put } from './tables.js';
import {
  asFunction,
  domain,
  elements,
  enumerated,
  type FunctionValue,
  integer,
  isLarge,
  isLazy,
  type Operand,
  Sequence,
  SmallFunction,
  SmallSet,
  tuple,
  type Value,
} from './values.js';
import { Version } from './versions.js';

/** A function whose domain shrinks by more is built afresh, and not as a version. */
const maxShrinkFactor = 2;
/** A sequence is copied once its buffer has this many dropped items for each live one, plus `minDeadItems`. */
const deadItemsPerItem = 2;
const minDeadItems = 64;

/** `[x \in set |-> at(x)]` */
export function functionOn(set: Operand, at: (argument: Value, index: number) => Value): FunctionValue {
  const isFlat =
    set instanceof SmallSet && !isLarge(set) && set.items.every((argument) => typeof argument !== 'object');
  const all = isFlat ? sorted(set) : elements(set);
  const items = all.map(at);
  if (isOneToN(all)) return tuple(items);
  return isFlat ? new SmallFunction((set.shape ??= shapeOf(all)), items) : newTable(all, items, set);
}

export function asTable(f: FunctionValue): Version<Value> {
  if (f instanceof Version) return f;
  const table = newTable(elements(domain(f)), f.items);
  table.isSequence = f instanceof Sequence;
  return table;
}

/** `[f EXCEPT ![argument] = value]`, for an argument in the domain. */
export function update(f: FunctionValue, argument: Value, value: Value): FunctionValue {
  if (f instanceof Version || (f instanceof Sequence && isLarge(f))) return put(asTable(f), argument, value);
  const items = f instanceof Sequence ? f.items : f.items.slice();
  items[f instanceof Sequence ? (argument as number) - 1 : f.shape.domain.items.indexOf(argument)] = value;
  return f instanceof Sequence ? tuple(items) : new SmallFunction(f.shape, items);
}

/** `(argument :> value) @@ f` if it overwrites, and otherwise `f @@ (argument :> value)`. */
export function extend(f: Operand, argument: Value, value: Value, overwrites: boolean): FunctionValue {
  if (entry(f, argument) === undefined) return put(asTable(f as FunctionValue), argument, value);
  return overwrites ? update(f as FunctionValue, argument, value) : (f as FunctionValue);
}

/** `f @@ g` */
export function merge(f: Operand, g: Operand): FunctionValue {
  const [small, large] = asFunction(f).size < asFunction(g).size ? [f, g] : [g, f];
  const all = elements(domain(small));
  const items = all.map((argument) => apply(small, argument));
  return all.reduce<FunctionValue>(
    (sum, argument, i) => extend(sum, argument, items[i] as Value, small === f),
    large as FunctionValue,
  );
}

/** `[x \in set |-> at(x)]`, where `at(x)` is `base[x]` unless x is new or in one of the `exceptions`. */
export function patch(
  set: Operand,
  at: (argument: Value) => Value,
  base: Operand,
  exceptions: readonly Operand[],
): FunctionValue {
  const hasTable = base instanceof Version || (base instanceof Sequence && isLarge(base));
  if (!hasTable || exceptions.some(isLazy)) return functionOn(set, at);
  const [from, to] = [domain(base), enumerated(set)];
  if (maxShrinkFactor * (to.size + 1) < from.size) return functionOn(set, at);
  const updates: (readonly [Value, Value | undefined])[] = [];
  for (const { argument, after } of same(from, to) === true ? [] : changes(from, to))
    updates.push([argument, after === undefined ? undefined : at(argument)]);
  for (const exception of exceptions)
    for (const argument of elements(exception))
      if (isIn(argument, to)) updates.push([argument, at(argument)]);
  return updates.reduce((f, [argument, value]) => put(f, argument, value), asTable(base));
}

export function isSequence(value: Operand): value is Sequence | Version<Value> {
  if (!(value instanceof Version)) return value instanceof Sequence;
  return (value.isSequence ||= canonical(value) instanceof Sequence);
}

export const asSequence = (value: Operand): Sequence | Version<Value> =>
  isSequence(value) ? value : giveUp('not a sequence');
export const itemsOf = (value: Operand): readonly Value[] => canonical(asSequence(value)).items;
export const length = (value: Operand): number =>
  typeof value === 'string' ? value.length : asSequence(value).size;

export function append(value: Operand, item: Value): Value {
  const s = asSequence(value);
  if (s instanceof Version) return put(s, s.size + 1, item);
  const end = s.start + s.size;
  // All empty sequences would share the buffer of the constant.
  if (s.size > 0 && end === s.buffer.length) s.buffer.push(item);
  const isShared = end < s.buffer.length && same(s.buffer[end] as Value, item) === true;
  return isShared ? new Sequence(s.buffer, s.start, s.size + 1) : tuple([...s.items, item]);
}

export function subsequence(value: Operand, first: Operand, last: Operand): Sequence {
  const s = canonical(asSequence(value)) as Sequence;
  const [low, high] = [integer(first), integer(last)];
  if (low > high) return tuple([]);
  if (low < 1 || high > s.size) giveUp('out of bounds');
  const part = new Sequence(s.buffer, s.start + low - 1, high - low + 1);
  // A queue must not keep all that has passed through it.
  return part.start > deadItemsPerItem * part.size + minDeadItems ? tuple(part.items) : part;
}

export const tail = (s: Operand): Sequence => subsequence(s, 2, length(s) || giveUp('an empty sequence'));

export const concatenate = (a: Operand, b: Operand): Value =>
  typeof a === 'string' && typeof b === 'string' ? a + b : itemsOf(b).reduce(append, asSequence(a));
