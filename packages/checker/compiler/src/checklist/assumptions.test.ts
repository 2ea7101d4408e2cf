import { parseConfig } from '@synod/tla';
import { describe, expect, it } from 'vitest';
import { assumptionsIn } from '../resolve/link.js';
import { loadModules, type Modules } from '../resolve/load-modules.js';
import { assumptionEvaluator } from './assumptions.js';

const budget = 1e7;
const tooCostly = expect.any(RangeError);

function modulesWith(
  assumptions: readonly string[],
  root = 'I == INSTANCE Abs WITH K <- N',
): Promise<Modules> {
  const bodies: Readonly<Record<string, string>> = {
    Root: `CONSTANT N\n${root}`,
    Mid: 'CONSTANT J\nA == INSTANCE Abs WITH K <- J',
    Abs: ['CONSTANT K', ...assumptions.map((formula) => `ASSUME ${formula}`)].join('\n'),
  };
  return loadModules('Root', async (name) => {
    if (bodies[name] === undefined) return undefined;
    const text = `---- MODULE ${name} ----\nEXTENDS Integers, FiniteSets, Sequences, TLC\n${bodies[name]}\n====`;
    return { text, file: `${name}.tla` };
  });
}

function truths(modules: Modules, n: number) {
  const { linked, evaluate } = assumptionEvaluator(modules, 'Root', parseConfig(`CONSTANT N = ${n}`), budget);
  return linked.scope.context.instances.flatMap(assumptionsIn).map(evaluate);
}

describe('the budget of an ASSUME', () => {
  it.each([
    [String.raw`\A a, b \in 1..K : a * b > 0`, 10_000],
    [String.raw`\A a, b, c \in 1..K : TRUE`, 10_000],
    [String.raw`\A a \in 1..K : (CHOOSE b \in 1..K : b >= a) = a`, 10_000],
    [String.raw`{a + b : a, b \in 1..K} # {}`, 10_000],
    [String.raw`\A a \in 1..K : {b \in 1..K : b = a} # {}`, 10_000],
    [String.raw`\A a \in 1..K : [b \in 1..K |-> a][1] = a`, 10_000],
    [String.raw`LET S == {a : a \in 1..K} IN UNION {S : b \in S} = S`, 10_000],
    [String.raw`LET S == {a : a \in 1..K} IN \A a \in S : S \subseteq (0 - a)..K`, 10_000],
    [String.raw`LET f == [a \in 1..K |-> 0] IN \A a \in 1..K : [f EXCEPT ![a] = 1][a] = 1`, 10_000],
    [String.raw`\E s \in SUBSET (1..K) : s = {}`, 16],
    [String.raw`\E f \in [1..K -> 1..K] : f[1] = 1`, 7],
    ['Cardinality(Permutations(1..K)) > 0', 8],
    [String.raw`Len(SortSeq([a \in 1..K |-> a], LAMBDA a, b : a > b)) = K`, 10_000],
    ['LET RECURSIVE F(_) F(n) == n = 0 \\/ (F(n - 1) /\\ F(n - 1)) IN F(K)', 60],
    [String.raw`\A a \in 1..K : LET f[n \in 0..500] == IF n = 0 THEN a ELSE f[n - 1] IN f[500] = a`, 10_000],
  ])('covers %s for a small K, but not for %i', async (formula, large) => {
    const modules = await modulesWith([formula]);
    expect(truths(modules, 3)).toEqual([true]);
    expect(truths(modules, large)).toEqual([tooCostly]);
  });

  const costly = String.raw`\A a, b \in 1..100000 : a + b > 0`;

  it('is not shared with other assumptions or conjuncts', async () => {
    const modules = await modulesWith([costly, 'K >= 5', `(${costly}) /\\ K >= 5`]);
    expect(truths(modules, 2)).toEqual([tooCostly, false, false]);
    expect(truths(modules, 5)).toEqual([tooCostly, true, tooCostly]);
  });
});

describe('the value of an ASSUME', () => {
  it('is computed once for equal cfg files', async () => {
    // Each evaluation would make a new error.
    const modules = await modulesWith([String.raw`1 \div K = 0`]);
    const [error] = truths(modules, 0);
    expect(error).toBeInstanceOf(Error);
    expect(truths(modules, 0)[0]).toBe(error);
  });

  it('is not shared by instances', async () => {
    const modules = await modulesWith(
      ['K > 0'],
      'I == INSTANCE Mid WITH J <- N\nL == INSTANCE Mid WITH J <- 0',
    );
    expect(truths(modules, 1)).toEqual([true, false]);
  });
});
