import {
  EvaluationError,
  InputError,
  isTuple,
  mapping,
  modelValue,
  nameOf,
  TlaFunction,
  TlaSet,
  type TlaValue,
  set as tlaSet,
} from '@synod/tla';
import { placeOf, type Span } from '../parse/syntax.js';
import {
  Item,
  integers,
  isEnumerated,
  isModel,
  isString,
  type KnownSet,
  LazyFunction,
  LazySet,
  naturals,
  SET,
  type Shape,
  type Stored,
  type Value,
} from './item.js';
import { beyond, fail, kindName, nowhere, show } from './show.js';
import {
  internFunction,
  modelItem,
  shapeOn,
  sortedSet,
  store,
  stringItem,
  textOf,
  tupleOf,
} from './store.js';

/** The set of these values, in any order and with repetitions; all of them must be comparable. */
export function setOf(values: readonly Stored[], span: Span): Item {
  const isAfter = (value: Stored, index: number): boolean =>
    index === 0 || compare(values[index - 1] as Stored, value, span) < 0;
  if (values.every(isAfter)) return sortedSet(values);
  const sorted = values.toSorted((a, b) => compare(a, b, span));
  return sortedSet(sorted.filter((value, index) => index === 0 || value !== sorted[index - 1]));
}

// To look at each of so many is quicker than some comparisons of what they are made of.
const short = 200;

/** The position of an element in an enumerated set; `-1 - p` if it is not there and would stand at p. */
function search(items: readonly Stored[], value: Stored, span: Span): number {
  let low = 0;
  let high = items.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    const order = compare(items[middle] as Stored, value, span);
    if (order === 0) return middle;
    if (order < 0) low = middle + 1;
    else high = middle;
  }
  return -1 - low;
}

/** Whether an enumerated set has an element. Values that cannot be compared are an error. */
function has({ items }: Item, value: Stored, span: Span): boolean {
  if (items.length > short) return search(items, value, span) >= 0;
  for (let i = 0; i < items.length; i++) if (items[i] === value) return true;
  if (items.length > 0) compare(value, items[0] as Stored, span);
  return false;
}

/** `set \cup {value}` */
export function insert(set: Item, value: Stored, span: Span): Item {
  const { items } = set;
  if (items.length <= short && items.includes(value)) return set;
  const found = search(items, value, span);
  return found >= 0 ? set : sortedSet(items.toSpliced(-1 - found, 0, value));
}

/** TLC's own limit on sets that it enumerates. */
export const limit = 1_000_000;

/** Sets that are only gone through may be larger in TLC, which takes one element after the other; here all are listed. */
const mostGoneThrough = 4_000_000;

function isLazy(value: Value): value is LazySet | LazyFunction {
  return typeof value === 'object' && !(value instanceof Item);
}

/** The value itself, with nothing lazy in it: what can be stored and compared. */
export function concrete(value: Value, span: Span): Stored {
  return isLazy(value) ? made(value, span) : value;
}

/** The value with all that a function needs to be compared; a large set stays what it is. */
export function evaluated(value: Value, span: Span): Exclude<Value, LazyFunction> {
  return value instanceof LazyFunction ? made(value, span) : value;
}

function made(value: LazySet | LazyFunction, span: Span): Item {
  if (value instanceof LazySet) return listed(value, span);
  const domain = concrete(value.domain, span) as Item;
  const values = domain.items.map((argument) => concrete(applyLazy(value, argument), span));
  return internFunction(shapeOn(domain), values);
}

/** @param isGoneThrough whether TLC takes one element after the other */
function listed(value: LazySet, span: Span, isGoneThrough = false): Item {
  const { list, size } = value.known;
  // A set that is made of others may have to be listed to know its size.
  const count = value.set?.items.length ?? size();
  if (list === undefined || count === Infinity)
    return fail(span, `${show(value)} has no end and cannot be enumerated`);
  // TLC's limit does not apply to SUBSET S.
  const isExempt = isGoneThrough || (value.known.powersetOf !== undefined && count <= mostGoneThrough);
  if (count > limit && !isExempt)
    fail(span, `${show(value)} is too large to be enumerated: it has more than ${limit} elements`);
  if (value.set === undefined && count > mostGoneThrough) {
    const what = `going through ${show(value)}, which has more than ${mostGoneThrough} elements,`;
    throw new InputError('unsupported', `${what} is not supported`, placeOf(span));
  }
  // An empty product may have an infinite factor.
  return (value.set ??= setOf(count === 0 ? [] : list(), span));
}

/** The value of a function that is not evaluated yet, for an argument in its domain. */
export function applyLazy({ known, compute }: LazyFunction, argument: Stored): Value {
  let value = known.get(argument);
  if (value === undefined) known.set(argument, (value = compute(argument)));
  return value;
}

/**
 * The elements of a set in order, each once.
 *
 * @throws InputError `unsupported` for a set that TLC goes through one by one, and is too large to be listed here
 * @throws EvaluationError if it has no end, or is none
 */
export function elementsOf(value: Value, span: Span): readonly Stored[] {
  if (isEnumerated(value)) return value.items;
  if (!(value instanceof LazySet)) return fail(span, `a set is needed here, not ${show(value)}`);
  const { parts } = value.known;
  if (parts !== undefined && value.set === undefined) {
    const elements = parts.flatMap((part) => elementsOf(part, span));
    try {
      value.set = setOf(elements, span);
    } catch (error) {
      if (error instanceof EvaluationError) return [...new Set(elements)];
      throw error;
    }
  }
  return listed(value, span, true).items;
}

/** How many elements a set has; NaN if only going through what has no end could tell, and for what is no set. */
export function sizeOf(value: Value): number {
  if (value instanceof LazySet) return value.known.size();
  return isEnumerated(value) ? value.items.length : Number.NaN;
}

/** The bounds of an interval that has not been enumerated. */
function boundsOf(value: Value): KnownSet['bounds'] {
  return value instanceof LazySet ? value.known.bounds : undefined;
}

/**
 * Multiplies the sizes of two sets. Infinity is reserved for infinite sets, so the product of finite sizes saturates instead of
 * overflowing.
 */
export function multiplySizes(a: number, b: number): number {
  if (a === 0 || b === 0) return 0;
  return a < Infinity && b < Infinity ? Math.min(a * b, Number.MAX_VALUE) : a * b;
}

/** `value \in set` */
export function isIn(value: Value, set: Value, span: Span): boolean {
  if (isEnumerated(set)) return has(set, concrete(value, span), span);
  if (!(set instanceof LazySet)) return fail(span, `a set is needed to the right of \\in, not ${show(set)}`);
  const { known } = set;
  const element = evaluated(value, span);
  if (known.fits === undefined || known.fits(element)) return known.has(element, span);
  if (typeOfModel(element) === '') return false;
  return fail(span, `${show(element)} cannot be compared with the elements of ${known.name()}`);
}

/**
 * `left = right`. As in TLC, values of different kinds cannot be compared: that is an error, not FALSE. A model value can be
 * compared with everything.
 */
export function equal(left: Value, right: Value, span: Span): boolean {
  if (left === right) return true;
  const isUnlisted = isLazy(left) || isLazy(right);
  if (isUnlisted && kindName(left) === kindName(right)) return equalUnlisted(left, right, span);
  return compare(left, right, span, true) === 0;
}

function equalUnlisted(left: Value, right: Value, span: Span): boolean {
  // TLC compares no set that has no end, but for these two.
  if ([left, right].every((set) => set === naturals || set === integers)) return false;
  const [a, b] = [sizeOf(left), sizeOf(right)];
  if (a !== b && a < Infinity && b < Infinity) return false;
  const [from, to] = [boundsOf(left), boundsOf(right)];
  if (from !== undefined && to !== undefined) return from.low === to.low;
  return equal(concrete(left, span), concrete(right, span), span);
}

/**
 * TLC's order of values, in which the elements of a set stand: integers by size, FALSE before TRUE, strings and model values as
 * {@link Store.order} says, sets by how many elements they have and then element by element, functions likewise with argument
 * and value in turn. Model values come before all else, with a type or without. What TLC cannot compare is an error.
 *
 * @param isEquality whether it is only asked if they are equal: then it is an error for some that can stand in one set
 */
export function compare(left: Value, right: Value, span: Span, isEquality = false): number {
  if (left === right) return 0;
  if (typeof left === 'number' && typeof right === 'number') return left - right;
  if (typeof left === 'object' && typeof right === 'object' && left.kind === right.kind) {
    if (left.kind >= SET) return compareItems(left as Item, right as Item, span, isEquality);
    if (!isEquality) return store.order(textOf(left as Item), textOf(right as Item));
    // Two strings, or two model values without a type.
    if (((left as Item).hash | (right as Item).hash) === 0) return 1;
  }
  if (typeof left === 'boolean' && typeof right === 'boolean') return left ? 1 : -1;
  const isComparable = isEquality ? haveOneType(left, right) : isModel(left) || isModel(right);
  return isComparable ? (isModel(left) ? -1 : 1) : incomparable(left, right, span);
}

function compareItems(left: Item, right: Item, span: Span, isEquality: boolean): number {
  const { items, shape } = left;
  const other = right.shape;
  let order = items.length - right.items.length;
  if (isEquality && (isRecordToTuple(shape, other) || (order === 0 && isRecordToTuple(other, shape))))
    return incomparable(left, right, span);
  if (order === 0 && shape !== other) return compareAcrossDomains(left, right, span, isEquality);
  for (let i = 0; order === 0 && i < items.length; i++)
    order = compare(items[i] as Stored, right.items[i] as Stored, span, isEquality);
  return order;
}

/**
 * Compares functions whose domains have the same size but differ. Only the domains need to be comparable, as in current TLC. The
 * order is that of TLC 2.18, which also looks at the values.
 */
function compareAcrossDomains(left: Item, right: Item, span: Span, isEquality: boolean): number {
  if (left.shape.kind !== 'record' || right.shape.kind !== 'record')
    compare(store.values[left.shape.id] as Item, store.values[right.shape.id] as Item, span, isEquality);
  return isEquality ? 1 : totalOrder(left, right);
}

/** Extends the order of {@link compare} to values of different kinds. */
function totalOrder(left: Stored, right: Stored): number {
  if (left === right) return 0;
  let order = kindRank(left) - kindRank(right);
  if (order !== 0) return order;
  if (typeof left !== 'object' || typeof right !== 'object') return Number(left) - Number(right);
  if (left.kind < SET) return store.order(textOf(left), textOf(right));
  order = left.items.length - right.items.length;
  for (let i = 0; order === 0 && i < left.items.length; i++) {
    if (left.shape !== right.shape)
      order = totalOrder(left.shape.domain[i] as Stored, right.shape.domain[i] as Stored);
    if (order === 0) order = totalOrder(left.items[i] as Stored, right.items[i] as Stored);
  }
  return order;
}

function kindRank(value: Stored): number {
  if (typeof value !== 'object') return typeof value === 'boolean' ? 1 : 2;
  return isModel(value) ? 0 : 3 + value.kind;
}

/** TLC compares no record with a tuple; nor a tuple with a record of its size. */
function isRecordToTuple(left: Shape, right: Shape): boolean {
  return left.kind === 'record' && right.kind === 'tuple' && right.size > 0;
}

/** A model value such as `A_1` is of a type, which its first letter names: it can be equal to those of its type, and of none. */
function haveOneType(left: Value, right: Value): boolean {
  const [a, b] = [typeOfModel(left), typeOfModel(right)];
  return a === '' || b === '' || (a === b && a !== undefined);
}

/** Empty for a model value without a type. */
export function typeOfModel(value: Value): string | undefined {
  if (!isModel(value)) return undefined;
  return value.hash === 0 ? '' : textOf(value).charAt(0);
}

function incomparable(left: Value | undefined, right: Value | undefined, span: Span): never {
  if (left === undefined || right === undefined) fail(span, 'a variable is used that has no value yet');
  const [a, b] = [kindName(left), kindName(right)];
  const kinds = `: one is of kind ${a}, the other of kind ${b}`;
  const types = isModel(left) ? ': the letter before _ is the type of a model value' : '';
  fail(span, `${show(left)} and ${show(right)} cannot be compared${a === b ? types : kinds}`);
}

export function functionOf(values: ReadonlyMap<Stored, Value>, span: Span): Item {
  const domain = setOf([...values.keys()], span);
  const items = domain.items.map((argument) => concrete(values.get(argument) as Value, span));
  return internFunction(shapeOn(domain), items);
}

/** A value of `@synod/tla`, interned. @throws EvaluationError if its integers or its elements are none that TLC has */
export function fromTla(value: TlaValue, span: Span = nowhere): Stored {
  if (typeof value === 'boolean') return value;
  if (typeof value === 'string') return stringItem(value);
  if (typeof value === 'symbol') return modelItem(nameOf(value));
  if (typeof value === 'number' || typeof value === 'bigint') {
    const integer = Number(value);
    return integer >= -0x80000000 && integer <= 0x7fffffff ? integer : beyond(String(value), span);
  }
  // A program with a mistake may have no value where it should have one.
  if ((value as unknown) === undefined) return fail(span, 'a value is missing');
  const each = (one: TlaValue): Stored => fromTla(one, span);
  if (value instanceof TlaSet) return setOf(value.elements.map(each), span);
  if (isTuple(value)) return tupleOf(value.map(each));
  if (value instanceof TlaFunction) {
    const { domain, values } = value;
    const pairs = domain.map((one, index) => [each(one), each(values[index] as TlaValue)] as const);
    return functionOf(new Map(pairs), span);
  }
  const fields = Object.entries<TlaValue>(value);
  return functionOf(new Map(fields.map(([name, field]) => [stringItem(name), each(field)])), span);
}

/** The value as the rest of Synod has it. */
export function toTla(value: Value, span: Span = nowhere): TlaValue {
  const stored = concrete(value, span);
  if (typeof stored !== 'object') return stored;
  return (store.decoded[stored.id] ??= decode(stored)) as TlaValue;
}

function decode(item: Item): TlaValue {
  if (isString(item)) return textOf(item);
  if (isModel(item)) return modelValue(textOf(item));
  const items = item.items.map((element) => toTla(element));
  if (isEnumerated(item)) return tlaSet(items);
  const { domain, kind } = item.shape;
  if (kind === 'tuple') return items;
  const pairs = domain.map((argument, index) => [toTla(argument), items[index] as TlaValue] as const);
  // A record's fields are its own, also one of the name `__proto__`.
  return kind === 'record' ? (Object.fromEntries(pairs) as TlaValue) : mapping(pairs);
}
