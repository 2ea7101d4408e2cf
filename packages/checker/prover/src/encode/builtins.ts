import type { Formula } from '@synod/compiler';
import { isUniverse } from '@synod/compiler/internal';
import { add, and, arithmetic, atMost, equals, iff, ite, not, subtract, type Term } from '../smt/term.js';
import { opaque, uninterpreted } from './abstraction.js';
import { cardinality, hasAtMost, requireFinite } from './cardinality.js';
import {
  asBoolean,
  asInteger,
  asSet,
  enumeratedSet,
  equal,
  interval,
  isSubset,
  member,
  sequence,
  setOfSort,
  shortCircuitAnd,
} from './core.js';
import type { Encoding } from './encoding.js';
import {
  applyFunction,
  asSequence,
  concatenate,
  domainOf,
  merge,
  requireFunction,
  type Sequence,
  subsequence,
} from './functions.js';
import { difference, filter, powerSet, sequenceSet, union, unionOfElements } from './sets.js';
import { boolean, integer, opaqueSort, type SetValue, tuple, type Value } from './value.js';

/** Evaluates the operands of a built-in operator on demand, by position. */
interface Operands {
  readonly encoding: Encoding;
  readonly value: (index: number) => Value;
  readonly predicate: (index: number) => Term;
  readonly set: (index: number) => SetValue;
  readonly number: (index: number) => Term;
  readonly list: (index: number) => Sequence;
}

type Operator = (operands: Operands) => Value;

const infinite = { isFinite: (): Term => false };

const operators: Readonly<Record<string, Operator>> = {
  '~': ({ predicate }) => boolean(not(predicate(0))),
  '=>': ({ encoding, predicate }) =>
    boolean(not(shortCircuitAnd(encoding, predicate(0), () => not(predicate(1))))),
  '<=>': ({ predicate }) => boolean(iff(predicate(0), predicate(1))),
  '=': ({ encoding, value }) => boolean(equal(encoding, value(0), value(1))),
  '#': ({ encoding, value }) => boolean(not(equal(encoding, value(0), value(1)))),
  '\\in': ({ encoding, value, set }) => boolean(member(encoding, value(0), set(1))),
  '\\notin': ({ encoding, value, set }) => boolean(not(member(encoding, value(0), set(1)))),
  '\\subseteq': ({ encoding, set }) => boolean(isSubset(encoding, set(0), set(1))),
  '\\cup': ({ encoding, set }) => union(encoding, set(0), set(1)),
  '\\cap': ({ encoding, set }) => {
    const [a, b] = [set(0), set(1)];
    return filter(encoding, a, (element) => member(encoding, element, b));
  },
  '\\': ({ encoding, set }) => difference(encoding, set(0), set(1)),
  SUBSET: ({ encoding, set }) => powerSet(encoding, set(0)),
  UNION: ({ encoding, set }) => unionOfElements(encoding, set(0)),
  DOMAIN: ({ encoding, value }) => domainOf(encoding, value(0)),
  BOOLEAN: ({ encoding }) => enumeratedSet(encoding, [boolean(false), boolean(true)]),
  STRING: ({ encoding }) => setOfSort(encoding, 'String', () => true, infinite),
  Nat: ({ encoding }) => setOfSort(encoding, 'Int', (term) => atMost(0, term), infinite),
  Int: ({ encoding }) => setOfSort(encoding, 'Int', () => true, infinite),
  IsFiniteSet: ({ encoding, set }) => {
    const operand = set(0);
    encoding.tracksFiniteness ||= operand.constant === undefined;
    return boolean(operand.isFinite());
  },
  Cardinality: ({ encoding, set }) => {
    const operand = set(0);
    requireFinite(encoding, operand);
    return integer(cardinality(encoding, operand));
  },
  Seq: ({ encoding, set }) => sequenceSet(encoding, set(0)),
  Len: ({ list }) => integer(list(0).length),
  Head: ({ encoding, list }) => applyFunction(encoding, list(0), integer(1)),
  Tail: ({ encoding, list }) => {
    const { length, at } = list(0);
    encoding.require(atMost(1, length), 'the sequence is not empty');
    return sequence(encoding, add(length, -1), (index) => at(integer(add(asInteger(encoding, index), 1))));
  },
  Append: ({ encoding, list, value }) =>
    concatenate(encoding, list(0), asSequence(encoding, tuple([value(1)]))),
  '\\o': ({ encoding, list }) => concatenate(encoding, list(0), list(1)),
  SubSeq: ({ encoding, list, number }) => subsequence(encoding, list(0), number(1), number(2)),
  ':>': ({ encoding, value }) => {
    const [key, result] = [value(0), value(1)];
    return { kind: 'function', domain: enumeratedSet(encoding, [key]), at: () => result };
  },
  '@@': ({ encoding, value }) =>
    merge(encoding, requireFunction(encoding, value(0)), requireFunction(encoding, value(1))),
  Assert: ({ encoding, predicate }) => {
    encoding.require(predicate(0), 'the assertion holds');
    return boolean(true);
  },
  Print: ({ value }) => value(1),
  PrintT: () => boolean(true),
  TLCEval: ({ value }) => value(0),
};

const comparisons: Readonly<Record<string, (a: Term, b: Term) => Term>> = {
  '<=': atMost,
  '>=': (a, b) => atMost(b, a),
  '<': (a, b) => not(atMost(b, a)),
  '>': (a, b) => not(atMost(a, b)),
};

const numericOperators: Readonly<Record<string, (encoding: Encoding, a: Term, b: Term) => Value>> = {
  '..': interval,
  '+': (_, a, b) => integer(add(a, b)),
  '-': (_, a, b) => integer(subtract(a, b)),
  '-.': (_, a) => integer(subtract(0, a)),
  '*': (_, a, b) => integer(arithmetic('*', a, b)),
  '\\div': (encoding, a, b) => {
    encoding.require(atMost(1, b), 'the divisor is positive');
    return integer(arithmetic('div', a, b));
  },
  '%': (encoding, a, b) => {
    encoding.require(atMost(1, b), 'the divisor is positive');
    return integer(remainder(a, b));
  },
  '^': (encoding, a, b) => {
    const exponent =
      typeof b === 'number' && b >= 1 && b <= 64 ? b : encoding.unsupported('an exponent other than 1 to 64');
    return integer(
      new Array<Term>(exponent).fill(a).reduce((product, factor) => arithmetic('*', product, factor)),
    );
  },
};

/**
 * `a % b` is nonlinear if `b` is not a literal. Specifications mostly use it to increment or decrement a ring index, so
 * the cases with `-b <= a <= b` are encoded linearly.
 */
function remainder(a: Term, b: Term): Term {
  const general = arithmetic('mod', a, b);
  if (typeof b === 'number') return general;
  const isInRange = (term: Term): Term => and(atMost(0, term), not(atMost(b, term)));
  return ite(
    isInRange(a),
    a,
    ite(and(atMost(0, add(a, b)), atMost(a, -1)), add(a, b), ite(equals(a, b), 0, general)),
  );
}

export function evaluateBuiltin(
  encoding: Encoding,
  formula: Formula<'builtin'>,
  evaluate: (operand: Formula) => Value,
): Value {
  const { name, arguments: operands } = formula;
  // The domain of an unbounded quantifier contains every value.
  if (isUniverse(formula))
    return setOfSort(encoding, opaqueSort, () => true, { ...infinite, has: () => true });
  const comparison = compareSmallCardinality(encoding, formula, evaluate);
  if (comparison !== undefined) return boolean(comparison);
  const [compare, calculate, operator] = [
    lookUpOwn(comparisons, name),
    lookUpOwn(numericOperators, name),
    lookUpOwn(operators, name),
  ];
  if (compare !== undefined || calculate !== undefined) {
    const values = operands.map(evaluate);
    if (
      values.some((item) => item.kind === 'scalar' && item.sort === opaqueSort && item.constant === undefined)
    )
      return compare
        ? boolean(uninterpreted(encoding, `${name}$`, values, 'Bool'))
        : opaque(encoding, `${name}$`, values);
    const [a = 0, b = 0] = values.map((item) => asInteger(encoding, item));
    return calculate?.(encoding, a, b) ?? boolean(compare?.(a, b) ?? false);
  }
  if (operator === undefined)
    encoding.unsupported(name === 'unsupported' ? 'this expression' : `the operator ${name}`);
  const value = (index: number): Value => evaluate(operands[index] as Formula);
  return operator({
    encoding,
    value,
    predicate: (index) => asBoolean(encoding, value(index)),
    set: (index) => asSet(encoding, value(index)),
    number: (index) => asInteger(encoding, value(index)),
    list: (index) => asSequence(encoding, value(index)),
  });
}

function lookUpOwn<T>(table: Readonly<Record<string, T>>, name: string): T | undefined {
  return Object.hasOwn(table, name) ? table[name] : undefined;
}

const maxSmallCardinality = 3;

/** Encodes `Cardinality(S) <= 1` and similar comparisons, which have exact first-order translations. */
function compareSmallCardinality(
  encoding: Encoding,
  { name, arguments: [left, right] }: Formula<'builtin'>,
  evaluate: (operand: Formula) => Value,
): Term | undefined {
  if (left?.op !== 'builtin' || left.name !== 'Cardinality' || right?.op !== 'constant') return undefined;
  const count = right.value;
  if (typeof count !== 'number' || count > maxSmallCardinality || !/^(?:[<>]=?|=|#)$/.test(name))
    return undefined;
  const set = asSet(encoding, evaluate(left.arguments[0] as Formula));
  requireFinite(encoding, set);
  const [isAtMost, isLess] = [hasAtMost(encoding, set, count), hasAtMost(encoding, set, count - 1)];
  const isEqual = and(isAtMost, not(isLess));
  return {
    '<=': isAtMost,
    '<': isLess,
    '>': not(isAtMost),
    '>=': not(isLess),
    '=': isEqual,
    '#': not(isEqual),
  }[name];
}
