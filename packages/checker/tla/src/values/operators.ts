import { EvaluationError } from '../error.js';
import { entryOf, set, setOf } from './constructors.js';
import { LazyFunction } from './lazy-function.js';
import {
  allAreMembers,
  elementOf,
  isLazy,
  isTooLarge,
  LazySet,
  lazyFilter,
  lazyUnion,
  sizeOf,
} from './lazy-set.js';
import { assertRecord } from './record.js';
import { fail, requireIntegers } from './scalars.js';
import {
  binarySearch,
  equal,
  hashOfKey,
  isTuple,
  key,
  TlaFunction,
  type TlaMapping,
  type TlaRecord,
  TlaSet,
  type TlaValue,
} from './value.js';

/** Set equality. Faster than `equal`, which builds each set's key (its full canonical text). */
export function equalSets(left: TlaSet, right: TlaSet): boolean {
  if (left === right) return true;
  if (left.size !== right.size || left.hash !== right.hash) return false;
  for (let i = 0; i < left.keys.length; i++) if (left.keys[i] !== right.keys[i]) return false;
  return true;
}

/** `source \cup {value}`. Returns the same object if the value is already an element. */
export function including<T extends TlaValue>(source: TlaSet<T>, value: T): TlaSet<T> {
  if (isLazy(source)) return lazyUnion([source, set([value])]);
  const valueKey = key(value);
  const position = binarySearch(source, value, valueKey);
  if (position >= 0) return source;
  const index = -1 - position;
  return new TlaSet(
    source.elements.toSpliced(index, 0, value),
    source.keys.toSpliced(index, 0, valueKey),
    (source.hash + hashOfKey(valueKey)) & 0x3fffffff,
  );
}

/** `source \ {value}` */
export function excluding<T extends TlaValue>(source: TlaSet<T>, value: TlaValue): TlaSet<T> {
  if (isLazy(source)) return difference(source, set([value]));
  const index = binarySearch(source, value, key(value));
  return index < 0
    ? source
    : new TlaSet(source.elements.toSpliced(index, 1), source.keys.toSpliced(index, 1));
}

/** `left \cup right` */
export function union<T extends TlaValue>(left: TlaSet<T>, right: TlaSet<T>): TlaSet<T> {
  return isLazy(left) || isLazy(right) ? lazyUnion([left, right]) : set([...left, ...right]);
}

/** `UNION sets`. A set of sets enumerates its elements, so pass an array if they are large or infinite. */
export function UNION<T extends TlaValue>(sets: Iterable<TlaSet<T>>): TlaSet<T> {
  const parts = [...sets];
  for (const part of parts) if (!(part instanceof TlaSet)) fail(`UNION expects a set, got ${key(part)}`);
  if (!(sets instanceof TlaSet) && parts.some(isLazy)) return lazyUnion(parts);
  return set(parts.flatMap((part) => part.elements));
}

/** `left \cap right` */
export function intersection<T extends TlaValue>(left: TlaSet<T>, right: TlaSet): TlaSet<T> {
  if (!isLazy(left) || (isLazy(right) && !isTooLarge(left)))
    return filter(left, (element) => right.has(element));
  const common = filter(right, (element) => left.has(element));
  return isLazy(common) && isTooLarge(right)
    ? filter(left, (element) => right.has(element))
    : map(common, (element) => elementOf(left, element));
}

/** `left \ right` */
export function difference<T extends TlaValue>(left: TlaSet<T>, right: TlaSet): TlaSet<T> {
  const isKept = (element: T): boolean => !right.has(element);
  return isLazy(left) ? lazyFilter(left, isKept, !isLazy(right)) : filter(left, isKept);
}

/** `{x \in source : condition(x)}` */
export function filter<T extends TlaValue, U extends T>(
  source: TlaSet<T>,
  condition: (element: T) => element is U,
): TlaSet<U>;
export function filter<T extends TlaValue>(source: TlaSet<T>, condition: (element: T) => boolean): TlaSet<T>;
export function filter<T extends TlaValue>(source: TlaSet<T>, condition: (element: T) => boolean): TlaSet<T> {
  return source.filter(condition);
}

/** `{image(x) : x \in source}` */
export function map<T extends TlaValue, U extends TlaValue>(
  source: TlaSet<T>,
  image: (element: T) => U,
): TlaSet<U> {
  return setOf(
    source.elements.map((element, index) => {
      const value = image(element);
      // Reuse the key of an unchanged element.
      return Object.is(value, element) ? { value, key: source.keys[index] as string } : entryOf(value);
    }),
  );
}

/** `left \subseteq right` */
export function isSubset(left: TlaSet, right: TlaSet): boolean {
  if (left === right) return true;
  if (left instanceof LazySet && right instanceof LazySet) {
    const [inner, outer] = [left.description, right.description];
    if (inner.bounds && outer.bounds)
      return inner.bounds[0] >= outer.bounds[0] && inner.bounds[1] <= outer.bounds[1];
    if (inner.powersetOf && outer.powersetOf) return isSubset(inner.powersetOf, outer.powersetOf);
  }
  return allAreMembers(left.elements, () => right);
}

/** `low..high`, as a set. Empty if `high` is smaller. */
export function interval(low: number, high: number): TlaSet<number> {
  if (high - low < 64) return set(range(low, high));
  requireIntegers('..', low, high);
  return new LazySet({
    name: () => `${low}..${high}`,
    size: () => high - low + 1,
    has: (value) => Number.isInteger(value) && (value as number) >= low && (value as number) <= high,
    enumerate: () => range(low, high),
    bounds: [low, high],
  });
}

/**
 * `[x \in domain |-> value(x)]`. The callback also receives the argument's index in the domain, or -1 if that cannot be
 * enumerated. As in TLC, such a function, or one that fails for some arguments, is evaluated on demand.
 */
export function functionOn<K extends TlaValue, V extends TlaValue>(
  domain: TlaSet<K>,
  value: (argument: K, index: number) => V,
): TlaFunction<K, V> {
  try {
    return new TlaFunction(domain.elements, domain.elements.map(value));
  } catch (error) {
    if (!(error instanceof EvaluationError)) throw error;
    return new LazyFunction(domain, (x) =>
      value(x, isTooLarge(domain) ? -1 : binarySearch(domain, x, key(x))),
    );
  }
}

/**
 * `f[argument]`. A function on 1..n may be given as a tuple, and a function on strings as a record.
 *
 * @throws EvaluationError outside the domain, as in TLC
 */
export function at<K extends TlaValue, V extends TlaValue>(f: TlaFunction<K, V>, argument: K): V;
export function at<V extends TlaValue>(f: readonly V[], argument: number): V;
export function at<V extends TlaValue>(f: TlaMapping<TlaValue, V>, argument: TlaValue): V;
export function at(f: TlaMapping, argument: TlaValue): TlaValue {
  if (f instanceof TlaFunction) {
    if (f instanceof LazyFunction) return f.at(argument);
    const index = f.indexOf(argument);
    if (index >= 0) return f.valueAt(index);
  } else if (isTuple(f)) {
    const index = tupleIndex(f, argument);
    if (index >= 0) return f[index] as TlaValue;
  } else if (hasField(f, argument)) return f[argument] as TlaValue;
  throw new EvaluationError(`${key(argument)} is outside the domain of ${key(f)}`);
}

/** Whether an argument is in the domain of a record (a function on strings). */
function hasField(f: TlaRecord, argument: TlaValue): argument is string {
  if (f instanceof TlaSet || typeof f !== 'object') throw new EvaluationError(`${key(f)} is not a function`);
  assertRecord(f);
  return typeof argument === 'string' && Object.hasOwn(f, argument);
}

/** The array index for an argument of a tuple (a function on 1..n), or -1. */
function tupleIndex({ length }: readonly TlaValue[], argument: TlaValue): number {
  return typeof argument === 'number' && argument <= length ? Math.max(-1, argument - 1) : -1;
}

/** `[f EXCEPT ![argument] = value]`. As in TLA+, it returns `f` unchanged outside the domain. */
export function except<K extends TlaValue, V extends TlaValue>(
  f: TlaFunction<K, V>,
  argument: K,
  value: V,
): TlaFunction<K, V>;
export function except<V extends TlaValue>(f: readonly V[], argument: number, value: V): readonly V[];
export function except<F extends TlaMapping>(f: F, argument: TlaValue, value: TlaValue): F;
export function except(f: TlaMapping, argument: TlaValue, value: TlaValue): TlaMapping {
  if (!(f instanceof TlaFunction)) return tupleOrRecordExcept(f, argument, value);
  if (f instanceof LazyFunction && !Number.isFinite(sizeOf(f.domainSet)))
    return new LazyFunction(f.domainSet, (other) => (equal(other, argument) ? value : f.at(other)));
  const index = f.indexOf(argument);
  if (index < 0 || f.values[index] === value) return f;
  let updates = exceptCache.get(f);
  if (updates === undefined) exceptCache.set(f, (updates = []));
  // Records, tuples and sets are usually fresh objects, so cache them by key.
  const id = typeof value === 'object' ? `\0${key(value)}` : value;
  const cached = (updates[index] ??= new Map()).get(id)?.deref() as TlaFunction | undefined;
  if (cached !== undefined) return cached;
  const updated = new TlaFunction(f.domain, f.values.with(index, value));
  updates[index].set(id, new WeakRef(updated));
  return updated;
}

function tupleOrRecordExcept(
  f: readonly TlaValue[] | TlaRecord,
  argument: TlaValue,
  value: TlaValue,
): TlaMapping {
  if (!isTuple(f)) return hasField(f, argument) ? { ...f, [argument]: value } : f;
  const index = tupleIndex(f, argument);
  return index < 0 ? f : f.with(index, value);
}

/** Memoizes `except` by function, argument index and new value, because the same updates recur constantly. */
const exceptCache = new WeakMap<object, Map<TlaValue, WeakRef<object>>[]>();

/** `f \in [domain -> T]`, where `isInRange` tests membership in T. */
export function isFunctionOn<K extends TlaValue, V extends TlaValue>(
  f: TlaFunction<K, V>,
  domain: TlaSet<K>,
  isInRange: (value: V) => boolean,
): boolean {
  if (!(f instanceof TlaFunction)) return isTupleOrRecordOn(f, domain, (value) => isInRange(value as V));
  if (f.domain.length !== domain.size) return false;
  // A function from `functionOn` or `except` shares the array of its domain.
  if (f.domain !== domain.elements && !f.domain.every((argument) => domain.has(argument))) return false;
  for (let i = 0; i < f.domain.length; i++) if (!isInRange(f.valueAt(i))) return false;
  return true;
}

function isTupleOrRecordOn(f: TlaValue, domain: TlaSet, isInRange: (value: TlaValue) => boolean): boolean {
  if (isTuple(f))
    return f.length === domain.size && f.every((value, index) => domain.has(index + 1) && isInRange(value));
  if (f instanceof TlaSet || typeof f !== 'object') return false;
  assertRecord(f);
  const fields = Object.entries(f as TlaRecord);
  return (
    fields.length === domain.size && fields.every(([name, value]) => domain.has(name) && isInRange(value))
  );
}

/** `\E x \in domain : condition(x)` */
export function exists<T>(domain: Iterable<T>, condition: (element: T) => boolean): boolean {
  const elements = arrayOf(domain);
  if (elements === undefined) {
    for (const element of domain) if (condition(element)) return true;
  } else for (let i = 0; i < elements.length; i++) if (condition(elements[i] as T)) return true;
  return false;
}

/** `\A x \in domain : condition(x)` */
export function forAll<T>(domain: Iterable<T>, condition: (element: T) => boolean): boolean {
  const elements = arrayOf(domain);
  if (elements === undefined) {
    for (const element of domain) if (!condition(element)) return false;
  } else for (let i = 0; i < elements.length; i++) if (!condition(elements[i] as T)) return false;
  return true;
}

/** Most domains are sets or arrays, for which an indexed loop is much faster than an iterator or `every`. */
function arrayOf<T>(domain: Iterable<T>): readonly T[] | undefined {
  if (domain instanceof TlaSet) return domain.elements;
  return Array.isArray(domain) ? domain : undefined;
}

/** `left => right`. Evaluates `right` only if `left` is true. */
export function implies(left: boolean, right: () => boolean): boolean {
  return !left || right();
}

/** Iterates over the integers in `low..high`. */
export function range(low: number, high: number): Iterable<number> {
  return high - low < 100 ? rangeArray(low, high) : rangeGenerator(low, high);
}

function rangeArray(low: number, high: number): readonly number[] {
  const numbers: number[] = [];
  for (let number = low; number <= high; number++) numbers.push(number);
  return numbers;
}

function* rangeGenerator(low: number, high: number): Iterable<number> {
  for (let number = low; number <= high; number++) yield number;
}
