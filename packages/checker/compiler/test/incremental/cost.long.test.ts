import { expect, it } from 'vitest';
import { type Follower, follow } from './follower.js';
import { cases, growingModel } from './growing.js';

const steps = 1000;

/** Takes the steps 1, 2, … of an action on x, and checks an invariant after each. */
async function run(init: string, action: string, invariant: string): Promise<Follower> {
  const follower = await follow(growingModel(init, action, invariant), 'INVARIANT Inv');
  for (let i = 1; i <= steps; i++) {
    const [next] = follower.successors('Step', [i]);
    if (next === undefined || !follower.engine.invariants.every(({ holds }) => holds(next, 0)))
      throw new Error(`step ${i} is rejected`);
    follower.state = next;
  }
  return follower;
}

it.each(cases.split('\n'))('scans no collection in each step: %s', async (line) => {
  const { heap } = await run(...(line.split(' ; ') as [string, string, string]));
  const [scan] = heap.takeScans().toSorted((a, b) => b.elements - a.elements);
  expect(scan?.elements ?? 0, scan?.span.text).toBeLessThan(10 * steps);
  expect(heap.bytes).toBeLessThan(10_000 * steps);
});

const totalScans = ({ heap }: Follower): number =>
  heap.takeScans().reduce((sum, { elements }) => sum + elements, 0);

it('stops evaluating a costly formula once a guard shields it', async () => {
  const invariant = String.raw`\A k \in x : k = 1 /\ n < 5 => \A a, b \in 1..n : a + b > 0`;
  expect(totalScans(await run('1..200', "x' = x", invariant))).toBeLessThan(200 * steps);
});

it('abandons a shielded formula whose cost explodes in one step', async () => {
  const costly = String.raw`\A a, b \in 1..(IF n < 5 THEN 2 ELSE 20000) : a + b > 0`;
  const follower = await run('1..200', "x' = x", String.raw`\A k \in x : k = 1 /\ n < 5 => ${costly}`);
  expect(totalScans(follower)).toBeLessThan(10_000_000);
});

it('does not evaluate ever costlier elements after the first witness', async () => {
  const invariant = String.raw`\E k \in 1..300 : \A p \in (1..k) \X (1..k) : p[1] <= k + x`;
  expect(totalScans(await run('0', "x' = x", invariant))).toBeLessThan(500 * steps);
});

it('builds no index of costly terms that the loop does not reach', async () => {
  const invariant = String.raw`\A k \in x : \E y \in 0..70 : Cardinality({s \in SUBSET (1..y) : 1 \in s}) = k % 2`;
  expect(totalScans(await run('{}', String.raw`x' = x \cup {i}`, invariant))).toBeLessThan(12_000 * steps);
});

it('names a formula that does scan', async () => {
  const formula = String.raw`\A k \in x : k + n > 0`;
  const { heap } = await run('{}', String.raw`x' = x \cup {i}`, formula);
  const [scan] = heap.takeScans().toSorted((a, b) => b.elements - a.elements);
  expect(scan?.span.text).toBe(formula);
  expect(scan?.elements).toBeGreaterThan(400 * steps);
});
