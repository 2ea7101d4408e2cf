import { EvaluationError } from '@synod/tla';
import {
  apply,
  field,
  indexForUpdate,
  itemAt,
  recordWithLazyFields,
  updatable,
  withItem,
} from '../builtins/functions.js';
import {
  addElement,
  filterOf,
  functionSet,
  interval,
  productOf,
  recordSet,
  removeElement,
  requireSet,
  unionOfParts,
} from '../builtins/sets.js';
import { operations, requireBoolean } from '../builtins/table.js';
import { lazily } from '../cache.js';
import { IncrementalLoop, isLargeSet } from '../incremental/loop.js';
import { extremeOf } from '../incremental/reads.js';
import { incrementalSetOperation } from '../incremental/set-operations.js';
import type { Span } from '../parse/syntax.js';
import { treeWithCopies } from '../trees/bags.js';
import { patchedFunction, unlessFailing } from '../trees/updates.js';
import { withContext } from '../values/context.js';
import { toTla } from '../values/convert.js';
import { fail, overflow, rejectValues } from '../values/errors.js';
import { show } from '../values/format.js';
import { internFunction, pairOf, shapeOn, sortedSet, tupleOf, wordOf } from '../values/intern-table.js';
import { concrete, elementsOf, equal, isIn, setOf, sizeOf } from '../values/primitives.js';
import { seededByArgument, withSeed } from '../values/random.js';
import { keyOf, ResultCache } from '../values/result-cache.js';
import { recordOperations, scanItems } from '../values/scans.js';
import {
  type ConcreteValue,
  type InternedValue,
  isTuple,
  LazyFunction,
  type Value,
} from '../values/types.js';

function elementsOfTuple(value: ConcreteValue, length: number, span: Span): readonly ConcreteValue[] {
  if (isTuple(value) && value.items.length === length) return value.items;
  return rejectValues(span, `expected a tuple of ${length} elements, got ${show(value)}`, value);
}

/** Fails as `elementsOf` does, but without flattening a large set. */
function requireIterable(set: Value, span: Span): Value {
  if (!isLargeSet(set)) elementsOf(set, span);
  return set;
}

/** `value \in low..high` */
function isBetween(value: Value, low: Value, high: Value, span: Span): boolean {
  if (typeof value === 'number' && typeof low === 'number' && typeof high === 'number')
    return value >= low && value <= high;
  return isIn(value, interval(low, high, span), span);
}

/**
 * `[x \in domain |-> compute(x)]`. As in TLC, if `compute` fails for some arguments, the function can still be applied
 * to the others.
 */
function functionFrom(domain: Value, compute: (argument: ConcreteValue) => ConcreteValue, span: Span): Value {
  const from = requireSet('[x \\in S |-> e]', concrete(domain, span), span) as InternedValue;
  try {
    const items: ConcreteValue[] = [];
    for (const argument of scanItems(from, span)) items.push(compute(argument));
    return internFunction(shapeOn(from), items);
  } catch (error) {
    if (error instanceof EvaluationError) return new LazyFunction(from, compute);
    throw error;
  }
}

/** The elements whose singleton passes a test. If the test fails to evaluate, all are kept, so that the error is raised in its turn. */
function eligibleElements(set: Value, holds: (singleton: Value) => boolean, span: Span): Value {
  try {
    const { items } = requireSet('SUBSET', concrete(set, span), span) as InternedValue;
    return sortedSet(items.filter((element) => holds(sortedSet([element]))));
  } catch {
    return set;
  }
}

/** The functions that generated code calls. The code generator refers to them by name, in strings. */
export const runtime: Readonly<Record<string, unknown>> = {
  addElement,
  apply,
  concrete,
  elementsOf,
  equal,
  field,
  filterOf,
  functionSet,
  indexForUpdate,
  internFunction,
  interval,
  isIn,
  itemAt,
  pairOf,
  patchedFunction,
  productOf,
  recordOperations,
  recordSet,
  removeElement,
  recordWithLazyFields,
  seededByArgument,
  setOf,
  shapeOn,
  sizeOf,
  sortedSet,
  toTla,
  treeWithCopies,
  tupleOf,
  updatable,
  withItem,
  withSeed,
  wordOf,
  run: Object.fromEntries(Array.from(operations, ([name, operation]) => [name, operation.run])),
  requireBoolean,
  fail,
  overflow,
  unionOfParts,
  lazily,
  // Evaluates a primed expression, in which `TLCGet("level")` is the level of the next state.
  // The result is forced, because a lazy value would be evaluated later, outside the primed context.
  atNextLevel: (evaluate: () => Value, span: Span) =>
    withContext({ isPrimed: true }, () => concrete(evaluate(), span)),
  elementsOfTuple,
  eligibleElements,
  isBetween,
  lazyFunction: (domain: Value, compute: LazyFunction['compute']) => new LazyFunction(domain, compute),
  functionFrom,
  IncrementalLoop,
  incrementalSetOperation,
  isLargeSet,
  extremeOf,
  extremeOfAny: (set: Value, isLargest: boolean, span: Span) =>
    unlessFailing(() => extremeOf(concrete(set, span), isLargest)),
  requireIterable,
  keyOf,
  ResultCache,
};
