import { mapping, set } from './constructors.js';
import { LazyFunction } from './lazy-function.js';
import { show } from './lazy-set.js';
import { fieldNames } from './record.js';
import { fail } from './scalars.js';
import { isTuple, TlaFunction, type TlaMapping, type TlaRecord, TlaSet, type TlaValue } from './value.js';

export function isFunction(value: TlaValue): value is TlaMapping {
  return typeof value === 'object' && !(value instanceof TlaSet);
}

export function argumentsOf(f: TlaMapping): readonly TlaValue[] {
  if (f instanceof TlaFunction) return f.domain;
  if (isTuple(f)) return f.map((_, index) => index + 1);
  return isFunction(f) ? fieldNames(f) : fail(`${show(f)} is not a function`);
}

/** The values of a function, parallel to {@link argumentsOf}. */
export function valuesOf<V extends TlaValue>(f: TlaMapping<TlaValue, V>): readonly V[] {
  return f instanceof TlaFunction ? f.values : isTuple(f) ? f : Object.values(f);
}

export function pairsOf<K extends TlaValue, V extends TlaValue>(
  f: TlaMapping<K, V>,
): readonly (readonly [K, V])[] {
  const values = valuesOf(f);
  return argumentsOf(f).map((argument, index) => [argument as K, values[index] as V]);
}

export function isSequence(value: TlaValue): value is TlaMapping<number> {
  return isTuple(value) || (isFunction(value) && argumentsOf(value).every((i, index) => i === index + 1));
}

/** Functions that `except` derives from one another share the array of their arguments. */
const domains = new WeakMap<readonly TlaValue[], TlaSet>();

/** `DOMAIN f` */
export function DOMAIN(f: readonly TlaValue[]): TlaSet<number>;
export function DOMAIN(f: TlaRecord): TlaSet<string>;
export function DOMAIN<K extends TlaValue>(f: TlaMapping<K>): TlaSet<K>;
export function DOMAIN(f: TlaMapping): TlaSet {
  if (f instanceof LazyFunction) return f.domainSet;
  return f instanceof TlaFunction ? domains.getOrInsertComputed(f.domain, set) : set(argumentsOf(f));
}

/** `f @@ g`. Where both are defined, it has the value of `f`. */
export function merge<K extends TlaValue, V extends TlaValue>(
  f: TlaMapping<K, V>,
  g: TlaMapping<K, V>,
): TlaFunction<K, V> {
  return mapping([...pairsOf(f), ...pairsOf(g)]);
}

/** `f[x \in domain] == value(x, f)`. Each value is computed when it is first needed, so the domain may be infinite. */
export function recursive<K extends TlaValue, V extends TlaValue>(
  domain: TlaSet<K>,
  value: (argument: K, f: TlaFunction<K, V>) => V,
): TlaFunction<K, V> {
  return new LazyFunction(domain, value);
}

/** `IsABag(value)`: whether it is a function to positive integers. */
export function IsABag(value: TlaValue): boolean {
  return isFunction(value) && valuesOf(value).every((count) => typeof count === 'number' && count > 0);
}
