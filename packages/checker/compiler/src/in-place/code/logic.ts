// Terms for connectives and quantifiers, and the checks of their operands.
import { each, exists } from '../loops/scans.js';
import { recurse } from '../values/budget.js';
import { certain, equal, isIn } from '../values/compare.js';
import { functions, product, sequences, subsets } from '../values/lazy-sets.js';
import {
  difference,
  filter,
  intersection,
  interval,
  union,
  unionOfAll,
  unionOfEach,
} from '../values/sets.js';
import { boolean, concrete, integer, Lazy, type Operand } from '../values/values.js';
import { call, lambda, operands, type Term } from './terms.js';

export const negate = (value: boolean): boolean => !value;
export const less = (a: Operand, b: Operand): boolean => integer(a) < integer(b);
const evaluated = (): boolean => true;

const predicates = new Set<unknown>([
  '&&',
  '||',
  negate,
  less,
  equal,
  isIn,
  certain,
  boolean,
  exists,
  each,
  evaluated,
]);

export const asTest = (test: Term): Term =>
  predicates.has(test.op) || typeof test.datum === 'boolean' ? test : call(boolean, test);
export const not = (test: Term): Term =>
  test.op === negate ? operands(test)[0] : call(negate, asTest(test));
export const and = (...tests: readonly Term[]): Term => call('&&', ...tests.map(asTest));
export const or = (...tests: readonly Term[]): Term => call('||', ...tests.map(asTest));
export const forAll = (set: Term, body: (x: Term) => Term): Term =>
  not(
    call(
      exists,
      set,
      lambda((x) => not(body(x))),
    ),
  );

/** TRUE, once the terms have been evaluated. A rewrite that drops an operand must keep its errors. */
export const defined = (...parts: readonly Term[]): Term => call(evaluated, ...parts);

const lazySets = new Set<unknown>([
  interval,
  subsets,
  product,
  functions,
  sequences,
  recurse,
  unionOfAll,
  unionOfEach,
]);
const passesLazy = new Set<unknown>(['if', 'let', union, intersection, difference, filter]);
const laziness = new WeakMap<Term, boolean>();

function mayBeLazy(value: Term): boolean {
  const { op, args, datum } = value;
  if (lazySets.has(op) || datum instanceof Lazy || (op === 'name' && datum === 'parameter')) return true;
  return passesLazy.has(op) && laziness.getOrInsertComputed(value, () => args.some(mayBeLazy));
}

export const asValue = (value: Term): Term => (mayBeLazy(value) ? call(concrete, value) : value);

/** The conditions that make up a test, in the order of their evaluation. One that recurs is listed once. */
export function conjuncts(test: Term, seen: Set<Term> = new Set()): readonly Term[] {
  if (seen.has(test)) return [];
  seen.add(test);
  const [inner] = operands(test);
  if (test.op === '&&') return test.args.flatMap((part) => conjuncts(part, seen));
  return test.op === negate && inner.op === '||'
    ? inner.args.flatMap((part) => conjuncts(not(part), seen))
    : [test];
}
