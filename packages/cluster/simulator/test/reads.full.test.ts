import { resolve } from 'node:path';
import { driveBehaviours, generateBehaviours, openSpecification } from '@synod/conformance';
import { openReplica } from '@synod/replica';
import { expect, it } from 'vitest';
import { readAdapter } from './read-adapter.js';

const root = resolve(import.meta.dirname, '../../../..');
const acceptors = ['a1', 'a2'];
const bounds = { acceptors, quorums: [acceptors], lastBallot: 1, lastSlot: 1, noop: 'noop' };

it('the replicas take the enabled steps of Reads.tla and reject the disabled ones', async () => {
  const model = await openSpecification({ graph: resolve(root, 'traces/tlc/MCReads') });
  const { behaviours } = generateBehaviours(model.graph(), { cover: 'steps' });
  const coveredTransitions = new Set<string>();
  const { failure, refusals } = await driveBehaviours(model, readAdapter(bounds, openReplica), behaviours, {
    onStep: (from, { label, to }) => void coveredTransitions.add(`${from} ${to} ${label.key}`),
  });
  // On failure, this shows the steps that lead to it.
  expect([...(failure?.labels ?? []), failure?.message]).toEqual([undefined]);
  expect(coveredTransitions.size).toBe(model.graph().targets.length);
  expect(refusals).toBeGreaterThan(1000);
});
