// The sets that specifications use as types.
import { charge } from './budget.js';
import { canonical } from './canonical.js';
import { has, isSubset, same, unlike, valuesIn } from './compare.js';
import { functionOn, isSequence } from './functions.js';
import {
  type Answer,
  asSet,
  domain,
  elements,
  enumerated,
  isFunction,
  isRecord,
  isSet,
  Lazy,
  type Operand,
  type Shape,
  SmallFunction,
  SmallSet,
  sharedSet,
  tuple,
  type Value,
} from './values.js';

export const naturals: Lazy = sharedSet(-1, (value) =>
  typeof value === 'number' ? value >= 0 : unlike(value),
);
export const integers: Lazy = sharedSet(-2, (value) => typeof value === 'number' || unlike(value));
export const strings: Lazy = sharedSet(-3, (value) => typeof value === 'string' || unlike(value));
/** The numbers of copies in a bag. */
export const counts: Lazy = sharedSet(-4, (value) => typeof value === 'number' && value > 0);
export const booleans = (): SmallSet => new SmallSet([false, true]);

/** The set of the values that are made from one element of each set. */
function combinations(sets: readonly Operand[], make: (items: Value[]) => Value): SmallSet {
  let rows: Value[][] = [[]];
  for (const items of sets.map(elements)) {
    charge(rows.length * items.length);
    rows = rows.flatMap((row) => items.map((item) => [...row, item]));
  }
  return new SmallSet(rows.map(make));
}

export function subsets(base: Operand): Lazy {
  const enumerate = (): SmallSet => {
    const all = elements(base);
    return combinations(all.map(booleans), (row) => new SmallSet(all.filter((_, i) => row[i])));
  };
  return new Lazy(
    2 ** asSet(base).size,
    (value) => (isSet(value) ? isSubset(value, base) : undefined),
    enumerate,
  );
}

/** Whether a value is a record of this shape or, without one, a tuple of this size. */
export function hasForm(value: Value, size: number, shape: Shape | undefined): Answer {
  if (!isFunction(value)) return unlike(value);
  const f = canonical(value);
  if (!(f instanceof SmallFunction)) return shape === undefined || f.size === 0 ? f.size === size : undefined;
  return shape !== undefined && isRecord(f) ? f.shape.id === shape.id : undefined;
}

/** `[a : S, b : T]` or, without a shape, `S \X T`. */
export function product(sets: readonly Operand[], shape?: Shape): Lazy {
  const test = (value: Value): Answer => {
    let answer = hasForm(value, sets.length, shape);
    if (answer !== true) return answer;
    const { items } = canonical(value as SmallFunction);
    for (let i = 0; answer && i < items.length; i++) answer = has(sets[i] as Operand, items[i] as Value);
    return answer;
  };
  const size = sets.reduce<number>((count, set) => count * asSet(set).size, 1);
  return new Lazy(size, test, () =>
    combinations(sets, (items) => (shape ? new SmallFunction(shape, items) : tuple(items))),
  );
}

/** `[from -> to]` */
export function functions(from: Operand, to: Operand): Lazy {
  const [all, range] = [enumerated(from), asSet(to)];
  let knownShape: Shape | undefined;
  const test = (value: Value): Answer => {
    if (!isFunction(value)) return unlike(value);
    const hasDomain =
      (value instanceof SmallFunction && value.shape === knownShape) || same(domain(value), all);
    if (hasDomain && value instanceof SmallFunction) knownShape = value.shape;
    return hasDomain && valuesIn(value, range);
  };
  return new Lazy(range.size ** all.size, test, () =>
    combinations(
      elements(all).map(() => to),
      (items) => functionOn(all, (_, i) => items[i] as Value),
    ),
  );
}

export function sequences(of: Operand): Lazy {
  const set = asSet(of);
  // `Seq({})` is finite, and left to the ordinary engine.
  return new Lazy(set.size > 0 ? Infinity : Number.NaN, (value) =>
    isSequence(value) ? valuesIn(value, set) : unlike(value),
  );
}
