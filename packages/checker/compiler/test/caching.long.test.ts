import { parseConfig } from '@synod/tla';
import { expect, it } from 'vitest';
import { compileModel, exploreEngine, loadModules } from '../src/index.js';

const inner = `---- MODULE Inner ----
EXTENDS Integers, FiniteSets
VARIABLE a
CanGrow == ENABLED (a' = 5 /\\ Cardinality({i \\in 0..9 : a < i /\\ i < a'}) > 0)
====`;

/** Explores a module with the plain evaluator and with all caches, and returns the result that they agree on. */
async function exploreBothWays(
  units: string,
  checks = '',
): Promise<{ readonly type: string; readonly distinct: number }> {
  const text = `---- MODULE T ----\nEXTENDS Integers, FiniteSets, Sequences, TLC\n${units}\n====`;
  const modules = await loadModules('T', (name) => Promise.resolve({ T: text, Inner: inner }[name]));
  const config = parseConfig(`INIT Init NEXT Next CHECK_DEADLOCK FALSE ${checks}`, 'T.cfg');
  const explore = async (memo: boolean) => {
    const { ending, distinct, generated, depth } = await exploreEngine(
      compileModel({ modules, root: 'T', config, memo }).engine,
    );
    return { ending, distinct, generated, depth };
  };
  const plain = await explore(false);
  expect(await explore(true)).toEqual(plain);
  return { type: plain.ending.type, distinct: plain.distinct };
}

// Each expression depends on an input other than the set that it iterates over. A cache key that omitted that input
// would give a stale result.
it.each([
  ['a variable', 'Cardinality({i \\in 0..9 : i < x})'],
  ['a primed variable', "Cardinality({i \\in 0..9 : i < x'})"],
  ['a bound name', 'Cardinality({i \\in 0..9 : i < n})'],
  ['a LET definition', "LET d == x' + n IN Cardinality({i \\in 0..9 : i < d})"],
  ['a LET operator', 'LET Low(i) == i < x + n IN Cardinality({i \\in 0..9 : Low(i)})'],
  ['an argument that is passed by name', "Below(0..9, x' + n)"],
  ['an operator argument', 'Count(LAMBDA i : i < x + n)'],
  ['a primed parameter', 'Between(x)'],
  ['the variable of an instance within ENABLED', 'I!CanGrow'],
  ['a second set', 'Cardinality({<<i, j>> : i \\in {1}, j \\in 1..x})'],
  ['@', '[<<x>> EXCEPT ![1] = Cardinality({i \\in 0..9 : i < @})][1]'],
  [
    'a lazy set of an earlier next state',
    "LET S == {i \\in 0..99 : i < x' % 2} IN Cardinality(S) + (IF n \\in S THEN 2 ELSE 0)",
  ],
  [
    'a lazy set of an earlier state',
    'LET S == {s \\in SUBSET (1..4) : Cardinality(s) < x} IN Cardinality(S)',
  ],
  ['a function that fails for some arguments', "[i \\in 0..2 |-> x' \\div i][1]"],
  ['the range of a set of functions', 'IF <<n, 3>> \\in [1..2 -> 0..x] THEN 1 ELSE 0'],
])('caches a result that depends on %s', async (_, expression) => {
  const result = await exploreBothWays(`VARIABLES x, y
Below(S, limit) == Cardinality({i \\in S : i < limit})
Count(Test(_)) == Cardinality({i \\in 0..9 : Test(i)})
Between(v) == Cardinality({i \\in 0..9 : v < i /\\ i < v'})
I == INSTANCE Inner WITH a <- x + 1
Init == x = 0 /\\ y = <<>>
Next == \\E k \\in 0..(x % 2) + 7, n \\in 0..(x % 2) + 2 : x' = k /\\ y' = <<x, n, ${expression}>>`);
  expect(result.type).toBe('complete');
  expect(result.distinct).toBeGreaterThan(200);
});

// With 10,000 values of f, the invariant's memo table outgrows its limit, so it is split into one check per argument of f.
it.each([
  ['f \\in [1..4 -> 0..9]', 'complete'],
  ['f \\in [1..4 -> 0..9] /\\ f \\in [1..4 -> Nat]', 'complete'],
  ['\\A p \\in 1..4 : f[p] + late < 10', 'invariant'],
  ['\\A p, q \\in 1..4 : late = 1 => f[p] # f[q] \\/ p = q \\/ f[p] < 9', 'invariant'],
  ['\\A p \\in 1..4 : 9 \\div (1 - late) >= f[p]', 'error'],
  ['g \\in [1..4 -> 0..9]', 'invariant'],
  ['h \\in [1..4 -> 0..9]', 'invariant'],
])('finds the same result after splitting the invariant %s', async (invariant, type) => {
  const result = await exploreBothWays(
    `VARIABLES f, g, h, late
Init == f = [p \\in 1..4 |-> 0] /\\ g = f /\\ h = f /\\ late = 0
Next ==
  \\/ \\E p \\in 1..4 : f[p] < 9 /\\ f' = [f EXCEPT ![p] = @ + 1] /\\ g' = [g EXCEPT ![p] = f'[p]] /\\ h' = f' /\\ late = 0 /\\ late' = 0
  \\/ f = <<8, 8, 9, 9>> /\\ f' = f /\\ g' = [g EXCEPT ![4] = 10] /\\ h' = Append(f, 0) /\\ late' = 1
Inv == ${invariant}`,
    'INVARIANT Inv',
  );
  expect(result.type).toBe(type);
  expect(result.distinct).toBeGreaterThan(9000);
});

it('distinguishes more guards than fit in a word', async () => {
  const labels = Array.from(
    { length: 70 },
    (_, index) => `(pc = ${index} /\\ pc' = ${(index + 1) % 70} /\\ x' = (x + ${index}) % 11)`,
  );
  const result = await exploreBothWays(
    `VARIABLES pc, x\nInit == pc = 0 /\\ x = 0\nNext == ${labels.join(' \\/ ')}`,
  );
  expect(result).toEqual({ type: 'complete', distinct: 770 });
});

it.each(['RandomElement(400..1000)', 'CHOOSE n \\in RandomSubset(1, 400..1000) : TRUE'])(
  'uses one value of the constant %s throughout a search',
  async (constant) => {
    const text = `---- MODULE T ----
EXTENDS Integers, TLC, Randomization
VARIABLE x
K == ${constant}
ASSUME PrintT(K)
Init == x = 1
Next == x < K /\\ x' = x + 1
====`;
    const modules = await loadModules('T', (name) => Promise.resolve(name === 'T' ? text : undefined));
    const config = parseConfig('INIT Init NEXT Next CHECK_DEADLOCK FALSE', 'T.cfg');
    const { engine, threads } = compileModel({ modules, root: 'T', config });
    const printed: string[] = [];
    const { distinct } = await exploreEngine(engine, { onPrint: (line) => printed.push(line) });
    expect(printed).toEqual([String(distinct)]);
    expect(threads(2).count).toBe(1);
  },
);
