import { EvaluationError } from '@synod/tla';
import { describe, expect, it } from 'vitest';
import { valuesOf } from '../support.js';

const modules = 'Integers, Graphs, BagsExt, Bitwise, Combinatorics, DyadicRationals, Randomization';

/** Evaluates formulas, and returns those that are not TRUE. */
async function notTrue(lines: string, extend: string = modules): Promise<readonly unknown[]> {
  const formulas = lines.trim().split(/\n\s*/);
  const values = await valuesOf(formulas, extend);
  return formulas.flatMap((formula, index) => (values[index] === 'TRUE' ? [] : [[formula, values[index]]]));
}

// The expected results are those of TLC's development version of April 2026.
describe('standard and community operators', () => {
  it('handle arguments at and beyond their bounds', async () => {
    const formulas = String.raw`
      choose(2, 3) = 0 /\ choose(0, 0) = 1 /\ choose(1, 2147483647) = 0
      choose(30, 15) = 155117520 /\ choose(33, 16) = 1166803110
      kSubset(0, {}) = {{}} /\ kSubset(-1, {1}) = {} /\ kSubset(2, {1}) = {}
      \A k \in 0..6 : kSubset(k, 1..5) = {S \in SUBSET (1..5) : Cardinality(S) = k}
      \A m, n \in 0..3 : Injection(1..m, 1..n) = {f \in [1..m -> 1..n] : IsInjective(f)}
      <<2, 1>> \in Injection(1..2, 1..3) /\ <<1, 1>> \notin Injection(1..2, 1..3)
      Not(-7) = 0
      SeqMod(-2147483647 - 1, 3) = 1
      BagRemove(1 :> 0, 2) = (1 :> 0)
      IsFiniteSet(SUBSET (1..2000)) /\ IsFiniteSet([1..400 -> 1..400]) /\ ~IsFiniteSet(SUBSET Nat)
      {} \X Nat = {}`;
    expect(await notTrue(formulas)).toEqual([]);
  });

  it('reject arguments outside their domain', async () => {
    const calls = ['choose(0, -1)', 'choose(34, 17)', 'SelectInSubSeq(<<>>, -1, 2, LAMBDA e : TRUE)'];
    expect(await valuesOf(calls, modules)).toEqual(calls.map(() => expect.any(EvaluationError)));
  });

  it('do not enumerate more than their result needs', async () => {
    const formulas = String.raw`
      Cardinality({S : S \in kSubset(58, 1..60)}) = 1770
      Cardinality(kSubset(13, 1..32)) = 347373600
      1..30 \in kSubset(30, 1..60) /\ {1, 2} \notin kSubset(7, 1..60) /\ {0} \notin kSubset(1, 1..60)
      Cardinality(Bijection(1..7, 1..7)) = 5040
      Len(AntiFunction([i \in 1..5000 |-> i])) = 5000
      Len(LongestCommonPrefix({[i \in 1..5000 |-> i], [i \in 1..5001 |-> i]})) = 5000
      Half([num |-> 3, den |-> 2 ^ 29]).den = 2 ^ 30
      RandomElement(1..2000000000) > 0 /\ Cardinality(RandomSubset(3, 1..2000000000)) = 3
      1..2000000000 \subseteq 0..2000000000 /\ ~(0..2000000000 \subseteq 1..2000000000)
      1..5000000 = 1..5000000 /\ 1..5000000 # 2..5000001
      SUBSET (1..25) \subseteq SUBSET (1..26) /\ ~(SUBSET (1..26) \subseteq SUBSET (1..25))
      IsStronglyConnected([node |-> 1..200, edge |-> {<<i, (i % 200) + 1>> : i \in 1..200}])`;
    expect(await notTrue(formulas)).toEqual([]);
    const path = String.raw`IsStronglyConnected([node |-> 1..200, edge |-> {{i, i + 1} : i \in 1..199}])`;
    expect(await notTrue(path, 'Integers, UndirectedGraphs')).toEqual([]);
  });
});

describe('functions with different domains', () => {
  it('are unequal, and can be elements of the same set, whatever their values are', async () => {
    const formulas = String.raw`
      [k \in {1, 4} |-> TRUE] # <<7, 8>>
      [a |-> 1, b |-> 0] # [a |-> "x", c |-> 0]
      <<[a |-> 1, b |-> 0]>> # <<[a |-> "x", c |-> 0]>>
      <<7, 8>> \notin {[k \in {1, 4} |-> TRUE], [k \in {1, 5} |-> "x"]}
      LET a == [p |-> 1, q |-> 0] b == [p |-> "x", r |-> 0] c == [p |-> 0, s |-> 0] IN {{a, b, c}, {b, c, a}, {c, a, b}} = {{c, b, a}}`;
    expect(await notTrue(formulas)).toEqual([]);
  });

  it('still need comparable domains', async () => {
    const [result] = await valuesOf(['(0 :> 1) = (TRUE :> 1)']);
    expect(result).toBeInstanceOf(EvaluationError);
  });
});
