import { EvaluationError } from './error.js';
import { entryOf, set, setOf } from './make-values.js';
import { find, hashOfKey, isTuple, key, TlaFunction, TlaSet, type TlaValue } from './tla-value.js';

/** Whether two sets are equal: quicker than by their keys, which are long. */
export function equalSets(left: TlaSet, right: TlaSet): boolean {
  if (left === right) return true;
  if (left.size !== right.size || left.hash !== right.hash) return false;
  for (let i = 0; i < left.keys.length; i++) if (left.keys[i] !== right.keys[i]) return false;
  return true;
}

/** `within \cup {value}`; the same object if the value is in it already. */
export function including<T extends TlaValue>(within: TlaSet<T>, value: T): TlaSet<T> {
  const valueKey = key(value);
  const place = find(within, value, valueKey);
  if (place >= 0) return within;
  const index = -1 - place;
  return new TlaSet(
    within.elements.toSpliced(index, 0, value),
    within.keys.toSpliced(index, 0, valueKey),
    (within.hash + hashOfKey(valueKey)) & 0x3fffffff,
  );
}

/** `left \cup right` */
export function union<T extends TlaValue>(left: TlaSet<T>, right: TlaSet<T>): TlaSet<T> {
  return set([...left, ...right]);
}

/** `left \cap right` */
export function intersection<T extends TlaValue>(left: TlaSet<T>, right: TlaSet): TlaSet<T> {
  return filter(left, (element) => right.has(element));
}

/** `left \ right` */
export function difference<T extends TlaValue>(left: TlaSet<T>, right: TlaSet): TlaSet<T> {
  return filter(left, (element) => !right.has(element));
}

/** `{x \in within : condition(x)}` */
export function filter<T extends TlaValue, U extends T>(
  within: TlaSet<T>,
  condition: (element: T) => element is U,
): TlaSet<U>;
export function filter<T extends TlaValue>(within: TlaSet<T>, condition: (element: T) => boolean): TlaSet<T>;
export function filter<T extends TlaValue>(within: TlaSet<T>, condition: (element: T) => boolean): TlaSet<T> {
  return within.filter(condition);
}

/** `{image(x) : x \in within}` */
export function map<T extends TlaValue, U extends TlaValue>(
  within: TlaSet<T>,
  image: (element: T) => U,
): TlaSet<U> {
  return setOf(
    within.elements.map((element, index) => {
      const value = image(element);
      // What stays as it is has its key already.
      return Object.is(value, element) ? { value, key: within.keys[index] as string } : entryOf(value);
    }),
  );
}

/** `left \subseteq right` */
export function isSubset(left: TlaSet, right: TlaSet): boolean {
  return left.elements.every((element) => right.has(element));
}

/** `low..high`, as a set. Empty if `high` is smaller. */
export function interval(low: number, high: number): TlaSet<number> {
  if (high - low >= 10_000_000) throw new EvaluationError(`${low}..${high} is too large to be enumerated`);
  return set(Array.from({ length: Math.max(0, high - low + 1) }, (_, index) => low + index));
}

/** `[x \in domain |-> value(x)]`; an argument's index is its place among the elements. */
export function functionOn<K extends TlaValue, V extends TlaValue>(
  domain: TlaSet<K>,
  value: (argument: K, index: number) => V,
): TlaFunction<K, V> {
  return new TlaFunction(domain.elements, domain.elements.map(value));
}

/** `f[argument]`. Outside the domain it is an error, as in TLC. A function on 1..n may be written as a tuple. */
export function at<K extends TlaValue, V extends TlaValue>(f: TlaFunction<K, V>, argument: K): V;
export function at<V extends TlaValue>(f: readonly V[], argument: number): V;
export function at(f: TlaFunction | readonly TlaValue[], argument: TlaValue): TlaValue {
  const index = isTuple(f) ? placeIn(f, argument) : f.indexOf(argument);
  if (index < 0) throw new EvaluationError(`${key(argument)} is outside the domain of ${key(f)}`);
  return isTuple(f) ? (f[index] as TlaValue) : f.valueAt(index);
}

/** The index of the element that a tuple, a function on 1..n, has for an argument; or -1. */
function placeIn({ length }: readonly TlaValue[], argument: TlaValue): number {
  return typeof argument === 'number' && argument <= length ? Math.max(-1, argument - 1) : -1;
}

/** `[f EXCEPT ![argument] = value]`. Outside the domain it changes nothing, as in TLA+. */
export function except<K extends TlaValue, V extends TlaValue>(
  f: TlaFunction<K, V>,
  argument: K,
  value: V,
): TlaFunction<K, V> {
  if (isTuple(f)) return changedTuple(f, argument, value) as unknown as TlaFunction<K, V>;
  const index = f.indexOf(argument);
  if (index < 0 || f.values[index] === value) return f;
  let updates = changed.get(f);
  if (updates === undefined) changed.set(f, (updates = []));
  // A record, a tuple or a set is mostly made anew each time; of equal ones the first stays.
  const id = typeof value === 'object' ? `\0${key(value)}` : value;
  const known = (updates[index] ??= new Map()).get(id)?.deref() as TlaFunction<K, V> | undefined;
  if (known !== undefined) return known;
  const made = new TlaFunction(f.domain, f.values.with(index, value));
  updates[index].set(id, new WeakRef(made));
  return made;
}

function changedTuple(f: readonly TlaValue[], argument: TlaValue, value: TlaValue): readonly TlaValue[] {
  const index = placeIn(f, argument);
  return index < 0 ? f : f.with(index, value);
}

/**
 * The functions made by changing one value of another function, by the argument's index. The same updates are
 * made over and over.
 */
const changed = new WeakMap<object, Map<TlaValue, WeakRef<object>>[]>();

/** `f \in [domain -> T]`, where `fits` says what is in T. */
export function isFunctionOn<K extends TlaValue, V extends TlaValue>(
  f: TlaFunction<K, V>,
  domain: TlaSet<K>,
  fits: (value: V) => boolean,
): boolean {
  if (isTuple(f)) return isTupleOn(f as unknown as readonly V[], domain, fits);
  if (f.domain.length !== domain.size || !f.domain.every((argument) => domain.has(argument))) return false;
  for (let i = 0; i < f.domain.length; i++) if (!fits(f.valueAt(i))) return false;
  return true;
}

function isTupleOn<V>(f: readonly V[], domain: TlaSet, fits: (value: V) => boolean): boolean {
  return f.length === domain.size && f.every((value, index) => domain.has(index + 1) && fits(value));
}

/** `\E x \in domain : condition(x)` */
export function exists<T>(domain: Iterable<T>, condition: (element: T) => boolean): boolean {
  if (isListed(domain)) return domain.some(condition);
  for (const element of domain) if (condition(element)) return true;
  return false;
}

/** `\A x \in domain : condition(x)` */
export function forAll<T>(domain: Iterable<T>, condition: (element: T) => boolean): boolean {
  if (isListed(domain)) return domain.every(condition);
  for (const element of domain) if (!condition(element)) return false;
  return true;
}

/** Sets and lists are what is mostly asked about, and walking over their array takes half the time of an iterator. */
function isListed<T>(domain: Iterable<T>): domain is Pick<readonly T[], 'some' | 'every'> & Iterable<T> {
  return domain instanceof TlaSet || Array.isArray(domain);
}

/** `left => right`, where the right side is looked at only if the left one holds. */
export function implies(left: boolean, right: () => boolean): boolean {
  return !left || right();
}

/** The integers of `low..high`, one after the other. */
export function range(low: number, high: number): Iterable<number> {
  return high - low < 100 ? listedRange(low, high) : countedRange(low, high);
}

function listedRange(low: number, high: number): readonly number[] {
  const numbers: number[] = [];
  for (let number = low; number <= high; number++) numbers.push(number);
  return numbers;
}

function* countedRange(low: number, high: number): Iterable<number> {
  for (let number = low; number <= high; number++) yield number;
}
