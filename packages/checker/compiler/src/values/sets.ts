import { randomNumbers } from '@synod/spec';
import { memo } from '../formula/formula.js';
import type { Span } from '../parse/syntax.js';
import {
  acts,
  gives,
  type Item,
  integers,
  isEnumerated,
  isFunction,
  LazySet,
  lazily,
  naturals,
  type Operations,
  type Stored,
  says,
  type Value,
} from './item.js';
import { concrete, elementsOf, equal, insert, isIn, limit, multiplySizes, setOf, sizeOf } from './set.js';
import { fail, needInteger, show } from './show.js';
import { integersFrom, internFunction, shapeOn, sortedSet, store, textOf, tupleOf } from './store.js';

export function needSet(operator: string, value: Value, span: Span): Item | LazySet {
  if (isEnumerated(value) || value instanceof LazySet) return value;
  return fail(span, `${operator} needs a set, not ${show(value)}`);
}

/** Whether a set has more elements than are listed, or may have no end. */
function isTooLarge(set: Value): boolean {
  return !(sizeOf(set) <= limit);
}

/**
 * A set that is made of others, which are asked whether something is in it. It is listed only if none of them is too large.
 *
 * @param isEndless whether it has no end where one of them has none
 */
function madeOf(
  sets: readonly Value[],
  isEndless: boolean,
  known: Omit<LazySet['known'], 'size' | 'list'> & { readonly list: () => readonly Stored[] },
  span: Span,
): LazySet {
  const size = (): number => {
    if (isEndless && sets.some((set) => sizeOf(set) === Infinity)) return Infinity;
    return sets.some(isTooLarge) ? Number.NaN : (made.set ??= setOf(known.list(), span)).items.length;
  };
  const made: LazySet = new LazySet({ ...known, size });
  return made;
}

/** `{x \in set : holds(x)}`: what is in a set that is not listed can be told without listing it. @public */
export function filterOf(
  set: Value,
  holds: (element: Value) => boolean,
  span: Span,
  name: () => string = () => `a part of ${show(set)}`,
  isEndless = false,
): Value {
  if (set instanceof LazySet) {
    const list = (): readonly Stored[] => elementsOf(set, span).filter(holds);
    const has = (value: Value, at: Span): boolean => isIn(value, set, at) && holds(value);
    return madeOf([set], isEndless, { name, has, list }, span);
  }
  const elements = elementsOf(set, span);
  const kept = elements.filter(holds);
  return kept.length === elements.length ? set : sortedSet(kept);
}

/**
 * `UNION {A, B}` and `UNION {e : x \in S}`. Parts that are not listed are not gone through to ask whether something is in one
 * of them. @param asked the parts in the order in which they are asked
 */
export function unionOfParts(
  parts: readonly Value[],
  span: Span,
  name: () => string = () => `UNION of ${parts.length} sets, each to be asked`,
  asked: readonly Value[] = parts,
): Value {
  for (const part of parts) needSet('UNION', part, span);
  const list = (): readonly Stored[] => parts.flatMap((part) => elementsOf(part, span));
  if (parts.every(isEnumerated)) return setOf(list(), span);
  const has = (value: Value, at: Span): boolean => asked.some((part) => isIn(value, part, at));
  return madeOf(parts, true, { name, has, list, parts }, span);
}

/** `left \cup right` */
function unite(left: Value, right: Value, span: Span): Value {
  if (left === right && isEnumerated(left)) return left;
  const parts = [needSet('\\cup', left, span), needSet('\\cup', right, span)];
  // TLC asks the one that is listed first.
  const asked = isEnumerated(right) ? parts.toReversed() : parts;
  return unionOfParts(parts, span, () => parts.map(show).join(' \\cup '), asked);
}

/** `set \cup {value}` @public */
export function include(set: Value, value: Value, span: Span): Value {
  const element = concrete(value, span);
  return isEnumerated(set) ? insert(set, element, span) : unite(set, sortedSet([element]), span);
}

/** `left \subseteq right` */
function isSubsetOf(left: Value, right: Value, span: Span): boolean {
  const a = needSet('\\subseteq', left, span);
  const b = needSet('\\subseteq', right, span);
  if (a === b) return true;
  if (a instanceof LazySet && b instanceof LazySet) {
    const { bounds, powersetOf } = a.known;
    const isConvex = b === naturals || b === integers || b.known.bounds !== undefined;
    if (bounds !== undefined && isConvex) return isIn(bounds.low, b, span) && isIn(bounds.high, b, span);
    if (powersetOf !== undefined && b.known.powersetOf !== undefined)
      return isSubsetOf(powersetOf, b.known.powersetOf, span);
  }
  for (const element of elementsOf(a, span)) if (!isIn(element, b, span)) return false;
  return true;
}

/** `left..right`. @param small a set that has no more elements is one like others; a larger one knows what it is */
export function interval(left: Value, right: Value, span: Span, small = 64): Value {
  const low = needInteger('..', left, span);
  const high = needInteger('..', right, span);
  const count = Math.max(0, high - low + 1);
  if (count <= small)
    return memo(store.intervals, low * 128 + count, () => sortedSet(integersFrom(low, count)));
  return new LazySet({
    name: () => `${low}..${high}`,
    size: () => count,
    fits: (value) => typeof value === 'number',
    has: (value) => (value as number) >= low && (value as number) <= high,
    list: () => integersFrom(low, count),
    random: () => low + below(count),
    ...(count > 0 && { bounds: { low, high } }),
  });
}

/**
 * Functions of one shape, each value from a set of its own.
 *
 * @param kind of the functions that can be compared with them; 'general' if all can
 * @param rangesOf the sets, by the elements of the domain in their order
 */
function functionsInto(
  name: () => string,
  kind: Item['shape']['kind'],
  rangesOf: () => ReadonlyMap<Stored, Value>,
  span: Span,
): LazySet {
  const ranges = lazily(rangesOf);
  const domain = lazily(() => sortedSet([...ranges().keys()]));
  const sets = lazily(() => [...ranges().values()]);
  return new LazySet({
    name,
    size: () => sets().reduce<number>((size, set) => (size === 0 ? 0 : multiplySizes(size, sizeOf(set))), 1),
    fits: (value) =>
      isFunction(value) && (kind === 'general' || value.shape.kind === kind || value.items.length === 0),
    has: (value, at) => {
      const { shape, items } = value as Item;
      const isOn = equal(store.values[shape.id] as Item, domain(), at);
      return isOn && items.every((item, index) => isIn(item, sets()[index] as Value, at));
    },
    list: () => {
      let all: Stored[][] = [[]];
      for (const set of sets()) {
        const elements = elementsOf(set, span);
        all = all.flatMap((start) => elements.map((element) => [...start, element]));
      }
      return all.map((values) => internFunction(shapeOn(domain()), values));
    },
    ranges,
    random: () => {
      const values = sets().map((set) => randomElement(set, span));
      return internFunction(shapeOn(domain()), values);
    },
  });
}

/** `A \X B \X …` */
export function productOf(factors: readonly Value[], span: Span): Value {
  const sets = factors.map((factor, index) => [index + 1, needSet('\\X', factor, span)] as const);
  const name = (): string => factors.map(show).join(' \\X ');
  return functionsInto(name, 'tuple', () => new Map(sets), span);
}

/** `[domain -> range]` */
export function functionSet(domain: Value, range: Value, span: Span): Value {
  const from = needSet('[S -> T]', domain, span);
  const to = needSet('[S -> T]', range, span);
  const name = (): string => `[${show(from)} -> ${show(to)}]`;
  const sets = (): [Stored, Value][] => elementsOf(concrete(from, span), span).map((each) => [each, to]);
  return functionsInto(name, 'general', () => new Map(sets()), span);
}

/** `[a : S, b : T]`. @param names of the fields, in their order @param values the sets, in that order */
export function recordSet(names: readonly Item[], values: readonly Value[], span: Span): Value {
  const sets = names.map((name, index) => [name, needSet('[a : S]', values[index] as Value, span)] as const);
  const name = (): string => `[${sets.map(([field, set]) => `${textOf(field)} : ${show(set)}`).join(', ')}]`;
  return functionsInto(name, 'record', () => new Map(sets), span);
}

/** The same ones in each run, so that what was found is found again. */
const random = randomNumbers(1);

function below(end: number): number {
  return Math.floor(random() * end);
}

/** Makes an element of a set that is too large to be listed, if it has a way to. */
function makerOf(set: Value): LazySet['known']['random'] {
  return set instanceof LazySet && set.known.size() > limit ? set.known.random : undefined;
}

/** `RandomElement(set)` */
function randomElement(set: Value, span: Span): Stored {
  const make = makerOf(set);
  if (make !== undefined) return make();
  const elements = elementsOf(set, span);
  return elements[below(elements.length)] ?? fail(span, 'nothing can be taken from an empty set');
}

export const setOperations: Operations = {
  '\\subseteq': says.two(isSubsetOf),
  '\\cup': gives.two(unite),
  // The elements of one that can be listed are asked for in the other.
  '\\cap': gives.two((left, right, span) => {
    const a = needSet('\\cap', left, span);
    const b = needSet('\\cap', right, span);
    const [from, other] = a instanceof LazySet && (isEnumerated(b) || isTooLarge(a)) ? [b, a] : [a, b];
    const name = (): string => `${show(from)} \\cap ${show(other)}`;
    return filterOf(from, (element) => isIn(element, other, span), span, name);
  }),
  '\\': gives.two((left, right, span) => {
    const from = needSet('\\', left, span);
    const what = needSet('\\', right, span);
    const name = (): string => `${show(from)} \\ ${show(what)}`;
    return filterOf(from, (element) => !isIn(element, what, span), span, name, isEnumerated(what));
  }),
  SUBSET: gives.one((base, span) => {
    const set = needSet('SUBSET', base, span);
    return new LazySet({
      name: () => `SUBSET ${show(set)}`,
      size: () => {
        const size = sizeOf(set);
        return size < Infinity ? Math.min(2 ** size, Number.MAX_VALUE) : size;
      },
      powersetOf: set,
      has: (value, at) => isSubsetOf(needSet('\\in SUBSET', value, at), set, at),
      list: () => {
        const elements = (concrete(set, span) as Item).items;
        // In order: the smaller first, then element by element.
        const subsets: (readonly Stored[])[] = [[]];
        for (const subset of subsets)
          for (let i = elements.indexOf(subset.at(-1) as Stored) + 1; i < elements.length; i++)
            subsets.push([...subset, elements[i] as Stored]);
        return subsets.map(sortedSet);
      },
      random: () =>
        setOf(
          elementsOf(set, span).filter(() => below(2) === 1),
          span,
        ),
    });
  }),
  UNION: gives.one((sets, span) => unionOfParts(elementsOf(needSet('UNION', sets, span), span), span)),
  '..': gives.two(interval),
  SetToSeq: gives.one((set, span) => tupleOf(elementsOf(set, span))),
  Cardinality: gives.one((set, span) => {
    const size = sizeOf(needSet('Cardinality', set, span));
    // Only its elements can tell.
    if (Number.isNaN(size)) return elementsOf(set, span).length;
    return size > 0x7fffffff ? fail(span, `${show(set)} is not a finite set that can be counted`) : size;
  }),
  IsFiniteSet: says.one((set, span) => {
    const size = sizeOf(needSet('IsFiniteSet', set, span));
    return Number.isNaN(size)
      ? fail(span, `whether ${show(set)} is finite cannot be told`)
      : size !== Infinity;
  }),
  RandomElement: acts.one(randomElement),
  // A set that is too large to be listed need not be.
  RandomSubset: acts.two((count, set, span) => {
    if (typeof count !== 'number' || count < 0)
      return fail(span, `RandomSubset needs a number from 0 on, not ${show(count)}`);
    const elements = makerOf(set) !== undefined && count < limit ? undefined : elementsOf(set, span);
    const size = Math.min(count, elements?.length ?? count);
    const drawn = new Set<Stored>();
    while (drawn.size < size) drawn.add(elements?.[below(elements.length)] ?? randomElement(set, span));
    return setOf([...drawn], span);
  }),
};
