import type { LogInput } from '@synod/replica';
import { expect, it } from 'vitest';
import { batch, createMember, elect, propose } from './member.js';

const proposeStop = (id: number): LogInput => ({
  type: 'propose',
  id,
  command: Buffer.from('next'),
  ends: true,
});

/** A batch with a stop command (`ends`), which ends the current configuration, as in Stoppable Paxos. */
const stop = { ...batch(0, 2, 'next'), ends: true } as const;

it('executes nothing after the stop command, and reports later commands as not executed', () => {
  const a1 = createMember({ limits: { inFlight: 1 } });
  const bal = elect(a1);
  a1.step(propose(1), proposeStop(2), propose(3));
  a1.receive('a2', { type: '2b', bal, slot: 1 });
  expect(a1.sent('2a').at(-1)).toMatchObject({ slot: 2, batch: { ends: true } });
  a1.step(propose(4));
  a1.receive('a2', { type: '2b', bal, slot: 2 });
  expect(a1.outcomes()).toEqual({ 2: 'executed', 3: 'not-executed', 4: 'not-executed' });
  expect(a1.effects.find(({ type }) => type === 'end')).toMatchObject({ slot: 2, index: 1 });
  a1.receive('a3', { type: 'chosen', from: 3, batches: [batch(bal + 1, 3, 'behind')] });
  a1.step(propose(5));
  expect(a1.outcomes()).toMatchObject({ 5: 'not-executed' });
  expect(a1.replica.status).toMatchObject({ hasEnded: true, slot: 2, index: 1 });
});

it('serves no reads once it has proposed a stop command, because the next configuration may be active', () => {
  const a1 = createMember();
  const bal = elect(a1);
  a1.step(proposeStop(1));
  a1.step({ type: 'barrier', id: 2 });
  const [heartbeat] = a1.sent('heartbeat').toReversed();
  a1.receive('a2', { type: 'alive', bal, round: heartbeat?.round ?? 0, executed: 0 });
  expect(a1.outcomes()).toEqual({});
  a1.receive('a2', { type: '2b', bal, slot: 1 });
  expect(a1.outcomes()).toEqual({ 1: 'executed', 2: 'not-executed' });
});

it('serves no reads if phase 1 reported a stop command', () => {
  const a1 = createMember();
  const bal = elect(a1, [{ slot: 1, bal: 0, batch: { ...stop, slot: 1 } }]);
  a1.step({ type: 'barrier', id: 1 });
  a1.receive('a2', { type: 'alive', bal, round: 99, executed: 0 });
  expect(a1.outcomes()).toEqual({});
});

it('recovers the stop command from its WAL', () => {
  const a1 = createMember({}, { records: [{ type: 'learned', slot: 1, batch: { ...stop, slot: 1 } }] });
  expect(a1.effects).toContainEqual(expect.objectContaining({ type: 'end', slot: 1, index: 0 }));
});

it('recovers all slots up to the stop command from a checkpoint with out-of-order votes', () => {
  const a1 = createMember();
  const last = { ...stop, bal: 1, slot: 2 };
  a1.receive('a2', { type: '2a', bal: 1, slot: 2, batch: last, chosen: 0 });
  a1.receive('a2', { type: '2a', bal: 1, slot: 1, batch: batch(1, 1, 'x'), chosen: 0 });
  a1.receive('a2', { type: 'heartbeat', bal: 1, chosen: 2, round: 1 });
  expect(a1.replica.status).toMatchObject({ hasEnded: true, index: 1 });
  const restarted = createMember({}, { records: a1.replica.checkpoint() });
  expect(restarted.replica.status).toMatchObject({ hasEnded: true, index: 1 });
});

it('skips the pre-vote only for a leadership transfer from its current leader', () => {
  const a1 = createMember();
  const heartbeat = { type: 'heartbeat', bal: 4, chosen: 0, round: 1 } as const;
  a1.receive('a2', heartbeat, { type: 'lead', bal: 1 });
  a1.receive('a3', { type: 'lead', bal: 4 });
  expect(a1.sent('1a')).toEqual([]);
  a1.receive('a2', { type: 'lead', bal: 4 });
  expect(a1.sent('1a')).toHaveLength(2);
});

it('proposes an empty batch first in a new configuration, so that its first slot is chosen', () => {
  const a1 = createMember({ isLater: true }, { records: [], before: 7 });
  a1.step({ type: 'lead' });
  const bal = a1.sent('1a')[0]?.bal ?? -1;
  a1.receive('a2', { type: '1b', bal, base: 0, votes: [] });
  expect(a1.sent('2a')[0]).toMatchObject({ slot: 1, batch: { commands: [] } });
  a1.receive('a2', { type: '2b', bal, slot: 1 });
  a1.step(propose(1));
  a1.receive('a2', { type: '2b', bal, slot: 2 });
  expect(a1.effects).toContainEqual({ type: 'answer', id: 1, outcome: { type: 'executed', index: 8 } });
});
