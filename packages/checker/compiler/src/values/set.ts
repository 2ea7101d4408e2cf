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
  type ConcreteValue,
  InternedValue,
  integers,
  isEnumerated,
  isModel,
  isString,
  LazyFunction,
  LazySet,
  naturals,
  SET,
  type SetDescription,
  type Shape,
  type Value,
} from './item.js';
import { fail, kindName, nowhere, overflow, show } from './show.js';
import {
  internFunction,
  internModelValue,
  internString,
  internTable,
  shapeOn,
  sortedSet,
  textOf,
  tupleOf,
} from './store.js';

/** The set of these values, which may be unsorted and contain duplicates. They must all be comparable. */
export function setOf(values: readonly ConcreteValue[], span: Span): InternedValue {
  const isAfter = (value: ConcreteValue, index: number): boolean =>
    index === 0 || compare(values[index - 1] as ConcreteValue, value, span) < 0;
  if (values.every(isAfter)) return sortedSet(values);
  const sorted = values.toSorted((a, b) => compare(a, b, span));
  return sortedSet(sorted.filter((value, index) => index === 0 || value !== sorted[index - 1]));
}

// Up to this size, a linear scan by identity is faster than a binary search with structural comparisons.
const maxLinearScan = 200;

/** The position of an element in an enumerated set, or `-1 - p` if it is absent and belongs at p. */
function binarySearch(items: readonly ConcreteValue[], value: ConcreteValue, span: Span): number {
  let low = 0;
  let high = items.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    const order = compare(items[middle] as ConcreteValue, value, span);
    if (order === 0) return middle;
    if (order < 0) low = middle + 1;
    else high = middle;
  }
  return -1 - low;
}

/** Whether an enumerated set contains a value. An incomparable value is an error. */
function has({ items }: InternedValue, value: ConcreteValue, span: Span): boolean {
  if (items.length > maxLinearScan) return binarySearch(items, value, span) >= 0;
  for (let i = 0; i < items.length; i++) if (items[i] === value) return true;
  if (items.length > 0) compare(value, items[0] as ConcreteValue, span);
  return false;
}

/** `set \cup {value}` */
export function insert(set: InternedValue, value: ConcreteValue, span: Span): InternedValue {
  const { items } = set;
  if (items.length <= maxLinearScan && items.includes(value)) return set;
  const found = binarySearch(items, value, span);
  return found >= 0 ? set : sortedSet(items.toSpliced(-1 - found, 0, value));
}

/** TLC's own limit on sets that it enumerates. */
export const maxEnumeratedSize = 1_000_000;

/** TLC can iterate over larger sets one element at a time. Here they are materialized, up to this size. */
const maxIteratedSize = 4_000_000;

function isLazy(value: Value): value is LazySet | LazyFunction {
  return typeof value === 'object' && !(value instanceof InternedValue);
}

/** Forces a lazy value, so that it can be stored and compared. */
export function concrete(value: Value, span: Span): ConcreteValue {
  return isLazy(value) ? force(value, span) : value;
}

/** Forces a lazy function, but leaves a lazy set as it is. */
export function forceFunction(value: Value, span: Span): Exclude<Value, LazyFunction> {
  return value instanceof LazyFunction ? force(value, span) : value;
}

function force(value: LazySet | LazyFunction, span: Span): InternedValue {
  if (value instanceof LazySet) return enumerateSet(value, span);
  const domain = concrete(value.domain, span) as InternedValue;
  const values = domain.items.map((argument) => concrete(applyLazy(value, argument), span));
  return internFunction(shapeOn(domain), values);
}

/** @param isIteration whether TLC would iterate over the set without materializing it */
function enumerateSet(value: LazySet, span: Span, isIteration = false): InternedValue {
  const { enumerate, size } = value.description;
  // A derived set may have to be enumerated to find its size.
  const count = value.enumerated?.items.length ?? size();
  if (enumerate === undefined || count === Infinity)
    return fail(span, `${show(value)} has no end and cannot be enumerated`);
  // TLC's limit does not apply to SUBSET S.
  const isExempt = isIteration || (value.description.powersetOf !== undefined && count <= maxIteratedSize);
  if (count > maxEnumeratedSize && !isExempt)
    fail(
      span,
      `${show(value)} is too large to be enumerated: it has more than ${maxEnumeratedSize} elements`,
    );
  if (value.enumerated === undefined && count > maxIteratedSize) {
    const what = `going through ${show(value)}, which has more than ${maxIteratedSize} elements,`;
    throw new InputError('unsupported', `${what} is not supported`, placeOf(span));
  }
  // An empty product may have an infinite factor.
  return (value.enumerated ??= setOf(count === 0 ? [] : enumerate(), span));
}

/** Applies a lazy function to an argument in its domain. */
export function applyLazy({ cache, compute }: LazyFunction, argument: ConcreteValue): Value {
  let value = cache.get(argument);
  if (value === undefined) cache.set(argument, (value = compute(argument)));
  return value;
}

/**
 * The elements of a set, sorted and without duplicates.
 *
 * @throws InputError `unsupported` for a set that TLC iterates over, but that is too large to materialize here
 * @throws EvaluationError if the value is infinite or is not a set
 */
export function elementsOf(value: Value, span: Span): readonly ConcreteValue[] {
  if (isEnumerated(value)) return value.items;
  if (!(value instanceof LazySet)) return fail(span, `a set is needed here, not ${show(value)}`);
  const { parts } = value.description;
  if (parts !== undefined && value.enumerated === undefined) {
    const elements = parts.flatMap((part) => elementsOf(part, span));
    try {
      value.enumerated = setOf(elements, span);
    } catch (error) {
      if (error instanceof EvaluationError) return [...new Set(elements)];
      throw error;
    }
  }
  return enumerateSet(value, span, true).items;
}

/** The cardinality of a set. NaN if it cannot be determined, or if the value is not a set. */
export function sizeOf(value: Value): number {
  if (value instanceof LazySet) return value.description.size();
  return isEnumerated(value) ? value.items.length : Number.NaN;
}

/** The bounds of an interval that has not been enumerated. */
function boundsOf(value: Value): SetDescription['bounds'] {
  return value instanceof LazySet ? value.description.bounds : undefined;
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
  const { description } = set;
  const element = forceFunction(value, span);
  if (description.isComparable === undefined || description.isComparable(element))
    return description.has(element, span);
  if (typeOfModel(element) === '') return false;
  return fail(span, `${show(element)} cannot be compared with the elements of ${description.name()}`);
}

/**
 * `left = right`. As in TLC, values of different kinds cannot be compared: that is an error, not FALSE. A model value can be
 * compared with everything.
 */
export function equal(left: Value, right: Value, span: Span): boolean {
  if (left === right) return true;
  const hasLazy = isLazy(left) || isLazy(right);
  if (hasLazy && kindName(left) === kindName(right)) return equalLazy(left, right, span);
  return compare(left, right, span, true) === 0;
}

function equalLazy(left: Value, right: Value, span: Span): boolean {
  // TLC cannot compare infinite sets, except Nat with Int.
  if ([left, right].every((set) => set === naturals || set === integers)) return false;
  const [a, b] = [sizeOf(left), sizeOf(right)];
  if (a !== b && a < Infinity && b < Infinity) return false;
  const [from, to] = [boundsOf(left), boundsOf(right)];
  if (from !== undefined && to !== undefined) return from.low === to.low;
  return equal(concrete(left, span), concrete(right, span), span);
}

/**
 * TLC's order of values, by which sets are sorted: integers numerically, FALSE before TRUE, strings and model values by
 * {@link InternTable.order}, sets by size and then by element, and functions likewise by argument and value in turn.
 * Model values, typed or not, come before everything else. Values that TLC cannot compare are an error.
 *
 * @param isEquality whether only equality is tested, which is an error for some values that can share a set
 */
export function compare(left: Value, right: Value, span: Span, isEquality = false): number {
  if (left === right) return 0;
  if (typeof left === 'number' && typeof right === 'number') return left - right;
  if (typeof left === 'object' && typeof right === 'object' && left.kind === right.kind) {
    if (left.kind >= SET)
      return compareItems(left as InternedValue, right as InternedValue, span, isEquality);
    if (!isEquality) return internTable.order(textOf(left as InternedValue), textOf(right as InternedValue));
    // Two strings, or two untyped model values.
    if (((left as InternedValue).hash | (right as InternedValue).hash) === 0) return 1;
  }
  if (typeof left === 'boolean' && typeof right === 'boolean') return left ? 1 : -1;
  const isComparable = isEquality ? haveCompatibleTypes(left, right) : isModel(left) || isModel(right);
  return isComparable ? (isModel(left) ? -1 : 1) : incomparable(left, right, span);
}

function compareItems(left: InternedValue, right: InternedValue, span: Span, isEquality: boolean): number {
  const { items, shape } = left;
  const other = right.shape;
  let order = items.length - right.items.length;
  if (isEquality && (isRecordToTuple(shape, other) || (order === 0 && isRecordToTuple(other, shape))))
    return incomparable(left, right, span);
  if (order === 0 && shape !== other) return compareAcrossDomains(left, right, span, isEquality);
  for (let i = 0; order === 0 && i < items.length; i++)
    order = compare(items[i] as ConcreteValue, right.items[i] as ConcreteValue, span, isEquality);
  return order;
}

/**
 * Compares functions whose domains have the same size but differ. Only the domains need to be comparable, as in current TLC. The
 * order is that of TLC 2.18, which also looks at the values.
 */
function compareAcrossDomains(
  left: InternedValue,
  right: InternedValue,
  span: Span,
  isEquality: boolean,
): number {
  if (left.shape.kind !== 'record' || right.shape.kind !== 'record')
    compare(
      internTable.values[left.shape.id] as InternedValue,
      internTable.values[right.shape.id] as InternedValue,
      span,
      isEquality,
    );
  return isEquality ? 1 : totalOrder(left, right);
}

/** Extends the order of {@link compare} to values of different kinds. */
function totalOrder(left: ConcreteValue, right: ConcreteValue): number {
  if (left === right) return 0;
  let order = kindRank(left) - kindRank(right);
  if (order !== 0) return order;
  if (typeof left !== 'object' || typeof right !== 'object') return Number(left) - Number(right);
  if (left.kind < SET) return internTable.order(textOf(left), textOf(right));
  order = left.items.length - right.items.length;
  for (let i = 0; order === 0 && i < left.items.length; i++) {
    if (left.shape !== right.shape)
      order = totalOrder(left.shape.domain[i] as ConcreteValue, right.shape.domain[i] as ConcreteValue);
    if (order === 0) order = totalOrder(left.items[i] as ConcreteValue, right.items[i] as ConcreteValue);
  }
  return order;
}

function kindRank(value: ConcreteValue): number {
  if (typeof value !== 'object') return typeof value === 'boolean' ? 1 : 2;
  return isModel(value) ? 0 : 3 + value.kind;
}

/** TLC cannot compare a record with a tuple, or a tuple with a record of the same size. */
function isRecordToTuple(left: Shape, right: Shape): boolean {
  return left.kind === 'record' && right.kind === 'tuple' && right.size > 0;
}

/**
 * A model value such as `A_1` is typed by its first letter. It is comparable with values of the same type, and with
 * untyped ones.
 */
function haveCompatibleTypes(left: Value, right: Value): boolean {
  const [a, b] = [typeOfModel(left), typeOfModel(right)];
  return a === '' || b === '' || (a === b && a !== undefined);
}

/** The type of a model value, which is empty if it is untyped. Undefined for any other value. */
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

export function functionOf(values: ReadonlyMap<ConcreteValue, Value>, span: Span): InternedValue {
  const domain = setOf([...values.keys()], span);
  const items = domain.items.map((argument) => concrete(values.get(argument) as Value, span));
  return internFunction(shapeOn(domain), items);
}

/**
 * Interns a value of `@synod/tla`. @throws EvaluationError for an integer beyond 32 bits, or a set with incomparable
 * elements
 */
export function fromTla(value: TlaValue, span: Span = nowhere): ConcreteValue {
  if (typeof value === 'boolean') return value;
  if (typeof value === 'string') return internString(value);
  if (typeof value === 'symbol') return internModelValue(nameOf(value));
  if (typeof value === 'number' || typeof value === 'bigint') {
    const integer = Number(value);
    return integer >= -0x80000000 && integer <= 0x7fffffff ? integer : overflow(String(value), span);
  }
  // A buggy caller may pass undefined.
  if ((value as unknown) === undefined) return fail(span, 'a value is missing');
  const convert = (element: TlaValue): ConcreteValue => fromTla(element, span);
  if (value instanceof TlaSet) return setOf(value.elements.map(convert), span);
  if (isTuple(value)) return tupleOf(value.map(convert));
  if (value instanceof TlaFunction) {
    const { domain, values } = value;
    const pairs = domain.map(
      (element, index) => [convert(element), convert(values[index] as TlaValue)] as const,
    );
    return functionOf(new Map(pairs), span);
  }
  const fields = Object.entries<TlaValue>(value);
  return functionOf(new Map(fields.map(([name, field]) => [internString(name), convert(field)])), span);
}

/** Converts a value to its `@synod/tla` representation. */
export function toTla(value: Value, span: Span = nowhere): TlaValue {
  const stored = concrete(value, span);
  if (typeof stored !== 'object') return stored;
  return (internTable.decoded[stored.id] ??= decode(stored)) as TlaValue;
}

function decode(item: InternedValue): TlaValue {
  if (isString(item)) return textOf(item);
  if (isModel(item)) return modelValue(textOf(item));
  const items = item.items.map((element) => toTla(element));
  if (isEnumerated(item)) return tlaSet(items);
  const { domain, kind } = item.shape;
  if (kind === 'tuple') return items;
  const pairs = domain.map((argument, index) => [toTla(argument), items[index] as TlaValue] as const);
  // `Object.fromEntries` creates own properties, even for a field named `__proto__`.
  return kind === 'record' ? (Object.fromEntries(pairs) as TlaValue) : mapping(pairs);
}
