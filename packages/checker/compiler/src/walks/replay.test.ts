import { modelValue, TlaSet } from '@synod/tla';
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

it('tells a model value from the value that it is named after', async () => {
  const text = String.raw`E == INSTANCE TLCExt
Named(name) == E!TLCModelValue(name)
Init == x = 0 /\ y = [a |-> {<<0>>}]
Next == x' \in {1, Named("1"), Named("a-b")} /\ y' = y
Inv == x # Named("a-b")`;
  const { lowered } = await compiledUnits(text, 'INIT Init NEXT Next INVARIANT Inv');
  const y = { a: new TlaSet([[0]]) };
  const path = [0, 1, modelValue('1'), modelValue('a-b')].map((x) => [x, y]);
  const ending = replay(lowered, structuredClone(toFinding('invariant', path)), {});
  expect('path' in ending && ending.path.map(([x]) => x)).toEqual(path.map(([x]) => x));
});

it.each([
  ['does not start in an initial state', [1, 2, 3]],
  ['skips a step', [0, 2, 3]],
  ['leaves the constraint', [0, -1, -2]],
  ['violates nothing', [0, 1]],
])('refuses a counterexample that %s', async (_, values) => {
  await expect(replayed(values)).rejects.toThrow('does not confirm');
});
