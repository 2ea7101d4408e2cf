import { loadModules } from '@synod/compiler';
import { parseConfig } from '@synod/tla';
import { expect, it } from 'vitest';
import { stepGraphOf } from '../engine/state-graph.js';
import { compiledEngine, openedModule } from './module.js';
import { labelsOfNext } from './parameter-ranges.js';

const definitions = String.raw`
EXTENDS Naturals, Sequences, TLC
VARIABLE x
Init == x = 0
Tick == x < 2 /\ x' = x + 1
Never == x = 9 /\ x' = 0
A(i) == x = 9 /\ x' = 0
B(i, j) == x = 9 /\ x' = 0
Group(i) == A(i + 1) \/ \E j \in 1..i : B(i, j)
Both(i) == (x = 8 \/ x = 9) /\ \E n \in Nat : x' = n + i
Large == Nat
Small == {7}
I == INSTANCE Inner WITH y <- x, S <- {4, 5}
`;
const inner = String.raw`
CONSTANT S
VARIABLE y
Set(v) == y = 9 /\ y' = v
Next == \E v \in S : Set(v)
`;

async function open(next: string, more = '') {
  const texts = new Map([
    ['M', `${definitions}${more}\nNext == Tick \\/ (${next})\n`],
    ['Inner', inner],
  ]);
  const modules = await loadModules('M', (name) =>
    Promise.resolve(texts.has(name) ? `---- MODULE ${name} ----${texts.get(name)}====` : undefined),
  );
  const spec = openedModule(
    'M',
    modules,
    parseConfig('INIT Init NEXT Next CONSTANT Large <- Small', 'M.cfg'),
  );
  return { spec, graph: stepGraphOf(compiledEngine(spec, 'M.tla', false).engine).graph };
}

it.each([
  ['Never', 'Never'],
  ['A("x")', 'A("x")'],
  ['\\E i \\in 1..2 : Group(i)', 'A(2); A(3); B(1, 1); B(2, 1); B(2, 2)'],
  ['\\E i, j \\in 1..2 : i # j /\\ B(i, j)', 'B(1, 1); B(1, 2); B(2, 1); B(2, 2)'],
  ['\\E <<i, j>> \\in {<<1, 2>>, <<3, 4>>} : B(j, i)', 'B(2, 1); B(4, 3)'],
  ['\\E i \\in 1..2 : IF i = 1 THEN A(i) ELSE FALSE', 'A(1); A(2)'],
  ['CASE x = 9 -> A(1) [] OTHER -> A(2)', 'A(1); A(2)'],
  ['\\E i \\in 1..2 : LET f(k) == k * i  d == f(10) IN \\E j \\in {d} : B(j, f(2))', 'B(10, 2); B(20, 4)'],
  ['\\E i, j \\in 1..2 : A(LET unused == j IN i)', 'A(1); A(2)'],
  ['\\E i \\in 1..2 : Both(i)', 'Both(1); Both(2)'],
  ['I!Next', 'I!Set(4); I!Set(5)'],
  ['\\E i \\in Large : A(i)', 'A(7)'],
  ['\\E i \\in 1..x : B(i, x)', 'B(1, 1); B(1, 2); B(2, 2)'],
  ['x > 0 /\\ A(<<5, 6>>[x])', 'A(5); A(6)'],
  ["A(x')", 'A(0)'],
])('lists the steps of %s, which are never enabled', async (next, expected) => {
  const { spec, graph } = await open(next);
  const { labels, unenumerated } = labelsOfNext(spec, graph);
  expect(unenumerated).toEqual([]);
  expect(labels.map(({ key }) => key).toSorted()).toEqual([...expected.split('; '), 'Tick']);
});

it.each([
  ['\\E i \\in Nat : A(i)', /infinite/],
  ['\\E i \\in (IF x = 0 THEN {1} ELSE {n + 1 : n \\in Nat}) : A(i)', /Nat/],
  ['\\E i \\in SUBSET (1..30) : A(i)', /more than 10000 elements/],
  ['\\E i, j \\in 1..200 : A(<<i, j>>)', /more than 10000 combinations/],
  ['A(RandomElement(1..5))', /random/],
  ['A(Head(<<>>))', /Head/],
])('reports that it cannot enumerate %s', async (next, reason) => {
  const { spec, graph } = await open(`x = 9 /\\ ${next}`);
  expect(labelsOfNext(spec, graph).unenumerated).toEqual([
    { action: 'A', reason: expect.stringMatching(reason) },
  ]);
});

it('has only the labels of the graph without a cfg file', async () => {
  const { spec, graph } = await open('A(1)');
  expect(labelsOfNext({ ...spec, config: undefined }, graph)).toEqual({
    labels: graph.labels,
    unenumerated: [{ action: 'A', reason: 'the module has no cfg file' }],
  });
});

it('follows the calls of a next-state relation that is too large to inline', async () => {
  const levels = Array.from({ length: 13 }, (_, i) => `L${i + 1} == L${i} \\/ L${i}`);
  const more = ["L0 == x' = 0", ...levels, 'Deep == x = 9 /\\ L13'].join('\n');
  const { spec, graph } = await open('Deep \\/ \\E i \\in 1..2 : A(i) \\/ A(i + 2)', more);
  const keys = labelsOfNext(spec, graph).labels.map(({ key }) => key);
  expect(keys.toSorted()).toEqual(['A(1)', 'A(2)', 'A(3)', 'A(4)', 'L0', 'Tick']);
});
