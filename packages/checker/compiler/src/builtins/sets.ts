import { effectful, type Operations, predicate, pure } from '../builtins/operation.js';
import { lazily } from '../cache.js';
import { typeRemedy } from '../diagnose/values.js';
import type { Span } from '../parse/syntax.js';
import { allItemsIn } from '../trees/membership.js';
import { treeDifference, treeIntersection, treeUnion } from '../trees/updates.js';
import { fail, failAtLimit, rejectValues, requireInteger } from '../values/errors.js';
import { show } from '../values/format.js';
import {
  domainOf,
  integersFrom,
  internFunction,
  internTable,
  shapeOn,
  sortedSet,
  textOf,
  tupleOf,
} from '../values/intern-table.js';
import {
  concatElements,
  concrete,
  elementsOf,
  equal,
  insert,
  isIn,
  maxEnumeratedSize,
  merge,
  multiplySizes,
  setOf,
  sizeOf,
} from '../values/primitives.js';
import { randomBelow } from '../values/random.js';
import { recordScan } from '../values/scans.js';
import {
  type ConcreteValue,
  countOf,
  type InternedValue,
  integers,
  isEnumerated,
  isFunction,
  LazySet,
  naturals,
  type Shape,
  type Value,
} from '../values/types.js';

export function requireSet(operator: string, value: Value, span: Span): InternedValue | LazySet {
  if (isEnumerated(value) || value instanceof LazySet) return value;
  return rejectValues(
    span,
    `${operator} expects a set, got ${show(value)}${typeRemedy('set', operator, value)}`,
    value,
  );
}

/** Whether a set exceeds the enumeration limit, or may be infinite. */
function isTooLarge(set: Value): boolean {
  return !(sizeOf(set) <= maxEnumeratedSize);
}

/**
 * A lazy set that is derived from `sets`. It is enumerated only if none of them is too large.
 *
 * @param inheritsInfinity whether the result is infinite if any of `sets` is
 */
function derivedSet(
  sets: readonly Value[],
  inheritsInfinity: boolean,
  description: Omit<LazySet['description'], 'size' | 'enumerate'> & {
    readonly enumerate: () => readonly ConcreteValue[];
  },
  span: Span,
): LazySet {
  const size = (): number => {
    if (inheritsInfinity && sets.some((set) => sizeOf(set) === Infinity)) return Infinity;
    return sets.some(isTooLarge)
      ? Number.NaN
      : countOf((derived.enumerated ??= setOf(description.enumerate(), span)));
  };
  const derived: LazySet = new LazySet(Object.assign(description, { size }));
  return derived;
}

/** `{x \in set : holds(x)}`. Filtering a lazy set gives a lazy set. */
export function filterOf(
  set: Value,
  holds: (element: Value) => boolean,
  span: Span,
  name: () => string = () => `a subset of ${show(set)}`,
  inheritsInfinity = false,
): Value {
  if (set instanceof LazySet) {
    const enumerate = (): readonly ConcreteValue[] => elementsOf(set, span).filter(holds);
    const has = (value: Value, at: Span): boolean => isIn(value, set, at) && holds(value);
    return derivedSet([set], inheritsInfinity, { name, has, enumerate, filtered: { set, holds } }, span);
  }
  const elements = elementsOf(set, span);
  const matching: ConcreteValue[] = [];
  for (let i = 0; i < elements.length; i++)
    if (holds(elements[i] as ConcreteValue)) matching.push(elements[i] as ConcreteValue);
  return matching.length === elements.length ? set : sortedSet(matching);
}

/**
 * `UNION {A, B}` and `UNION {e : x \in S}`. A membership test does not enumerate lazy parts.
 *
 * @param testOrder the parts in the order in which membership is tested
 */
export function unionOfParts(
  parts: readonly Value[],
  span: Span,
  name: () => string = () => `a UNION of ${parts.length} sets`,
  testOrder: readonly Value[] = parts,
): Value {
  for (const part of parts) requireSet('UNION', part, span);
  const enumerate = (): readonly ConcreteValue[] => concatElements(parts, span);
  if (parts.every(isEnumerated)) return setOf(enumerate(), span);
  const has = (value: Value, at: Span): boolean => testOrder.some((part) => isIn(value, part, at));
  return derivedSet(parts, true, { name, has, enumerate, parts }, span);
}

/** `left \cup right` */
function union(left: Value, right: Value, span: Span): Value {
  if (isEnumerated(left) && isEnumerated(right)) {
    if (left.tree === undefined && right.tree === undefined) return merge(left, right, span);
    const updated = treeUnion(left, right, span);
    if (updated === undefined) recordScan(span, countOf(left) + countOf(right));
    return updated ?? merge(left, right, span);
  }
  const parts = [requireSet('\\cup', left, span), requireSet('\\cup', right, span)];
  // TLC tests the enumerated operand first.
  const testOrder = isEnumerated(right) ? parts.toReversed() : parts;
  return unionOfParts(parts, span, () => parts.map(show).join(' \\cup '), testOrder);
}

/** `set \cup {value}` */
export function addElement(set: Value, value: Value, span: Span): Value {
  const element = concrete(value, span);
  return isEnumerated(set) ? insert(set, element, span) : union(set, sortedSet([element]), span);
}

/** `left \ right` */
function difference(left: Value, right: Value, span: Span): Value {
  const from = requireSet('\\', left, span);
  const removed = requireSet('\\', right, span);
  const updated =
    isEnumerated(from) && isEnumerated(removed) ? treeDifference(from, removed, span) : undefined;
  if (updated !== undefined) return updated;
  const name = (): string => `${show(from)} \\ ${show(removed)}`;
  return filterOf(from, (element) => !isIn(element, removed, span), span, name, isEnumerated(removed));
}

/** `set \ {value}` */
export function removeElement(set: Value, value: Value, span: Span): Value {
  return difference(set, sortedSet([concrete(value, span)]), span);
}

/** `left \subseteq right` */
function isSubsetOf(left: Value, right: Value, span: Span): boolean {
  const a = requireSet('\\subseteq', left, span);
  const b = requireSet('\\subseteq', right, span);
  if (a === b) return true;
  if (a instanceof LazySet && b instanceof LazySet) {
    const { bounds, powersetOf } = a.description;
    const isConvex = b === naturals || b === integers || b.description.bounds !== undefined;
    if (bounds !== undefined && isConvex) return isIn(bounds.low, b, span) && isIn(bounds.high, b, span);
    if (powersetOf !== undefined && b.description.powersetOf !== undefined)
      return isSubsetOf(powersetOf, b.description.powersetOf, span);
  }
  if (isEnumerated(a) && a.tree !== undefined) return allItemsIn(a.tree, b, span);
  for (const element of elementsOf(a, span)) if (!isIn(element, b, span)) return false;
  return true;
}

/**
 * `left..right`
 *
 * @param maxEagerSize the size above which the interval is a lazy set
 */
export function interval(left: Value, right: Value, span: Span, maxEagerSize = 64): Value {
  const low = requireInteger('..', left, span);
  const high = requireInteger('..', right, span);
  const count = Math.max(0, high - low + 1);
  if (count <= maxEagerSize)
    return internTable.intervals.getOrInsertComputed(low * 128 + count, () =>
      sortedSet(integersFrom(low, count)),
    );
  return new LazySet({
    name: () => `${low}..${high}`,
    size: () => count,
    isComparable: (value) => typeof value === 'number',
    has: (value) => (value as number) >= low && (value as number) <= high,
    enumerate: () => integersFrom(low, count),
    random: () => low + randomBelow(count),
    ...(count > 0 && { bounds: { low, high } }),
  });
}

/**
 * The set of all functions over a given domain, with a separate range for each argument (a dependent product).
 *
 * @param kind the kind of function that is comparable with the set's elements, or 'general' if every function is
 * @param partsOf returns the domain, and the range for each of its elements
 * @param specifics what the caller knows beyond that
 */
function dependentFunctionSet(
  name: () => string,
  kind: Shape['kind'],
  partsOf: () => { readonly domain: InternedValue; readonly sets: readonly Value[] },
  span: Span,
  specifics?: Partial<LazySet['description']>,
): LazySet {
  const parts = lazily(partsOf);
  return new LazySet({
    name,
    size: () =>
      parts().sets.reduce<number>((size, set) => (size === 0 ? 0 : multiplySizes(size, sizeOf(set))), 1),
    isComparable: (value) =>
      isFunction(value) && (kind === 'general' || value.shape.kind === kind || value.shape.size === 0),
    has: (value, at) => {
      const { shape, items } = value as InternedValue;
      const { domain, sets } = parts();
      if (!equal(domainOf(shape), domain, at)) return false;
      for (let i = 0; i < items.length; i++) if (!isIn(items[i] as Value, sets[i] as Value, at)) return false;
      return true;
    },
    enumerate: () =>
      allFunctions(
        shapeOn(parts().domain),
        parts().sets.map((set) => elementsOf(set, span)),
      ),
    ranges: lazily(
      () => new Map(parts().domain.items.map((argument, index) => [argument, parts().sets[index] as Value])),
    ),
    random: () => {
      const values = parts().sets.map((set) => randomElement(set, span));
      return internFunction(shapeOn(parts().domain), values);
    },
    ...specifics,
  });
}

/** All functions whose value at the i-th argument is an element of `choices[i]`, in TLC's order. */
function allFunctions(
  shape: Shape,
  choices: readonly (readonly ConcreteValue[])[],
): readonly InternedValue[] {
  const functions: InternedValue[] = [];
  if (choices.some(({ length }) => length === 0)) return functions;
  const indices = choices.map(() => 0);
  const items = choices.map(([first]) => first as ConcreteValue);
  for (let position = 0; position >= 0;) {
    functions.push(internFunction(shape, items));
    // Advance like an odometer.
    for (position = choices.length - 1; position >= 0; position--) {
      const values = choices[position] as readonly ConcreteValue[];
      const index = ((indices[position] as number) + 1) % values.length;
      indices[position] = index;
      items[position] = values[index] as ConcreteValue;
      if (index > 0) break;
    }
  }
  return functions;
}

/** `A \X B \X …` */
export function productOf(factors: readonly Value[], span: Span): Value {
  const sets = factors.map((factor) => requireSet('\\X', factor, span));
  const name = (): string => factors.map(show).join(' \\X ');
  return dependentFunctionSet(
    name,
    'tuple',
    () => ({ domain: sortedSet(integersFrom(1, sets.length)), sets }),
    span,
  );
}

/** `[domain -> range]` */
export function functionSet(domain: Value, range: Value, span: Span): Value {
  const from = requireSet('[S -> T]', domain, span);
  const to = requireSet('[S -> T]', range, span);
  const name = (): string => `[${show(from)} -> ${show(to)}]`;
  const parts = (): { domain: InternedValue; sets: readonly Value[] } => {
    const enumerated = concrete(from, span) as InternedValue;
    return { domain: enumerated, sets: enumerated.items.map(() => to) };
  };
  // Unlike `parts`, this takes no pass over the domain.
  const has = (value: Value, at: Span): boolean => {
    const f = value as InternedValue;
    return equal(domainOf(f.shape), concrete(from, span), at) && allValuesIn(f, to, at);
  };
  return dependentFunctionSet(name, 'general', parts, span, { has });
}

/** Whether all values of a function are in a set. */
export function allValuesIn(f: InternedValue, set: Value, span: Span): boolean {
  if (f.tree !== undefined) return allItemsIn(f.tree, set, span);
  const { items } = f;
  for (let i = 0; i < items.length; i++) if (!isIn(items[i] as Value, set, span)) return false;
  return true;
}

/** `[a : S, b : T]`, given the sorted field names and their sets. */
export function recordSet(names: readonly InternedValue[], values: readonly Value[], span: Span): Value {
  const sets = values.map((value) => requireSet('[a : S]', value, span));
  const name = (): string =>
    `[${names.map((field, index) => `${textOf(field)} : ${show(sets[index])}`).join(', ')}]`;
  const specifics = internTable.large && {
    fields: new Map(names.map((field, i) => [field, sets[i] as Value])),
  };
  return dependentFunctionSet(name, 'record', () => ({ domain: sortedSet(names), sets }), span, specifics);
}

/** The sampler of a set that is too large to enumerate, if it has one. */
function samplerOf(set: Value): LazySet['description']['random'] {
  return set instanceof LazySet && set.description.size() > maxEnumeratedSize
    ? set.description.random
    : undefined;
}

/** `RandomElement(set)` */
function randomElement(set: Value, span: Span): ConcreteValue {
  const sample = samplerOf(set);
  if (sample !== undefined) return sample();
  const elements = elementsOf(set, span);
  return elements[randomBelow(elements.length)] ?? fail(span, 'cannot pick an element from the empty set');
}

export const setOperations: Operations = {
  '\\subseteq': predicate.binary(isSubsetOf),
  '\\cup': pure.binary(union),
  // Iterates over an enumerable operand, and keeps the elements that are also in the other operand.
  '\\cap': pure.binary((left, right, span) => {
    const a = requireSet('\\cap', left, span);
    const b = requireSet('\\cap', right, span);
    const [from, other] = a instanceof LazySet && (isEnumerated(b) || isTooLarge(a)) ? [b, a] : [a, b];
    const common =
      isEnumerated(from) && isEnumerated(other) ? treeIntersection(from, other, span) : undefined;
    if (common !== undefined) return sortedSet(common);
    const name = (): string => `${show(from)} \\cap ${show(other)}`;
    return filterOf(from, (element) => isIn(element, other, span), span, name);
  }),
  '\\': pure.binary(difference),
  SUBSET: pure.unary((base, span) => {
    const set = requireSet('SUBSET', base, span);
    return new LazySet({
      name: () => `SUBSET ${show(set)}`,
      size: () => {
        const size = sizeOf(set);
        return size < Infinity ? Math.min(2 ** size, Number.MAX_VALUE) : size;
      },
      powersetOf: set,
      has: (value, at) => isSubsetOf(requireSet('\\in SUBSET', value, at), set, at),
      enumerate: () => {
        const elements = (concrete(set, span) as InternedValue).items;
        // In TLC's order: by size, then lexicographically.
        const subsets: (readonly ConcreteValue[])[] = [[]];
        for (const subset of subsets)
          for (let i = elements.indexOf(subset.at(-1) as ConcreteValue) + 1; i < elements.length; i++)
            subsets.push([...subset, elements[i] as ConcreteValue]);
        return subsets.map(sortedSet);
      },
      random: () =>
        setOf(
          elementsOf(set, span).filter(() => randomBelow(2) === 1),
          span,
        ),
    });
  }),
  UNION: pure.unary((sets, span) => unionOfParts(elementsOf(requireSet('UNION', sets, span), span), span)),
  '..': pure.binary(interval),
  SetToSeq: pure.unary((set, span) => tupleOf(elementsOf(set, span))),
  Cardinality: pure.unary((set, span) => {
    const size = sizeOf(requireSet('Cardinality', set, span));
    // The size is unknown until the set is enumerated.
    if (Number.isNaN(size)) return elementsOf(set, span).length;
    return size > 0x7fffffff
      ? failAtLimit(
          span,
          'set-size',
          `cannot compute the cardinality of ${show(set)}: it is infinite or too large`,
        )
      : size;
  }),
  // Only the optimizer uses this. Unlike `\subseteq`, it is FALSE for incomparable values.
  isWithin: predicate.binary((subset, set, span) => {
    const elements = elementsOf(set, span);
    return isEnumerated(subset) && subset.items.every((item) => elements.includes(item));
  }),
  IsFiniteSet: predicate.unary((set, span) => {
    const size = sizeOf(requireSet('IsFiniteSet', set, span));
    return Number.isNaN(size)
      ? fail(span, `cannot determine whether ${show(set)} is finite`)
      : size !== Infinity;
  }),
  RandomElement: effectful.unary(randomElement),
  // A set that is too large to enumerate is sampled.
  RandomSubset: effectful.binary((count, set, span) => {
    if (typeof count !== 'number' || count < 0)
      return rejectValues(span, `RandomSubset expects a non-negative integer, got ${show(count)}`, count);
    const elements =
      samplerOf(set) !== undefined && count < maxEnumeratedSize ? undefined : elementsOf(set, span);
    const size = Math.min(count, elements?.length ?? count);
    const drawn = new Set<ConcreteValue>();
    while (drawn.size < size) drawn.add(elements?.[randomBelow(elements.length)] ?? randomElement(set, span));
    return setOf([...drawn], span);
  }),
};
