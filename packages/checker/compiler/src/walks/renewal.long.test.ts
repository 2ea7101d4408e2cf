import { describe, expect, it } from 'vitest';
import { compiledUnits } from '../../test/support.js';
import type { Engine } from '../engine.js';
import { heapOf } from '../engine-internals.js';
import { simulateEngine } from '../search/simulate.js';

/** Every step leaves kilobytes of garbage. */
const wasteful = (bound: string): string => String.raw`Bound == ${bound}
Init == x \in 1..3 /\ y = <<>>
Next == \E d \in Bound : x' = (7 * x + d) % 1000003 /\ y' = <<x, Len(Append([i \in 1..1000 |-> x' + i], 0))>>`;

const engineOf = async (bound: string): Promise<Engine> =>
  (await compiledUnits(wasteful(bound), 'INIT Init NEXT Next')).engine;

async function observe(engine: Engine): Promise<{ readonly seen: unknown; readonly isRenewed: boolean }> {
  const seen: unknown[] = [];
  let isRenewed = false;
  const result = await simulateEngine(engine, {
    walks: 25,
    onPrint: (text) => seen.push(text),
    onWalks(graph) {
      isRenewed = heapOf(graph.engine) !== heapOf(engine);
      for (let state = 0; state < graph.size; state++) seen.push(graph.engine.decode(graph.words(state), 0));
      return true;
    },
  });
  return { seen: [result, seen], isRenewed };
}

describe('a simulation that outgrows its engine', () => {
  it.each(['{1, 2}', '{RandomElement(1..99), 100}', 'Print("once", {1, 2})'])(
    'takes the same walks with the constant %s',
    async (bound) => {
      // A copy may have other checks, so it is never replaced.
      const kept = await observe({ ...(await engineOf(bound)) });
      expect(kept.isRenewed).toBe(false);
      expect(await observe(await engineOf(bound))).toEqual({ seen: kept.seen, isRenewed: true });
    },
  );

  it('does not repeat the side effect of a constant that cannot be copied', async () => {
    const units = String.raw`${wasteful('{1, 2}')}
Numbers == IF PrintT("once") THEN Nat ELSE {}
Inv == x \in Numbers`;
    const { engine } = await compiledUnits(units, 'INIT Init NEXT Next INVARIANT Inv');
    const printed: string[] = [];
    await simulateEngine(engine, { walks: 25, onPrint: (text) => printed.push(text) });
    expect(printed).toHaveLength(1);
  });
});
