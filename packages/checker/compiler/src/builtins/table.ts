import { effectful, type Operation, predicate, pure } from '../builtins/operation.js';
import { earlyReadRemedy } from '../diagnose/unassigned.js';
import { typeRemedy } from '../diagnose/values.js';
import { readOperations } from '../incremental/reads.js';
import type { Span } from '../parse/syntax.js';
import { queryOperations } from '../plan/query/operators.js';
import { fail, overflow, rejectValues, requireInteger } from '../values/errors.js';
import { show } from '../values/format.js';
import { sortedSet, textOf } from '../values/intern-table.js';
import { elementsOf, equal, isIn } from '../values/primitives.js';
import { anySet, type InternedValue, integers, naturals, strings, type Value } from '../values/types.js';
import { combinatorialOperations } from './combinatorics.js';
import { apply, functionOperations } from './functions.js';
import { fileOperations } from './io.js';
import { setOperations } from './sets.js';
import { skippingOperations } from './skipping.js';
import { tlcOperations } from './tlc.js';

/** Returns the value if it is a Boolean, and fails otherwise. */
export function requireBoolean(value: Value, span: Span): boolean {
  return typeof value === 'boolean'
    ? value
    : rejectValues(span, `expected a Boolean, got ${show(value)}${typeRemedy('boolean', '', value)}`, value);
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

/**
 * Checks the result of `+` or `-` for 32-bit overflow. The operands and `symbol` are used only in the error message.
 */
function checkedSum(result: number, left: Value, symbol: string, right: Value, span: Span): number {
  return result === (result | 0) ? result | 0 : overflow(`${show(left)} ${symbol} ${show(right)}`, span);
}

type FoldStep = (element: Value, accumulator: Value) => Value;

/** Folds over the elements of a set, in order. */
function foldSet(step: FoldStep, base: Value, set: Value, span: Span): Value {
  return elementsOf(set, span).reduce<Value>((accumulator, element) => step(element, accumulator), base);
}

/** For each Boolean, the numbers of the conditions for which `observed condition` has seen another value. */
export const mismatches: Readonly<Record<`${boolean}`, Set<Value>>> = { true: new Set(), false: new Set() };

/** The operators of the language and of the standard modules, keyed by their names in the syntax tree. */
export const operations: ReadonlyMap<string, Operation> = new Map(
  Object.entries({
    ...setOperations,
    ...functionOperations,
    ...combinatorialOperations,
    ...tlcOperations,
    ...fileOperations,
    ...skippingOperations,
    BOOLEAN: pure.nullary(() => sortedSet([false, true])),
    STRING: pure.nullary(() => strings),
    Nat: pure.nullary(() => naturals),
    Int: pure.nullary(() => integers),
    Any: pure.nullary(() => anySet),
    // Not a TLA+ operator: the planner substitutes it for a read of an unassigned variable.
    'unassigned variable': pure.unary((name, span) => {
      const variable = textOf(name as InternedValue);
      return fail(span, `${variable} is used before it is assigned${earlyReadRemedy(variable, span)}`);
    }),
    // Nor is this. Its side effect keeps every cache from hiding an evaluation.
    'observed condition': effectful.binary((number, value) => {
      if (value !== true) mismatches.true.add(number);
      if (value !== false) mismatches.false.add(number);
      return value;
    }),
    '~': predicate.unary((value, span) => !requireBoolean(value, span)),
    '=>': predicate.binary((left, right, span) => !requireBoolean(left, span) || requireBoolean(right, span)),
    '<=>': predicate.binary(
      (left, right, span) => requireBoolean(left, span) === requireBoolean(right, span),
    ),
    '=': predicate.binary(equal),
    '#': predicate.binary((left, right, span) => !equal(left, right, span)),
    '\\in': predicate.binary(isIn),
    '\\notin': predicate.binary((value, set, span) => !isIn(value, set, span)),
    // The most frequent operators do not share a closure, so that each can be inlined.
    '<': predicate.binary((a, b, span) => requireInteger('<', a, span) < requireInteger('<', b, span)),
    '>': predicate.binary((a, b, span) => requireInteger('>', a, span) > requireInteger('>', b, span)),
    '<=': predicate.binary((a, b, span) => requireInteger('<=', a, span) <= requireInteger('<=', b, span)),
    '>=': predicate.binary((a, b, span) => requireInteger('>=', a, span) >= requireInteger('>=', b, span)),
    '+': pure.binary((a, b, span) =>
      checkedSum(requireInteger('+', a, span) + requireInteger('+', b, span), a, '+', b, span),
    ),
    '-': pure.binary((a, b, span) =>
      checkedSum(requireInteger('-', a, span) - requireInteger('-', b, span), a, '-', b, span),
    ),
    '*': arithmetic('*', (a, b) => a * b),
    '-.': pure.unary((value, span) => {
      const number = requireInteger('-', value, span);
      return number === -0x80000000 ? overflow(`0 - ${number}`, span) : 0 - number;
    }),
    '\\div': arithmetic('\\div', (a, b, span) =>
      b === 0
        ? fail(span, `division by zero: ${a} \\div 0; test the divisor first, with a guard or an IF`)
        : Math.floor(a / b),
    ),
    '%': arithmetic('%', (a, b, span) =>
      b <= 0 ? rejectValues(span, `the right operand of % must be positive, got ${b}`, b) : ((a % b) + b) % b,
    ),
    '^': arithmetic('^', (a, b, span) => {
      if (b < 0) rejectValues(span, `the exponent must be non-negative, got ${b}`, b);
      return a === 0 && b === 0 ? fail(span, '0^0 is undefined') : a ** b;
    }),
    '&': arithmetic('&', (a, b) => a & b),
    shiftR: arithmetic('shiftR', (a, b) => (a >>> b) | 0),
    FoldSet: { run: foldSet, arities: [2, 0, 0] },
    // Folds over `f[x]` for each x in `set`.
    FoldFunctionOnSet: {
      run: (step: FoldStep, base: Value, f: Value, set: Value, span: Span) =>
        foldSet((argument, accumulator) => step(apply(f, argument, span), accumulator), base, set, span),
      arities: [2, 0, 0, 0],
    },
    ...Object.fromEntries(
      [...queryOperations, ...readOperations].map(([name, run]): [string, Operation] => [
        name,
        { run, arities: new Array<number>(run.length).fill(0), hasEffects: true },
      ]),
    ),
  }),
);
