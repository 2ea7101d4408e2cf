import type { LogInput } from '@synod/replica';
import { expect, it } from 'vitest';
import { batch, lead, member, propose } from './member.js';

const proposeEnd = (id: number): LogInput => ({
  type: 'propose',
  id,
  command: Buffer.from('next'),
  ends: true,
});

const stop = { ...batch(0, 2, 'next'), ends: true } as const;

it('executes nothing behind the end of the log, and says that it never will', () => {
  const a1 = member({ limits: { inFlight: 1 } });
  const bal = lead(a1);
  a1.take(propose(1), proposeEnd(2), propose(3));
  a1.hear('a2', { type: '2b', bal, slot: 1 });
  expect(a1.sent('2a').at(-1)).toMatchObject({ slot: 2, batch: { ends: true } });
  a1.take(propose(4));
  a1.hear('a2', { type: '2b', bal, slot: 2 });
  expect(a1.answers()).toEqual({ 2: 'executed', 3: 'not-executed', 4: 'not-executed' });
  expect(a1.effects.find(({ type }) => type === 'end')).toMatchObject({ slot: 2, index: 1 });
  a1.hear('a3', { type: 'chosen', from: 3, batches: [batch(bal + 1, 3, 'behind')] });
  a1.take(propose(5));
  expect(a1.answers()).toMatchObject({ 5: 'not-executed' });
  expect(a1.replica.status).toMatchObject({ hasEnded: true, slot: 2, index: 1 });
});

it('answers no read once it has named the end: others may have gone on', () => {
  const a1 = member();
  const bal = lead(a1);
  a1.take(proposeEnd(1));
  a1.take({ type: 'barrier', id: 2 });
  const [question] = a1.sent('heartbeat').toReversed();
  a1.hear('a2', { type: 'alive', bal, round: question?.round ?? 0, executed: 0 });
  expect(a1.answers()).toEqual({});
  a1.hear('a2', { type: '2b', bal, slot: 1 });
  expect(a1.answers()).toEqual({ 1: 'executed', 2: 'not-executed' });
});

it('answers no read either when phase 1 has reported the end', () => {
  const a1 = member();
  const bal = lead(a1, [{ slot: 1, bal: 0, batch: { ...stop, slot: 1 } }]);
  a1.take({ type: 'barrier', id: 1 });
  a1.hear('a2', { type: 'alive', bal, round: 99, executed: 0 });
  expect(a1.answers()).toEqual({});
});

it('has the end on its disk', () => {
  const a1 = member({}, { records: [{ type: 'learned', slot: 1, batch: { ...stop, slot: 1 } }] });
  expect(a1.effects).toContainEqual(expect.objectContaining({ type: 'end', slot: 1, index: 0 }));
});

it('knows after a checkpoint everything up to the end, in whatever order it has voted', () => {
  const a1 = member();
  const last = { ...stop, bal: 1, slot: 2 };
  a1.hear('a2', { type: '2a', bal: 1, slot: 2, batch: last, chosen: 0 });
  a1.hear('a2', { type: '2a', bal: 1, slot: 1, batch: batch(1, 1, 'x'), chosen: 0 });
  a1.hear('a2', { type: 'heartbeat', bal: 1, chosen: 2, round: 1 });
  expect(a1.replica.status).toMatchObject({ hasEnded: true, index: 1 });
  const again = member({}, { records: a1.replica.checkpoint() });
  expect(again.replica.status).toMatchObject({ hasEnded: true, index: 1 });
});

it('begins a ballot at once when its leader says that it goes, and only then', () => {
  const a1 = member();
  const beat = { type: 'heartbeat', bal: 4, chosen: 0, round: 1 } as const;
  a1.hear('a2', beat, { type: 'lead', bal: 1 });
  a1.hear('a3', { type: 'lead', bal: 4 });
  expect(a1.sent('1a')).toEqual([]);
  a1.hear('a2', { type: 'lead', bal: 4 });
  expect(a1.sent('1a')).toHaveLength(2);
});

it('names an empty batch first where other members have begun, so that something is chosen', () => {
  const a1 = member({ isLater: true }, { records: [], before: 7 });
  a1.take({ type: 'lead' });
  const bal = a1.sent('1a')[0]?.bal ?? -1;
  a1.hear('a2', { type: '1b', bal, base: 0, votes: [] });
  expect(a1.sent('2a')[0]).toMatchObject({ slot: 1, batch: { commands: [] } });
  a1.hear('a2', { type: '2b', bal, slot: 1 });
  a1.take(propose(1));
  a1.hear('a2', { type: '2b', bal, slot: 2 });
  expect(a1.effects).toContainEqual({ type: 'answer', id: 1, outcome: { type: 'executed', index: 8 } });
});
