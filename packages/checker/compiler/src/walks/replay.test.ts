import { expect, it } from 'vitest';
import { compiledUnits } from '../../test/support.js';
import type { Ending } from '../search/types.js';
import { replay, toFinding } from './replay.js';

const units = String.raw`Init == x = 0 /\ y = 0
Next == \/ x = 2 /\ y = "a" /\ UNCHANGED <<x, y>>
        \/ x' \in {x - 1, x + 1} /\ y' = y
Inv == x \notin {-2, 3}
Bound == x >= 0`;

async function replayed(values: readonly number[]): Promise<Ending> {
  const { lowered } = await compiledUnits(units, 'INIT Init NEXT Next INVARIANT Inv CONSTRAINT Bound');
  const path = values.map((x) => [x, 0]);
  return replay(lowered, toFinding('invariant', path), {});
}

it('confirms a violation without its loops, despite an error in another action', async () => {
  const path = [0, 1, 2, 3].map((x) => [x, 0]);
  expect(await replayed([0, 1, 0, 1, 2, 1, 2, 3])).toMatchObject({ type: 'invariant', path });
});

it.each([
  ['does not start in an initial state', [1, 2, 3]],
  ['skips a step', [0, 2, 3]],
  ['leaves the constraint', [0, -1, -2]],
  ['violates nothing', [0, 1]],
])('refuses a counterexample that %s', async (_, values) => {
  await expect(replayed(values)).rejects.toThrow('does not confirm');
});
