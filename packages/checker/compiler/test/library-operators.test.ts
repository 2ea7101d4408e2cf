// Compares the operators of `synod/tla` with the evaluator, on generated values in every representation.
import { randomNumbers } from '@synod/spec/internal';
import * as t from '@synod/tla';
import { expect, test } from 'vitest';
import { evaluator, loadModules } from '../src/index.js';

type Value = t.TlaValue;
type Draw = () => Value;

const names = ['q', 'mb', 'b', 'not a name', 'ma', 'a'];
const { CHOOSE, SetToSeq, FoldSet, FoldFunctionOnSet, ToString } = t.tlcOrder(names);
const None = t.modelValue('mb');

let random = randomNumbers(1);
const below = (n: number): number => Math.floor(random() * n);
const pick = <T>(choices: readonly T[]): T => choices[below(choices.length)] as T;
const some = <T>(draw: () => T): T[] => Array.from({ length: below(4) }, draw);

const integer = (): number => pick([-2, -1, 0, 1, 1, 2, 2, 3, 10]);
const string = (): string => pick(['a', 'b', 'q', 'not a name', 'unlisted 1', 'unlisted 0']);
const model = (): Value => t.modelValue(pick(['ma', 'mb', 'unlisted1', 'unlisted0']));

/** Draws a type, as a generator of values that TLC can mostly compare with one another. */
function drawType(depth: number): Draw {
  if (depth === 0) return pick<Draw>([integer, integer, string, model, () => below(2) === 0]);
  const [first, second] = [drawType(below(depth)), drawType(depth - 1)];
  return pick<Draw>([
    second,
    () => (below(3) === 0 ? model() : second()),
    () => t.set(some(second)),
    () => some(second),
    () => [first(), second()],
    () => ({ a: first(), [pick(['b', 'q'])]: second() }),
    () => t.mapping(some(() => [first(), second()] as const)),
  ]);
}

/** An equal value, with a random representation for each function in it. */
function disguise(value: Value): Value {
  if (typeof value !== 'object') return value;
  if (value instanceof t.TlaSet) return t.set(value.elements.map(disguise));
  const pairs = [...t.DOMAIN<Value>(value)].map((x) => [disguise(x), disguise(t.at(value, x))] as const);
  const forms: Value[] = [t.mapping(pairs)];
  if (pairs.every(([x], index) => x === index + 1)) forms.push(pairs.map(([, y]) => y));
  if (pairs.every(([x]) => typeof x === 'string')) forms.push(Object.fromEntries(pairs.toReversed()));
  return pick(forms);
}

function drawOperands() {
  const element = drawType(below(3));
  const sequence = (): Value => (below(8) > 0 ? some(element) : pick([string, drawType(1)])());
  const anyFunction = (): Value => t.mapping(some(() => [element(), integer()] as const));
  const drawn = {
    S: t.set(some(element)),
    T: t.set(some(element)),
    N: t.set(some(integer)),
    x: element(),
    f: anyFunction(),
    g: anyFunction(),
    s: sequence(),
    r: sequence(),
    m: integer(),
    n: integer(),
  };
  return Object.fromEntries(
    Object.entries(drawn).map(([name, value]) => [name, disguise(value)]),
  ) as Operands;
}

type Operands = Record<'S' | 'T', t.TlaSet> &
  Record<'f' | 'g', t.TlaMapping> &
  Record<'s' | 'r', t.TlaMapping<number>> & { N: t.TlaSet<number>; x: Value; m: number; n: number };
type Case<Result = Value> = (operands: Operands) => Result;

const sets: Record<string, Case<t.TlaSet>> = {
  S: ({ S }) => S,
  Nat: () => t.Nat,
  Int: () => t.Int,
  STRING: () => t.STRING,
  BOOLEAN: () => t.BOOLEAN,
  'm..n': ({ m, n }) => t.interval(m, n),
  'm..(n + 63)': ({ m, n }) => t.interval(m, n + 63),
  'm..2000000000': ({ m }) => t.interval(m, 2e9),
  'Seq(S)': ({ S }) => t.Seq(S),
  'SUBSET S': ({ S }) => t.SUBSET(S),
  'SUBSET Nat': () => t.SUBSET(t.Nat),
  'kSubset(m, S \\cup T)': ({ m, S, T }) => t.kSubset(m, t.union(S, T)),
  'Permutations(S)': ({ S }) => t.Permutations(S),
  '[S -> N]': ({ S, N }) => t.functions(S, N),
  '[S -> Nat]': ({ S }) => t.functions(S, t.Nat),
  '[1..(m % 3) -> S]': ({ m, S }) => t.sequences(t.interval(1, t.mod(m, 3)), S),
  '[a : S, b : N]': ({ S, N }) => t.records({ a: S, b: N }),
  '[a : Nat, q : SUBSET T]': ({ T }) => t.records({ a: t.Nat, q: t.SUBSET(T) }),
  'S \\X N \\X T': ({ S, N, T }) => t.tuples(S, N, T),
  'S \\ {x}': ({ S, x }) => t.excluding(S, x),
  'Nat \\ {m}': ({ m }) => t.excluding(t.Nat, m),
  'Int \\ Nat': () => t.difference(t.Int, t.Nat),
  '(SUBSET S) \\ (SUBSET T)': ({ S, T }) => t.difference(t.SUBSET(S), t.SUBSET(T)),
  'Nat \\cup N': ({ N }) => t.union(t.Nat, N),
  '[BOOLEAN -> SUBSET S] \\cup {mb}': ({ S }) =>
    t.including<Value>(t.functions(t.BOOLEAN, t.SUBSET(S)), None),
  'Nat \\cap N': ({ N }) => t.intersection(t.Nat, N),
  'Int \\cap Nat': () => t.intersection(t.Int, t.Nat),
  '(SUBSET Nat) \\cap (SUBSET N)': ({ N }) => t.intersection(t.SUBSET(t.Nat), t.SUBSET(N)),
  '{i \\in Nat : i < m}': ({ m }) => t.filter(t.Nat, (i) => i < m),
  '{p \\in SUBSET S : x \\in p}': ({ S, x }) => t.filter(t.SUBSET(S), (p) => p.has(x)),
  'UNION {Nat, N}': ({ N }) => t.UNION([t.Nat, N]),
  'UNION {[1..i -> S] : i \\in 0..2}': ({ S }) =>
    t.UNION(t.map(t.interval(0, 2), (i) => t.sequences(t.interval(1, i), S))),
};

const observers: Record<string, (source: t.TlaSet, operands: Operands) => Value> = {
  'SetToSeq(#)': SetToSeq,
  'Cardinality(#)': (source) => source.size,
  'IsFiniteSet(#)': t.IsFiniteSet,
  'x \\in (#)': (source, { x }) => source.has(x),
  '{x} \\subseteq (#)': (source, { x }) => t.isSubset(t.set([x]), source),
};

const arrays: Record<string, Case> = {
  'Tail(s)': ({ s }) => t.Tail(s),
  'Append(s, x)': ({ s, x }) => t.Append(s, x),
  's \\o r': ({ s, r }) => t.concat(s, r),
  'SubSeq(s, m, n)': ({ s, m, n }) => t.SubSeq(s, m, n),
  'SelectSeq(s, LAMBDA e : e # x)': ({ s, x }) => t.SelectSeq(s, (e) => !t.equal(e, x)),
  'SortSeq(s, LAMBDA d, e : d # x)': ({ s, x }) => t.SortSeq(s, (d) => !t.equal(d, x)),
  '[i \\in 1..m |-> i * n]': ({ m, n }) => t.sequenceOn(t.interval(1, m), (i) => i * n),
  'FoldSet(LAMBDA e, all : Append(all, e), <<>>, S)': ({ S }) =>
    FoldSet<Value, readonly Value[]>((e, all) => t.Append(all, e), [], S),
};

const sum = (domain: t.TlaSet<number>): t.TlaFunction<number, number> =>
  t.recursive(domain, (i, h) => (i <= 0 ? 0 : i + t.at(h, i - 1)));

const others: Record<string, Case> = {
  'm \\div n': ({ m, n }) => t.div(m, n),
  'm % n': ({ m, n }) => t.mod(m, n),
  'm ^ n': ({ m, n }) => t.power(m, n),
  'Assert(m < n, x)': ({ m, n, x }) => t.Assert(m < n, x),
  'Len(s)': ({ s }) => t.Len(s),
  'Head(s)': ({ s }) => t.Head(s),
  's[m]': ({ s, m }) => t.at(s, m),
  'f[x]': ({ f, x }) => t.at(f, x),
  '[f EXCEPT ![x] = m]': ({ f, x, m }) => t.except(f, x, m),
  'DOMAIN s': ({ s }) => t.DOMAIN(s),
  'f @@ g': ({ f, g }) => t.merge(f, g),
  'IsABag(f)': ({ f }) => t.IsABag(f),
  '[i \\in N |-> 6 \\div i][m]': ({ N, m }) =>
    t.at(
      t.functionOn(N, (i) => t.div(6, i)),
      m,
    ),
  '[i \\in Nat |-> i + n][m]': ({ m, n }) =>
    t.at(
      t.functionOn(t.Nat, (i) => i + n),
      m,
    ),
  'LET h[i \\in N] == IF i <= 0 THEN 0 ELSE i + h[i - 1] IN h': ({ N }) => sum(N),
  'LET h[i \\in Nat] == IF i <= 0 THEN 0 ELSE i + h[i - 1] IN [h EXCEPT ![n] = 7][m]': ({ m, n }) =>
    t.at(t.except(sum(t.Nat), n, 7), m),
  'm..2000000000 \\subseteq Nat': ({ m }) => t.isSubset(t.interval(m, 2e9), t.Nat),
  'm..2000000000 \\subseteq n..2000000000': ({ m, n }) => t.isSubset(t.interval(m, 2e9), t.interval(n, 2e9)),
  'CHOOSE e \\in S \\cup T : e # x': ({ S, T, x }) => CHOOSE(t.union(S, T), (e) => !t.equal(e, x)),
  'CHOOSE p \\in SUBSET (S \\cup T) : Cardinality(p) > m': ({ S, T, m }) =>
    CHOOSE(t.SUBSET(t.union(S, T)), (p) => p.size > m),
  'CHOOSE h \\in [S -> T] : \\E e \\in S : h[e] # x': ({ S, T, x }) =>
    CHOOSE(t.functions(S, T), (h) => t.exists(S, (e) => !t.equal(t.at(h, e), x))),
  'FoldFunctionOnSet(LAMBDA e, all : 2 * all + e, 0, f, DOMAIN f \\ S)': ({ f, S }) =>
    FoldFunctionOnSet<Value, number>(
      (e, all) => 2 * all + Number(e),
      0,
      f,
      t.difference(t.DOMAIN<Value>(f), S),
    ),
  'ToString(<<S, f, x>>)': ({ S, f, x }) => ToString([S, f, x]),
  'ToString(m..(n + 80))': ({ m, n }) => ToString(t.interval(m, n + 80)),
};

const observed = Object.entries(sets).flatMap(([text, build]) =>
  Object.entries(observers).map(([observer, observe]) => ({
    text: observer.replace('#', text),
    run: (operands: Operands) => observe(build(operands), operands),
    build,
  })),
);
const cases = [
  ...observed,
  ...Object.entries({ ...arrays, ...others }).map(([text, run]) => ({ text, run, build: undefined })),
];

const formals = Object.keys(drawOperands()).join(', ');
const source = [
  '---- MODULE Operators ----',
  'EXTENDS Integers, Sequences, FiniteSets, TLC, Bags, FiniteSetsExt, SequencesExt, Functions',
  'CONSTANT mb',
  ...cases.map(({ text }, index) => `Case${index}(${formals}) == ${text}`),
  '====',
].join('\n');
const modules = await loadModules('Operators', async (name) => (name === 'Operators' ? source : undefined));
const compiled = evaluator(modules, 'Operators', { mb: None }, { texts: names });

function outcome(evaluate: () => Value): { key: string; value?: Value; message?: string } {
  try {
    const value = evaluate();
    return { key: t.key(value), value };
  } catch (error) {
    if (!(error instanceof t.EvaluationError || error instanceof t.InputError)) throw error;
    return { key: 'an error', message: error.message };
  }
}

/** A value that is likely to be in the set, or nearly so. */
function candidate(build: Case<t.TlaSet>, operands: Operands): Value {
  const { S, T, N, f, s, m, x } = operands;
  const { value } = outcome(() => [...build(pick([operands, { ...operands, S: T, T: S }]))]);
  const elements = t.isTuple(value) && value.length > 0 && below(4) > 0 ? value : undefined;
  return disguise(pick(elements ?? [m, m, x, s, f, N, None, { a: m, q: S }]));
}

test.each(cases.map((entry, index) => ({ ...entry, index })))('$text', ({ text, run, build, index }) => {
  random = randomNumbers(index + 1);
  const rounds = build !== undefined && text.includes('x') ? 40 : build === undefined ? 150 : 20;
  let compared = 0;
  for (let round = 0; round < rounds; round++) {
    const operands = drawOperands();
    if (build !== undefined && /^\{?x/.test(text)) operands.x = candidate(build, operands);
    const expected = outcome(() => compiled.evaluate(`Case${index}`, undefined, Object.values(operands)));
    // The library takes values of different kinds to be unequal, except in a test against a lazy set.
    if (
      /cannot compare (?!.* the elements of (?!-?\d))|EXCEPT on|(?:SUBSET|kSubset) expects a set/.test(
        expected.message ?? '',
      )
    )
      continue;
    const actual = outcome(() => run(operands));
    // An element that is no member takes precedence over an incomparable one, and a set of sets is enumerated.
    if (
      /SUBSET|UNION \{\[/.test(text) &&
      actual.value === false &&
      expected.message?.startsWith('cannot compare')
    )
      continue;
    expect(actual.key, `${t.key(operands)}: ${expected.message ?? actual.message}`).toBe(expected.key);
    expect(text in arrays && typeof actual.value === 'object' && !t.isTuple(actual.value)).toBe(false);
    compared++;
  }
  expect(compared).toBeGreaterThan(0);
});
