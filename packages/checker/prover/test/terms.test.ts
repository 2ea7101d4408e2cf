// The simplifying constructors and the rewritings of terms are compared with terms that are built as they are written.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { splitGoal } from '../dist/proof/strategies.js';
import { toClauses } from '../dist/smt/clauses.js';
import { linearEquation } from '../dist/smt/linear.js';
import { scriptOf } from '../dist/smt/script.js';
import * as smt from '../dist/smt/term.js';
import { solve } from './small-solver.js';
import { runs } from './support.js';

type Term = smt.Term;

/** A term without simplifications, which can only be printed, and the same term from the constructors. */
interface Pair {
  readonly plain: Term;
  readonly built: Term;
}

const plain = (op: string, ...args: Term[]): Term => ({ op, args }) as unknown as Term;
const plainQuantifier = (op: string, variables: readonly smt.Variable[], body: Term): Term =>
  ({ op, variables, body }) as Term;
const atom = (term: Term): Pair => ({ plain: term, built: term });

const node = (op: string, build: (...args: Term[]) => Term, ...parts: fc.Arbitrary<Pair>[]) =>
  fc.tuple(...parts).map(
    (args): Pair => ({
      plain: plain(op, ...args.map((arg) => arg.plain)),
      built: build(...args.map((arg) => arg.built)),
    }),
  );

const isSatisfiable = (terms: readonly Term[], domain: readonly number[]): boolean =>
  solve(scriptOf(terms).text(), domain).status === 'sat';

const areEqual = (a: Term, b: Term, domain: readonly number[]): boolean =>
  !isSatisfiable([plain('not', plain('=', a, b))], domain);

const [x, y] = [smt.newVariable('x', 'Int'), smt.newVariable('y', 'Int')];
const integers = [-2, -1, 0, 1, 2];
const numbers = (min: number, max: number) => fc.integer({ min, max }).map(atom);

function integerTerm(depth: number): fc.Arbitrary<Pair> {
  const leaf = fc.oneof(fc.constantFrom(x, y).map(atom), numbers(-3, 3));
  if (depth === 0) return leaf;
  const part = integerTerm(depth - 1);
  const arithmetic = (op: '*' | 'div' | 'mod', right: fc.Arbitrary<Pair>) =>
    node(op, (a, b) => smt.arithmetic(op, a, b), part, right);
  return fc.oneof(
    leaf,
    node('+', smt.add, part, part),
    node('+', smt.add, part, numbers(-2, 2)),
    node('-', smt.subtract, part, part),
    fc.oneof(arithmetic('*', part), arithmetic('div', numbers(1, 3)), arithmetic('mod', numbers(1, 3))),
    node('ite', smt.ite, node('<=', smt.atMost, leaf, leaf), part, part),
  );
}

// Quantifiers range over a sort of two elements and no arithmetic, so that enumeration is exact.
const elements = [0, 1];
const [u, v] = [smt.newVariable('u', 'S'), smt.newVariable('v', 'S')];
const relation = smt.newSymbol('r', ['S', 'S'], 'Bool');
const variable = fc.constantFrom(u, v);
const related = fc.tuple(variable, variable).map((args) => atom(smt.apply(relation, args)));

const quantified = (body: fc.Arbitrary<Pair>) =>
  fc.tuple(fc.constantFrom('forall', 'exists'), fc.subarray([u, v], { minLength: 1 }), body).map(
    ([op, variables, pair]): Pair => ({
      plain: plainQuantifier(op, variables, pair.plain),
      built: (op === 'forall' ? smt.forall : smt.exists)(variables, pair.built),
    }),
  );

function formula(depth: number): fc.Arbitrary<Pair> {
  if (depth === 0)
    return fc.oneof(
      { weight: 6, arbitrary: related },
      { weight: 3, arbitrary: node('=', smt.equals, variable.map(atom), variable.map(atom)) },
      { weight: 1, arbitrary: fc.boolean().map(atom) },
    );
  const part = formula(depth - 1);
  return fc.oneof(
    node('not', smt.not, part),
    node('and', smt.and, part, part),
    node('or', smt.or, part, part),
    quantified(part),
    quantified(node('and', smt.and, formula(0), part)),
    fc.oneof(node('=', smt.iff, part, formula(0)), node('ite', smt.booleanIte, formula(0), part, formula(0))),
  );
}

const often = { numRuns: runs(200) };

test('the comparison tells terms apart', () => {
  expect(areEqual(plain('<=', x, y), plain('<=', x, plain('+', y, 1)), integers)).toBe(false);
  expect(areEqual(plain('<=', x, y), plain('<=', plain('-', x, 1), plain('+', y, -1)), integers)).toBe(true);
  const body = smt.apply(relation, [u, v]);
  const forEach = plainQuantifier('forall', [u], plainQuantifier('exists', [v], body));
  const forAll = plainQuantifier('exists', [v], plainQuantifier('forall', [u], body));
  expect(isSatisfiable([forEach, plain('not', forAll)], elements)).toBe(true);
  expect(isSatisfiable([forAll, plain('not', forEach)], elements)).toBe(false);
});

test('simplified arithmetic has the same value', async () => {
  const sum = node('+', smt.add, integerTerm(0), numbers(-1, 1));
  const terms = fc.oneof(
    integerTerm(2),
    node('<=', smt.atMost, sum, sum),
    node('<=', smt.atMost, integerTerm(1), integerTerm(1)),
    node('=', smt.equals, integerTerm(1), integerTerm(1)),
  );
  await fc.assert(
    fc.property(terms, (pair) => areEqual(pair.plain, pair.built, integers)),
    { numRuns: runs(400) },
  );
});

test('constants are folded only where the result is exact', () => {
  expect([
    smt.arithmetic('*', 3, 5),
    smt.add(3, 5),
    smt.arithmetic('div', -7, 2),
    smt.arithmetic('mod', -7, 2),
  ]).toEqual([15, 8, -4, 1]);
  const large = 2 ** 30 + 1;
  for (const term of [
    smt.arithmetic('*', large, large),
    smt.add(Number.MAX_SAFE_INTEGER, 2),
    smt.arithmetic('div', 1, 0),
  ])
    expect(term).not.toBeTypeOf('number');
});

test('a rearranged equation has the same solutions', async () => {
  await fc.assert(
    fc.property(integerTerm(2), integerTerm(1), (a, b) =>
      areEqual(plain('=', a.plain, b.plain), linearEquation(a.built, b.built, x), integers),
    ),
    often,
  );
});

test('a simplified formula has the same value', async () => {
  await fc.assert(
    fc.property(formula(3), (pair) => areEqual(pair.plain, pair.built, elements)),
    often,
  );
});

test('substitution does not capture a variable', async () => {
  await fc.assert(
    fc.property(formula(2), (pair) => {
      const expected = plainQuantifier('exists', [u], plain('and', plain('=', u, v), pair.plain));
      return areEqual(expected, smt.substitute(pair.built, new Map([[u, v]])), elements);
    }),
  );
});

test('the one-point rule does not apply to an equation that has the variable on both sides', () => {
  const isSolvable = (value: Term): boolean =>
    isSatisfiable([smt.exists([x], smt.equals(x, value))], integers);
  expect(isSolvable(smt.add(x, 1))).toBe(false);
  expect(isSolvable(smt.subtract(2, x))).toBe(true);
  expect(isSatisfiable([smt.not(smt.exists([x], smt.equals(x, smt.subtract(2, x))))], integers)).toBe(false);
});

test('only terms that differ in the names of bound variables share a key', () => {
  const [uv, vu] = [smt.apply(relation, [u, v]), smt.apply(relation, [v, u])];
  const namesake = smt.newSymbol('r', ['S', 'S'], 'Bool');
  const different = [
    uv,
    vu,
    smt.apply(namesake, [u, v]),
    smt.apply(relation, [u, smt.newVariable('v', 'S')]),
    smt.forall([u], uv),
    smt.forall([v], uv),
    smt.forall([u, v], uv),
    smt.exists([u, v], uv),
    smt.forall([u], smt.exists([v], uv)),
    smt.forall([u], smt.exists([v], vu)),
    smt.literal('String', '1'),
    smt.literal('S', '1'),
    1,
  ];
  expect(new Set(different.map(smt.keyOf)).size).toBe(different.length);
  expect(different.filter((a) => different.some((b) => a !== b && smt.same(a, b)))).toEqual([]);
  expect(smt.keyOf(smt.forall([v], smt.exists([u], vu)))).toBe(
    smt.keyOf(smt.forall([u], smt.exists([v], uv))),
  );
});

test('strings with the same hash are different values', () => {
  const [a, b] = [smt.literal('String', 'a'), smt.literal('String', 'b')];
  expect(smt.equals(a, { ...b, hash: a.hash })).toBe(false);
  expect(smt.equals(a, { ...a })).toBe(true);
});

test('the parts of a goal add up to the goal', async () => {
  await fc.assert(
    fc.property(node('and', smt.and, formula(1), node('or', smt.or, formula(3), formula(2))), (pair) =>
      areEqual(pair.plain, plain('and', true, ...splitGoal(pair.built)), elements),
    ),
  );
});

test('clauses are satisfiable exactly if the formula is', async () => {
  // Most formulas are satisfiable, so the relation is fixed first.
  const constants = [smt.literal('S', 'a'), smt.literal('S', 'b')];
  const cells = smt.cartesianProduct([constants, constants]).map((args) => smt.apply(relation, args));
  const relations = fc
    .subarray(cells)
    .map((chosen) => cells.map((cell) => (chosen.includes(cell) ? cell : smt.not(cell))));
  // A disjunction of three conjunctions is too large to distribute.
  const conjunction = node('and', smt.and, related, node('not', smt.not, formula(0)));
  const bodies = fc.oneof(formula(1), node('or', smt.or, conjunction, conjunction, conjunction));
  const prefix = fc.constantFrom('forall', 'exists');
  await fc.assert(
    fc.property(relations, prefix, prefix, bodies, (facts, outer, inner, { built }) => {
      const closed = smt.quantifier(outer, [u], smt.quantifier(inner, [v], built));
      return (
        isSatisfiable([...facts, closed], elements) ===
        isSatisfiable([...facts, ...toClauses([closed])], elements)
      );
    }),
    often,
  );
});
