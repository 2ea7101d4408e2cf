import { expect, it } from 'vitest';
import { batch, createMember, elect, propose } from './member.js';

it('a stopping leader proposes nothing new, and stays until a quorum has executed its last slot', () => {
  const member = createMember();
  const bal = elect(member);
  member.step(propose(1), { type: 'drain' }, propose(2));
  member.receive('a2', { type: '2b', bal, slot: 1 });
  member.tick(2);
  expect(new Set(member.sent('2a').flatMap((sent) => sent.batch.commands)).size).toBe(1);
  member.tick(6);
  expect(member.replica.status.drain).toMatchObject({ isDone: false, settledThrough: 0, owedThrough: 1 });
  member.receive('a2', { type: 'alive', bal, round: 1, executed: 1 });
  expect(member.replica.status.drain).toMatchObject({ isDone: true, settledThrough: 1 });
});

it('a deposed leader still owes its last slot to a quorum', () => {
  const member = createMember();
  const bal = elect(member);
  member.step(propose(1));
  member.receive('a2', { type: '2b', bal, slot: 1 }, { type: '1a', bal: bal + 1, from: 1 });
  member.step({ type: 'drain' });
  member.tick(30);
  expect(member.replica.status.drain?.isDone).toBe(false);
  member.receive('a2', { type: 'heartbeat', bal: bal + 1, chosen: 1, round: 1 });
  expect(member.replica.status.drain?.isDone).toBe(true);
});

it('a stopping follower votes only for recovered batches, and stays until it knows their outcome', () => {
  const member = createMember();
  member.step({ type: 'drain' });
  member.receive(
    'a2',
    { type: '2a', bal: 4, slot: 1, batch: batch(2, 1, 'recovered'), chosen: 0 },
    { type: '2a', bal: 4, slot: 2, batch: batch(4, 2, 'new'), chosen: 0 },
    { type: 'heartbeat', bal: 4, chosen: 0, round: 1 },
  );
  expect(member.sent('2b').map(({ slot }) => slot)).toEqual([1]);
  member.tick(30);
  expect(member.replica.status.drain).toMatchObject({ isDone: false, owedThrough: 1 });
  member.receive('a2', { type: 'heartbeat', bal: 4, chosen: 1, round: 2 });
  expect(member.replica.status.drain?.isDone).toBe(true);
});

it('a member that owes nothing stays for as long as a peer tries to elect a leader', () => {
  const member = createMember();
  member.step({ type: 'drain' });
  for (let round = 0; round < 5; round += 1) {
    member.receive('a2', { type: 'ask' });
    member.tick(5);
    expect(member.replica.status.drain?.isDone).toBe(false);
  }
  member.tick(1);
  expect(member.replica.status.drain?.isDone).toBe(true);
});
