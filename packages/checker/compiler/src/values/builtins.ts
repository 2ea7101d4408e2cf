import { EvaluationError } from '@synod/tla';
import type { Span } from '../parse/syntax.js';
import { logOperations } from '../steps/asked/known-value.js';
import { combinatorialOperations } from './combinatorics.js';
import { fileOperations } from './files.js';
import * as functions from './functions.js';
import {
  anything,
  gives,
  type Item,
  integers,
  isTuple,
  LazyFunction,
  lazily,
  naturals,
  type Operation,
  type Stored,
  says,
  strings,
  type Value,
} from './item.js';
import * as members from './set.js';
import { concrete, elementsOf, equal, isIn } from './set.js';
import * as sets from './sets.js';
import { beyond, fail, needInteger, show, surroundedBy } from './show.js';
import * as store from './store.js';
import { internFunction, shapeOn, sortedSet } from './store.js';
import { tlcOperations } from './tlc.js';

/** TRUE or FALSE; otherwise an error that says where one of them is needed. */
export function truth(value: Value, span: Span): boolean {
  return typeof value === 'boolean' ? value : fail(span, `TRUE or FALSE is needed here, not ${show(value)}`);
}

function integral(sign: string, compute: (a: number, b: number, span: Span) => number): Operation {
  return gives.two((left, right, span) => {
    const a = needInteger(sign, left, span);
    const b = needInteger(sign, right, span);
    const result = compute(a, b, span);
    // There is one zero.
    return result === (result | 0) ? result | 0 : beyond(`${a} ${sign} ${b}`, span);
  });
}

function comparing(sign: string, holds: (a: number, b: number) => boolean): Operation {
  return says.two((left, right, span) =>
    holds(needInteger(sign, left, span), needInteger(sign, right, span)),
  );
}

type Step = (element: Value, sum: Value) => Value;

/** The elements of a set in turn, each with what the ones before it came to. */
function foldSet(step: Step, base: Value, set: Value, span: Span): Value {
  return elementsOf(set, span).reduce<Value>((sum, element) => step(element, sum), base);
}

/** The operators of the language and of the standard modules, by the names that the parser gives them. */
export const operations: ReadonlyMap<string, Operation> = new Map(
  Object.entries({
    ...sets.setOperations,
    ...functions.functionOperations,
    ...combinatorialOperations,
    ...tlcOperations,
    ...fileOperations,
    BOOLEAN: gives.none(() => sortedSet([false, true])),
    STRING: gives.none(() => strings),
    Nat: gives.none(() => naturals),
    Int: gives.none(() => integers),
    Any: gives.none(() => anything),
    // Not an operator of TLA+: the planner puts it in the place of a variable that has no value yet.
    'unassigned variable': gives.one((name, span) =>
      fail(span, `${store.textOf(name as Item)} is used before it has been given a value`),
    ),
    '~': says.one((value, span) => !truth(value, span)),
    '=>': says.two((left, right, span) => !truth(left, span) || truth(right, span)),
    '<=>': says.two((left, right, span) => truth(left, span) === truth(right, span)),
    '=': says.two(equal),
    '#': says.two((left, right, span) => !equal(left, right, span)),
    '\\in': says.two(isIn),
    '\\notin': says.two((value, set, span) => !isIn(value, set, span)),
    '<': comparing('<', (a, b) => a < b),
    '>': comparing('>', (a, b) => a > b),
    '<=': comparing('<=', (a, b) => a <= b),
    '>=': comparing('>=', (a, b) => a >= b),
    '+': integral('+', (a, b) => a + b),
    '-': integral('-', (a, b) => a - b),
    '*': integral('*', (a, b) => a * b),
    '-.': gives.one((value, span) => {
      const number = needInteger('-', value, span);
      return number === -0x80000000 ? beyond(`0 - ${number}`, span) : 0 - number;
    }),
    '\\div': integral('\\div', (a, b, span) =>
      b === 0 ? fail(span, `${a} \\div 0 has no value`) : Math.floor(a / b),
    ),
    '%': integral('%', (a, b, span) =>
      b <= 0 ? fail(span, `the right side of % must be above 0, not ${b}`) : ((a % b) + b) % b,
    ),
    '^': integral('^', (a, b, span) => {
      if (b < 0) fail(span, `the exponent must not be negative: ${b}`);
      return a === 0 && b === 0 ? fail(span, '0^0 has no value') : a ** b;
    }),
    '&': integral('&', (a, b) => a & b),
    shiftR: integral('shiftR', (a, b) => (a >>> b) | 0),
    FoldSet: { run: foldSet, takes: [2, 0, 0] },
    // The same for the values of a function at these arguments.
    FoldFunctionOnSet: {
      run: (step: Step, base: Value, of: Value, set: Value, span: Span) =>
        foldSet((argument, sum) => step(functions.apply(of, argument, span), sum), base, set, span),
      takes: [2, 0, 0, 0],
    },
    ...Object.fromEntries(
      logOperations.map(([name, run]): [string, Operation] => [
        name,
        { run, takes: new Array<number>(run.length).fill(0), hasEffects: true },
      ]),
    ),
  }),
);

function elementsOfTuple(value: Stored, length: number, span: Span): readonly Stored[] {
  if (isTuple(value) && value.items.length === length) return value.items;
  return fail(span, `a tuple of ${length} elements is needed here, not ${show(value)}`);
}

/** `value \in low..high` */
function isBetween(value: Value, low: Value, high: Value, span: Span): boolean {
  if (typeof value === 'number' && typeof low === 'number' && typeof high === 'number')
    return value >= low && value <= high;
  return isIn(value, sets.interval(low, high, span), span);
}

/** `[x \in domain |-> compute(x)]`. Where that has no value for some arguments, it can be applied to others, as in TLC. */
function functionFrom(domain: Value, compute: (argument: Stored) => Stored, span: Span): Value {
  const from = sets.needSet('[x \\in S |-> e]', concrete(domain, span), span) as Item;
  try {
    return internFunction(shapeOn(from), from.items.map(compute));
  } catch (error) {
    if (error instanceof EvaluationError) return new LazyFunction(from, compute);
    throw error;
  }
}

/** So many results are kept of a definition that reads variables: few enough to stay in the processor's cache. */
export const rows = 256;

/** Where the result for some values is kept. */
function rowOf(...values: readonly Stored[]): number {
  let hash = 0;
  for (let i = 0; i < values.length; i++) {
    const value = values[i] as Stored;
    hash = Math.imul(hash ^ (typeof value === 'object' ? value.id : Number(value)), 0x9e3779b1);
    hash ^= hash >>> 15;
  }
  return hash & (rows - 1);
}

/** The functions that generated code calls by name. Those that nothing else uses are tagged `@public`. */
export const runtime: Readonly<Record<string, unknown>> = {
  ...functions,
  ...members,
  ...sets,
  ...store,
  run: Object.fromEntries(Array.from(operations, ([name, operation]) => [name, operation.run])),
  truth,
  fail,
  unionOfParts: sets.unionOfParts,
  lazily,
  // A lazy value would be evaluated after the prime has ended.
  atNextLevel: (evaluate: () => Value, span: Span) =>
    surroundedBy({ isPrimed: true }, () => concrete(evaluate(), span)),
  elementsOfTuple,
  isBetween,
  lazyFunction: (domain: Value, compute: LazyFunction['compute']) => new LazyFunction(domain, compute),
  functionFrom,
  rowOf,
};
