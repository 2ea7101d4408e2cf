import { key } from '@synod/tla';
import { describe, expect, it } from 'vitest';
import { exploreEngine } from '../src/index.js';
import { withTimeLimit } from '../src/search/deadline.js';
import { internTable } from '../src/values/intern-table.js';
import { compiledUnits, countsOf } from './support.js';

/** The initial states in order, and the size of the engine's intern table at the last of them. */
async function initialStates(init: string): Promise<{ states: readonly string[]; values: number }> {
  const { engine } = await compiledUnits(`Init == ${init}`);
  const result = { states: [] as string[], values: 0 };
  engine.init(() => {
    result.states.push(key(engine.decode(engine.successor, 0)));
    result.values = internTable.values.length;
  });
  return result;
}

describe('an Init that filters many candidates', () => {
  it('keeps few of 4.8 million candidates in memory', async () => {
    const init = String.raw`x \in [1..7 -> 0..8] /\ y = 0 /\ \A i \in 1..6 : x[i] = x[i + 1]`;
    const { states, values } = await initialStates(init);
    expect(states).toHaveLength(9);
    expect(values).toBeLessThan(200_000);
  });

  it("has TLC's counts in the memoizing engine", async () => {
    const { engine } = await compiledUnits(String.raw`
Init == x \in [1..6 -> 0..8] /\ y = 0 /\ \A i \in 1..5 : x[i] = x[i + 1]
Next == x' = [i \in 1..6 |-> (x[i] + 1) % 9] /\ y' = y`);
    expect(await countsOf(engine.forSearch?.() ?? engine)).toBe('complete 9 18 1');
  });

  // `{e : e \in S}` enumerates and sorts S, so it is the reference for the order.
  it.each([
    [String.raw`[{"b", "a"} -> [P -> 1..20]]`, 'x["a"][1] + x["b"][2] = 3'],
    ['SUBSET (1..18)', String.raw`Cardinality(x \ {7}) \in {0, 2, 16}`],
    ['[b : SUBSET (1..17), a : {m1, m2}]', String.raw`Cardinality(x.b) \in {1, 16}`],
    [String.raw`{t \in (1..500) \X (1..400) : t[1] % 2 = 0} \ {<<2, 2>>}`, 'x[1] = x[2]'],
    [String.raw`BOOLEAN \X (1..70000)`, 'x[2] % 9999 = 0'],
  ])('takes the elements of %s in order', async (set, test) => {
    const streamed = await initialStates(String.raw`x \in ${set} /\ y = 0 /\ ${test}`);
    const sorted = await initialStates(String.raw`x \in {e : e \in ${set}} /\ y = 0 /\ ${test}`);
    expect(streamed.states.length).toBeGreaterThan(10);
    expect(streamed.states).toEqual(sorted.states);
  });

  it('reports each state once when it resumes inside nested loops and disjuncts', async () => {
    const { states } = await initialStates(String.raw`\E k \in 1..2 :
      \/ x = k /\ y \in 0..1
      \/ x = -k /\ y = 0
      \/ \E i \in 1..300 : \E j \in 1..300 : <<i, j, k>>[1] + j = 600 /\ x = k /\ y = <<i, j>>`);
    const expected = [1, 2].flatMap((k) => [
      [k, 0],
      [k, 1],
      [-k, 0],
      [k, [300, 300]],
    ]);
    expect(states).toEqual(expected.map((state) => key(state)));
  });

  it('loses and repeats no state where it changes tables', async () => {
    const { engine } = await compiledUnits(String.raw`Init == x \in [1..3 -> 1..52] /\ y \in {<<x>>}`);
    expect(await countsOf(engine)).toBe(`complete ${52 ** 3} ${2 * 52 ** 3} 1`);
  });

  it('streams a union that is too large to sort', async () => {
    const { states } = await initialStates(
      String.raw`x \in (1..2100000) \cup (3000001..5100000) /\ y = 0 /\ x % 1000000 = 0`,
    );
    expect(states).toEqual([1, 2, 4, 5].map((n) => key([n * 1_000_000, 0])));
  });

  it('reports an error in a late candidate', async () => {
    const { engine } = await compiledUnits(
      String.raw`Init == x \in [1..6 -> 0..8] /\ y = 0 /\ x[1] = 5 /\ x[7] = 0`,
    );
    const { ending } = await exploreEngine(engine);
    expect('error' in ending && ending.error.message).toContain('<<5, 0, 0, 0, 0, 0>>');
  });

  it('can be interrupted', async () => {
    const { engine } = await compiledUnits(String.raw`Init == x \in SUBSET (1..80) /\ y = 0 /\ 0 \in x`);
    const run = withTimeLimit({ deadline: performance.now() + 300 });
    expect(run(() => engine.init(() => undefined))).toBeUndefined();
  });
});
