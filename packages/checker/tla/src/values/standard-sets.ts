import { product, set } from './constructors.js';
import { argumentsOf, isFunction, isSequence, valuesOf } from './functions.js';
import { allAreMembers, elementOf, LazySet, type SetDescription, show, sizeOf } from './lazy-set.js';
import { at, including, interval, isSubset, map } from './operators.js';
import { fail, failAtLimit, requireIntegers } from './scalars.js';
import { sequenceOn } from './sequences.js';
import { TlaFunction, type TlaMapping, type TlaRecord, TlaSet, type TlaValue } from './value.js';

function infiniteSet<T extends TlaValue>(name: string, rules: Partial<SetDescription<T>>): TlaSet<T> {
  return new LazySet({
    name: () => name,
    size: () => Infinity,
    has: () => true,
    enumerate: () => [],
    ...rules,
  });
}

const isInteger = (value: TlaValue): boolean => Number.isInteger(value) || typeof value === 'bigint';

/** `Nat` */
export const Nat: TlaSet<number> = infiniteSet('Nat', {
  isComparable: isInteger,
  has: (n) => Number(n) >= 0,
  bounds: [0, Infinity],
});
/** `Int` */
export const Int: TlaSet<number> = infiniteSet('Int', {
  isComparable: isInteger,
  bounds: [-Infinity, Infinity],
});
/** `STRING` */
export const STRING: TlaSet<string> = infiniteSet('STRING', {
  isComparable: (value) => typeof value === 'string',
});
/** `BOOLEAN` */
export const BOOLEAN: TlaSet<boolean> = set([false, true]);

/** `IsFiniteSet(source)` */
export function IsFiniteSet(source: TlaSet): boolean {
  const size = source instanceof TlaSet ? sizeOf(source) : Number.NaN;
  return Number.isNaN(size)
    ? fail(`cannot determine whether ${show(source)} is a finite set`)
    : size < Infinity;
}

/** Multiplies sizes. Infinity is reserved for infinite sets, so a product of finite sizes saturates. */
function times(a: number, b: number): number {
  if (a === 0 || b === 0) return 0;
  return a < Infinity && b < Infinity ? Math.min(a * b, Number.MAX_VALUE) : a * b;
}

/** `Seq(base)` */
export function Seq<T extends TlaValue>(base: TlaSet<T>): TlaSet<readonly T[]> {
  return new LazySet<readonly T[]>({
    name: () => `Seq(${show(base)})`,
    size: () => (sizeOf(base) === 0 ? 1 : sizeOf(base) * Infinity),
    isComparable: isSequence,
    has: (sequence) => valuesOf(sequence as TlaMapping).every((item) => base.has(item)),
    enumerate: () =>
      base.size === 0 ? [[]] : failAtLimit('enumeration', `cannot enumerate Seq(${show(base)})`),
    represent: (sequence) => valuesOf(sequence as TlaMapping).map((item) => elementOf(base, item)),
  });
}

/** The subsets of `base` with `min..max` elements. */
function subsets<T extends TlaValue>(
  base: TlaSet<T>,
  min: number,
  max: number,
): Omit<SetDescription<TlaSet<T>>, 'name' | 'size'> {
  const hasSize = (part: TlaSet): boolean => max === Infinity || (part.size >= min && part.size <= max);
  return {
    isComparable: (value) => value instanceof TlaSet,
    has: (part) => hasSize(part as TlaSet) && isSubset(part as TlaSet, base),
    represent: (part) => map(part as TlaSet, (element) => elementOf(base, element)),
    enumerate: () =>
      base.elements.reduce(
        (parts, element, index) => [
          // A part that the remaining elements cannot fill up is dropped at once.
          ...parts.filter((part) => part.size + base.size - index > min),
          ...parts.filter((part) => part.size < max).map((part) => including(part, element)),
        ],
        [set<T>([])],
      ),
  };
}

/** `SUBSET base` */
export function SUBSET<T extends TlaValue>(base: TlaSet<T>): TlaSet<TlaSet<T>> {
  const size = (): number =>
    sizeOf(base) < Infinity ? Math.min(2 ** sizeOf(base), Number.MAX_VALUE) : sizeOf(base);
  return new LazySet({
    ...subsets(base, 0, Infinity),
    name: () => `SUBSET ${show(base)}`,
    size,
    powersetOf: base,
  });
}

/** `kSubset(k, base)`: the subsets with `k` elements. */
export function kSubset<T extends TlaValue>(k: number, base: TlaSet<T>): TlaSet<TlaSet<T>> {
  requireIntegers('kSubset', k, k);
  if (k <= 0) return set(k === 0 ? [set<T>([])] : []);
  const size = (): number => {
    const n = sizeOf(base);
    if (!(n < Infinity)) return n;
    let count = k > n ? 0 : 1;
    for (let i = 1; i <= Math.min(k, n - k) && count < Infinity; i++) count = (count * (n + 1 - i)) / i;
    return Math.min(count, Number.MAX_VALUE);
  };
  return new LazySet({ ...subsets(base, k, k), name: () => `kSubset(${k}, ${show(base)})`, size });
}

/** `Permutations(base)`: the bijections from a set onto itself. */
export function Permutations<T extends TlaValue>(base: TlaSet<T>): TlaSet<TlaFunction<T, T>> {
  if (base.size > 9) failAtLimit('permutations', `${show(base)} has too many permutations`);
  let orders: readonly (readonly T[])[] = [[]];
  for (const last of base)
    orders = orders.flatMap((order) => [last, ...order].map((_, index) => order.toSpliced(index, 0, last)));
  return set(orders.map((order) => new TlaFunction(base.elements, order)));
}

/** The functions on a domain, with a range for each argument. `build` gets their values in the domain's order. */
function functionSet<F extends TlaValue>(
  domain: TlaSet,
  rangeAt: (argument: TlaValue) => TlaSet,
  build: (values: readonly TlaValue[]) => TlaValue,
  rules: Pick<SetDescription<F>, 'name' | 'isComparable'>,
): TlaSet<F> {
  return new LazySet<F>({
    ...rules,
    size: () => domain.elements.reduce<number>((size, argument) => times(size, sizeOf(rangeAt(argument))), 1),
    has: (f) => {
      const given = argumentsOf(f as TlaMapping);
      if (given.length !== domain.size) return false;
      const hasDomain = given === domain.elements || given.every((argument) => domain.has(argument));
      return (
        hasDomain && allAreMembers(valuesOf(f as TlaMapping), (index) => rangeAt(given[index] as TlaValue))
      );
    },
    enumerate: () => Array.from(product(domain.elements.map(rangeAt)), build) as F[],
    represent: (f) => build(domain.elements.map((x) => elementOf(rangeAt(x), at(f as TlaMapping, x)))) as F,
  });
}

/** `[domain -> range]` */
export function functions<K extends TlaValue, V extends TlaValue>(
  domain: TlaSet<K>,
  range: TlaSet<V>,
): TlaSet<TlaFunction<K, V>> {
  const rules = { name: () => `[${show(domain)} -> ${show(range)}]`, isComparable: isFunction };
  const build = (values: readonly TlaValue[]): TlaValue => new TlaFunction(domain.elements, values);
  return functionSet(domain, () => range, build, rules);
}

/** `[domain -> range]` for a domain 1..n, as arrays. */
export function sequences<V extends TlaValue>(
  domain: TlaSet<number>,
  range: TlaSet<V>,
): TlaSet<readonly V[]> {
  const rules = { name: () => `[${show(domain)} -> ${show(range)}]`, isComparable: isFunction };
  const build = (values: readonly TlaValue[]): TlaValue => sequenceOn(domain, (i) => values[i - 1] as V);
  return functionSet(domain, () => range, build, rules);
}

/** `[a : S, b : T]`, written `records({ a: S, b: T })`. */
export function records<R extends TlaRecord>(
  fields: { readonly [F in keyof R]: TlaSet<R[F]> },
): TlaSet<Readonly<R>> {
  const names = set(Object.keys(fields));
  const rangeAt = (name: TlaValue): TlaSet => fields[name as string] as TlaSet;
  const build = (values: readonly TlaValue[]): TlaValue =>
    Object.fromEntries(names.elements.map((name, index) => [name, values[index] as TlaValue]));
  return functionSet(names, rangeAt, build, {
    name: () => `[${names.elements.map((name) => `${name} : ${show(rangeAt(name))}`).join(', ')}]`,
    isComparable: (value) =>
      isFunction(value) && argumentsOf(value).every((name) => typeof name === 'string'),
  });
}

/** `A \X B \X …` */
export function tuples<T extends readonly TlaValue[]>(
  ...factors: { [I in keyof T]: TlaSet<T[I]> }
): TlaSet<Readonly<T>> {
  const rules = { name: () => factors.map(show).join(' \\X '), isComparable: isSequence };
  const rangeAt = (position: TlaValue): TlaSet => factors[Number(position) - 1] as TlaSet;
  return functionSet(interval(1, factors.length), rangeAt, (values) => values, rules);
}
