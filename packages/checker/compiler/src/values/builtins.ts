import { EvaluationError } from '@synod/tla';
import type { Span } from '../parse/syntax.js';
import { queryOperations } from '../steps/asked/known-value.js';
import { combinatorialOperations } from './combinatorics.js';
import { fileOperations } from './files.js';
import {
  apply,
  field,
  functionOperations,
  indexForUpdate,
  itemAt,
  recordWithLazyFields,
  updatable,
  withItem,
} from './functions.js';
import {
  anything,
  type ConcreteValue,
  type InternedValue,
  integers,
  isTuple,
  LazyFunction,
  lazily,
  naturals,
  type Operation,
  predicate,
  pure,
  strings,
  type Value,
} from './item.js';
import { concrete, elementsOf, equal, isIn, setOf, toTla } from './set.js';
import {
  addElement,
  filterOf,
  functionSet,
  interval,
  productOf,
  recordSet,
  requireSet,
  setOperations,
  unionOfParts,
} from './sets.js';
import { fail, overflow, requireInteger, show, withContext } from './show.js';
import { internFunction, shapeOn, sortedSet, textOf, tupleOf, wordOf } from './store.js';
import { tlcOperations } from './tlc.js';

/** Returns a Boolean value, and fails for any other. */
export function truth(value: Value, span: Span): boolean {
  return typeof value === 'boolean' ? value : fail(span, `TRUE or FALSE is needed here, not ${show(value)}`);
}

function arithmetic(symbol: string, compute: (a: number, b: number, span: Span) => number): Operation {
  return pure.binary((left, right, span) => {
    const a = requireInteger(symbol, left, span);
    const b = requireInteger(symbol, right, span);
    const result = compute(a, b, span);
    // `| 0` also normalizes -0.
    return result === (result | 0) ? result | 0 : overflow(`${a} ${symbol} ${b}`, span);
  });
}

function comparison(symbol: string, holds: (a: number, b: number) => boolean): Operation {
  return predicate.binary((left, right, span) =>
    holds(requireInteger(symbol, left, span), requireInteger(symbol, right, span)),
  );
}

type FoldStep = (element: Value, accumulator: Value) => Value;

/** Folds over the elements of a set, in order. */
function foldSet(step: FoldStep, base: Value, set: Value, span: Span): Value {
  return elementsOf(set, span).reduce<Value>((accumulator, element) => step(element, accumulator), base);
}

/** The operators of the language and of the standard modules, by the names that the parser gives them. */
export const operations: ReadonlyMap<string, Operation> = new Map(
  Object.entries({
    ...setOperations,
    ...functionOperations,
    ...combinatorialOperations,
    ...tlcOperations,
    ...fileOperations,
    BOOLEAN: pure.nullary(() => sortedSet([false, true])),
    STRING: pure.nullary(() => strings),
    Nat: pure.nullary(() => naturals),
    Int: pure.nullary(() => integers),
    Any: pure.nullary(() => anything),
    // Not a TLA+ operator: the planner substitutes it for a read of an unassigned variable.
    'unassigned variable': pure.unary((name, span) =>
      fail(span, `${textOf(name as InternedValue)} is used before it has been given a value`),
    ),
    '~': predicate.unary((value, span) => !truth(value, span)),
    '=>': predicate.binary((left, right, span) => !truth(left, span) || truth(right, span)),
    '<=>': predicate.binary((left, right, span) => truth(left, span) === truth(right, span)),
    '=': predicate.binary(equal),
    '#': predicate.binary((left, right, span) => !equal(left, right, span)),
    '\\in': predicate.binary(isIn),
    '\\notin': predicate.binary((value, set, span) => !isIn(value, set, span)),
    '<': comparison('<', (a, b) => a < b),
    '>': comparison('>', (a, b) => a > b),
    '<=': comparison('<=', (a, b) => a <= b),
    '>=': comparison('>=', (a, b) => a >= b),
    '+': arithmetic('+', (a, b) => a + b),
    '-': arithmetic('-', (a, b) => a - b),
    '*': arithmetic('*', (a, b) => a * b),
    '-.': pure.unary((value, span) => {
      const number = requireInteger('-', value, span);
      return number === -0x80000000 ? overflow(`0 - ${number}`, span) : 0 - number;
    }),
    '\\div': arithmetic('\\div', (a, b, span) =>
      b === 0 ? fail(span, `${a} \\div 0 has no value`) : Math.floor(a / b),
    ),
    '%': arithmetic('%', (a, b, span) =>
      b <= 0 ? fail(span, `the right side of % must be above 0, not ${b}`) : ((a % b) + b) % b,
    ),
    '^': arithmetic('^', (a, b, span) => {
      if (b < 0) fail(span, `the exponent must not be negative: ${b}`);
      return a === 0 && b === 0 ? fail(span, '0^0 has no value') : a ** b;
    }),
    '&': arithmetic('&', (a, b) => a & b),
    shiftR: arithmetic('shiftR', (a, b) => (a >>> b) | 0),
    FoldSet: { run: foldSet, arities: [2, 0, 0] },
    // Folds over the values of a function at these arguments.
    FoldFunctionOnSet: {
      run: (step: FoldStep, base: Value, of: Value, set: Value, span: Span) =>
        foldSet((argument, accumulator) => step(apply(of, argument, span), accumulator), base, set, span),
      arities: [2, 0, 0, 0],
    },
    ...Object.fromEntries(
      queryOperations.map(([name, run]): [string, Operation] => [
        name,
        { run, arities: new Array<number>(run.length).fill(0), hasEffects: true },
      ]),
    ),
  }),
);

function elementsOfTuple(value: ConcreteValue, length: number, span: Span): readonly ConcreteValue[] {
  if (isTuple(value) && value.items.length === length) return value.items;
  return fail(span, `a tuple of ${length} elements is needed here, not ${show(value)}`);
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
    return internFunction(shapeOn(from), from.items.map(compute));
  } catch (error) {
    if (error instanceof EvaluationError) return new LazyFunction(from, compute);
    throw error;
  }
}

/** The number of slots in a definition's cache: few enough to stay in the CPU cache. */
export const cacheSlots = 256;

/** The cache slot for these arguments. */
function cacheSlot(...values: readonly ConcreteValue[]): number {
  let hash = 0;
  for (let i = 0; i < values.length; i++) {
    const value = values[i] as ConcreteValue;
    hash = Math.imul(hash ^ (typeof value === 'object' ? value.id : Number(value)), 0x9e3779b1);
    hash ^= hash >>> 15;
  }
  return hash & (cacheSlots - 1);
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
  productOf,
  recordSet,
  recordWithLazyFields,
  setOf,
  shapeOn,
  sortedSet,
  toTla,
  tupleOf,
  updatable,
  withItem,
  wordOf,
  run: Object.fromEntries(Array.from(operations, ([name, operation]) => [name, operation.run])),
  truth,
  fail,
  unionOfParts,
  lazily,
  // A lazy value would be evaluated after the prime has ended.
  atNextLevel: (evaluate: () => Value, span: Span) =>
    withContext({ isPrimed: true }, () => concrete(evaluate(), span)),
  elementsOfTuple,
  isBetween,
  lazyFunction: (domain: Value, compute: LazyFunction['compute']) => new LazyFunction(domain, compute),
  functionFrom,
  cacheSlot,
};
