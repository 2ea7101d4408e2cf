// The terms for the operators of the language and of the standard modules.
import { EvaluationError, InputError } from '@synod/tla';
import { operations } from '../../builtins/table.js';
import { unknownSpan } from '../../values/errors.js';
import { type Value as Interned, isLazy } from '../../values/types.js';
import { isBag } from '../values/bags.js';
import { charge, giveUp } from '../values/budget.js';
import { sorted } from '../values/canonical.js';
import { certain, equal, isIn, isSubset } from '../values/compare.js';
import { importer, intern } from '../values/convert.js';
import {
  append,
  asSequence,
  concatenate,
  extend,
  itemsOf,
  length,
  merge,
  subsequence,
  tail,
} from '../values/functions.js';
import {
  booleans,
  functions,
  hasForm,
  integers,
  naturals,
  product,
  sequences,
  strings,
  subsets,
} from '../values/lazy-sets.js';
import { difference, intersection, interval, union } from '../values/sets.js';
import { apply, newTable } from '../values/tables.js';
import {
  asSet,
  boolean,
  domain,
  enumerated,
  int32,
  integer,
  type Operand,
  type Shape,
  tuple,
  type Value,
} from '../values/values.js';
import { and, asTest, asValue, defined, forAll, less, not, or } from './logic.js';
import { call, fail, literal, type Operator, operands, share, type Term, uses } from './terms.js';

export const plus = (a: Operand, b: Operand): number => int32(integer(a) + integer(b));
export const minus = (a: Operand, b: Operand): number => int32(integer(a) - integer(b));
export const cardinality = (set: Operand): number => enumerated(set).size;
const pair = (argument: Value, value: Value): Value => newTable([argument], [value]);

type Fold = (element: Value, sum: Value) => Value;

const on =
  (run: Operator) =>
  (...args: Term[]): Term =>
    call(run, ...args);
const onValues =
  (run: Operator) =>
  (...args: Term[]): Term =>
    call(run, ...args.map(asValue));

const builders: Readonly<Record<string, (...args: Term[]) => Term>> = {
  Nat: () => literal(naturals),
  Int: () => literal(integers),
  STRING: () => literal(strings),
  BOOLEAN: () => call(booleans),
  '~': not,
  '=>': (a, b) => or(not(a), b),
  '<=>': (a, b) => call(equal, asTest(a), asTest(b)),
  '=': onValues(equal),
  '#': (a, b) => not(call(equal, asValue(a), asValue(b))),
  '\\in': (a, b) => membership(asValue(a), b),
  '\\notin': (a, b) => not(membership(asValue(a), b)),
  '\\subseteq': inclusion,
  '<': on(less),
  '>': (a, b) => call(less, b, a),
  '<=': (a, b) => not(call(less, b, a)),
  '>=': (a, b) => not(call(less, a, b)),
  '+': on(plus),
  '-': on(minus),
  '-.': (a) => call(minus, literal(0), a),
  '*': on((a: Operand, b: Operand) => int32(integer(a) * integer(b))),
  '\\div': on((a: Operand, b: Operand) => int32(Math.floor(integer(a) / integer(b)))),
  '%': on((a: Operand, b: number) => (integer(b) > 0 ? ((integer(a) % b) + b) % b : giveUp('%'))),
  '..': on(interval),
  SUBSET: on(subsets),
  Seq: on(sequences),
  '\\cup': on(union),
  '\\cap': on(intersection),
  '\\': on(difference),
  Cardinality: on(cardinality),
  IsFiniteSet: (set) => defined(call(cardinality, set)),
  DOMAIN: on(domain),
  ':>': onValues(pair),
  '@@': (f, g) => {
    if (f.op === pair) return call(extend, g, ...f.args, literal(true));
    return g.op === pair ? call(extend, f, ...g.args, literal(false)) : call(merge, f, g);
  },
  IsABag: on(isBag),
  Len: on(length),
  Append: onValues(append),
  Head: (s) => call(apply, call(asSequence, s), literal(1)),
  Tail: on(tail),
  SubSeq: on(subsequence),
  '\\o': on(concatenate),
  SelectSeq: on((s: Operand, test: (item: Value) => Value) =>
    tuple(itemsOf(s).filter((item) => boolean(test(item)))),
  ),
  SetToSeq: on((set: Operand) => tuple([...sorted(set)])),
  FoldSet: onValues(fold),
  FoldFunctionOnSet: onValues((step: Fold, base: Value, f: Value, set: Value) =>
    fold((x, sum) => step(apply(f, x), sum), base, set),
  ),
  Assert: (test, message) => and(defined(message), or(test, fail('an assertion fails'))),
  TLCEval: asValue,
};

function fold(step: Fold, base: Value, set: Value): Value {
  const items = sorted(set);
  charge(items.length);
  return items.reduce((sum, element) => step(element, sum), base);
}

export function operatorTerm(name: string, args: readonly Term[]): Term {
  if (Object.hasOwn(builders, name)) return (builders[name] as (...all: Term[]) => Term)(...args);
  const operation = operations.get(name);
  const isPlain = operation?.hasEffects === undefined && operation?.arities.every((arity) => arity === 0);
  return isPlain === true
    ? call(delegate, literal(name), ...args.map(asValue))
    : fail(`the operator ${name}`);
}

/** Runs the ordinary engine's operator, in the current intern table. */
function delegate(name: string, ...values: readonly Value[]): Value {
  // The text of a set depends on how it was written.
  if (name === 'ToString' && typeof values[0] === 'object') giveUp('the text of a compound value');
  const run = operations.get(name)?.run as (...all: unknown[]) => Interned;
  try {
    const result = run(...values.map(intern), unknownSpan);
    return isLazy(result) ? giveUp('a lazy result') : importer()(result);
  } catch (error) {
    if (error instanceof EvaluationError || error instanceof InputError) giveUp(`${name} fails`);
    throw error;
  }
}

const isRecordSets = (set: Term): boolean =>
  set.op === product || (set.op === union && set.args.every(isRecordSets));

/** A type that depends on the state is a new set in each state. Its parts are not, so a view can follow those. */
function membership(value: Term, set: Term): Term {
  const isType = isRecordSets(set) || set.op === subsets || set.op === functions;
  if (!isType || !uses(set, 'state')) return call(isIn, value, set);
  share(value);
  const [first, second] = operands(set).map(share) as [Term, Term];
  if (set.op === subsets) return inclusion(value, first);
  if (set.op === union) return and(defined(set), or(membership(value, first), membership(value, second)));
  const all = call(domain, value);
  if (set.op === functions)
    return and(
      defined(set),
      call(equal, all, asValue(first)),
      forAll(all, (x) => membership(call(apply, value, x), second)),
    );
  const names = (second.datum as Shape | undefined)?.domain.items;
  const parts = first.args.map((part, i) =>
    membership(call(apply, value, literal(names?.[i] ?? i + 1)), share(part)),
  );
  return and(defined(set), call(certain, call(hasForm, value, literal(parts.length), second)), ...parts);
}

function inclusion(subset: Term, set: Term): Term {
  if (!uses(set, 'state')) return call(certain, call(isSubset, subset, set));
  return and(
    defined(call(asSet, share(set))),
    forAll(subset, (x) => membership(x, set)),
  );
}
