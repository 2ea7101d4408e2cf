import { describe, expect, it } from 'vitest';
import { batch, createMember, elect, propose } from './member.js';

describe('a leader', () => {
  it('does not wait for its own disk, and counts its own vote only once it is durable', () => {
    const a1 = createMember();
    const bal = elect(a1);
    a1.diskStalled = true;
    a1.step(propose(1));
    a1.receive('a2', { type: '2b', bal, slot: 1 });
    expect(a1.outcomes()).toEqual({});
    a1.receive('a3', { type: '2b', bal, slot: 1 });
    expect(a1.outcomes()).toEqual({ 1: 'executed' });
  });

  it('steps down when its disk stalls with a large backlog, and neither campaigns nor votes until the disk recovers', () => {
    const a1 = createMember({ limits: { behindBytes: 1000 }, timing: { requestTimeout: 20 } });
    const bal = elect(a1);
    a1.diskStalled = true;
    a1.step(propose(1, 'x'.repeat(2000)));
    const acknowledgeHeartbeat = (): void => a1.receive('a2', { type: 'alive', bal, round: 1, executed: 0 });
    for (let tick = 0; tick < 19; tick += 1) {
      a1.tick(1);
      acknowledgeHeartbeat();
    }
    expect(a1.replica.status).toMatchObject({ role: 'leading', unsyncedBytes: expect.any(Number) });
    a1.tick(1);
    expect(a1.replica.status.role).toBe('follower');
    const { length } = a1.records;
    a1.receive('a2', { type: '1a', bal: bal + 1, from: 1 });
    a1.receive('a2', { type: '2a', bal: bal + 1, slot: 1, batch: batch(bal + 1, 1, 'y'), chosen: 0 });
    expect(a1.tick(50, 'ask')).toBe(50);
    expect(a1.records.length).toBe(length);
    a1.diskStalled = false;
    a1.tick(1);
    a1.receive('a2', { type: '1a', bal: bal + 1, from: 1 });
    expect(a1.sent('1b')).toHaveLength(1);
  });

  it('does not count a follower as active before the first contact', () => {
    const a1 = createMember();
    const bal = elect(a1);
    const inactiveFlags = (): readonly boolean[] =>
      a1.replica.status.members.map(({ silence }) => silence > 3);
    expect(inactiveFlags()).toEqual([false, true]);
    a1.receive('a3', { type: 'alive', bal, round: 1, executed: 0 });
    expect(inactiveFlags()).toEqual([false, false]);
  });

  it('steps down when it learns that another batch was chosen for its slot', () => {
    const a1 = createMember();
    const bal = elect(a1);
    a1.step(propose(1));
    // a2 follows a leader with a higher ballot, which a1 has not seen.
    a1.receive('a2', { type: 'alive', bal, round: 0, executed: 1 });
    expect(a1.sent('fetch')).toMatchObject([{ to: 'a2', from: 1 }]);
    a1.receive('a2', { type: 'chosen', from: 1, batches: [batch(bal + 1, 1, 'other')] });
    expect(a1.replica.status).toMatchObject({ role: 'follower', slot: 1 });
    expect(a1.outcomes()).toEqual({ 1: 'not-executed' });
  });

  it('stops collecting votes for a slot that it learns is chosen', () => {
    const a1 = createMember({ limits: { inFlight: 1 } });
    const bal = elect(a1, [{ slot: 1, bal: 0, batch: batch(0, 1, 'old') }]);
    a1.step(propose(1));
    a1.sent('2a');
    a1.receive('a3', { type: 'chosen', from: 1, batches: [batch(0, 1, 'old')] });
    a1.step();
    expect(a1.sent('2a')).toMatchObject([{ bal, slot: 2 }, { slot: 2 }]);
  });

  it('reports an unknown outcome for an earlier proposal whose slot it reuses', () => {
    const a1 = createMember();
    const bal = elect(a1);
    a1.step(propose(1));
    a1.receive('a3', { type: 'rejected', bal, maxBal: bal + 2 });
    // The promises of a2 and a3 arrive before a1's own promise, and neither reports a vote.
    a1.diskStalled = true;
    a1.receive('a2', { type: 'consent', yes: true, maxBal: bal + 2, executed: 0 });
    a1.diskStalled = false;
    const next = a1.replica.status.ballot;
    expect(next).toBeGreaterThan(bal + 2);
    a1.diskStalled = true;
    for (const from of ['a2', 'a3']) a1.receive(from, { type: '1b', bal: next, base: 0, votes: [] });
    a1.step(propose(2));
    expect(a1.outcomes()).toEqual({ 1: 'unknown' });
  });

  it('ignores votes for its earlier ballot', () => {
    const a1 = createMember();
    const bal = elect(a1);
    a1.step(propose(1));
    a1.receive('a3', { type: 'rejected', bal, maxBal: bal + 2 });
    a1.diskStalled = true;
    a1.receive('a2', { type: 'consent', yes: true, maxBal: bal + 2, executed: 0 });
    a1.diskStalled = false;
    const next = a1.replica.status.ballot;
    a1.receive('a2', { type: '1b', bal: next, base: 0, votes: [] });
    expect(a1.replica.status).toMatchObject({ role: 'leading', inFlight: 1 });
    a1.receive('a2', { type: '2b', bal, slot: 1 });
    expect(a1.replica.status.slot).toBe(0);
    a1.receive('a2', { type: '2b', bal: next, slot: 1 });
    expect(a1.outcomes()).toEqual({ 1: 'executed' });
  });

  it('deduplicates forwarded requests, and rejects those for an earlier ballot', () => {
    const a1 = createMember();
    const bal = elect(a1);
    const { command } = propose(7) as { readonly command: Uint8Array };
    const request = { type: 'request', bal, life: 3, id: 7, command } as const;
    a1.receive('a2', request, request);
    expect(a1.sent('2a').map(({ slot }) => slot)).toEqual([1, 1]);
    a1.receive('a2', { ...request, bal: bal - 3 });
    expect(a1.sent('answer')).toMatchObject([{ id: 7, outcome: { type: 'unknown' } }]);
  });

  it('announces the commit index once, before it responds to a forwarded request', () => {
    const a1 = createMember();
    const bal = elect(a1);
    const { command } = propose(7) as { readonly command: Uint8Array };
    a1.receive('a2', { type: 'request', bal, life: 3, id: 7, command });
    a1.sent('2a');
    a1.receive('a3', { type: '2b', bal, slot: 1 });
    const announcement = { type: 'heartbeat', bal, chosen: 1, round: 0 };
    const messages = a1.effects.flatMap((effect) => (effect.type === 'send' ? [effect] : []));
    expect(messages).toMatchObject([
      { to: 'a2', message: announcement },
      { to: 'a2', message: { type: 'answer', id: 7, outcome: { type: 'executed', index: 1 } } },
    ]);
    // The heartbeat for the read has already announced the commit index to all followers.
    a1.receive('a2', { type: 'request', bal, life: 3, id: 8 });
    const round = a1.sent('heartbeat').at(-1)?.round ?? 0;
    a1.receive('a3', { type: 'alive', bal, round, executed: 1 });
    expect(a1.sent('heartbeat')).toEqual([]);
  });
});

describe('a read', () => {
  const barrier = { type: 'barrier', id: 1 } as const;

  it('waits until a quorum has confirmed the leader after the read arrived', () => {
    const a1 = createMember();
    const bal = elect(a1);
    a1.step(barrier);
    const round = a1.sent('heartbeat').at(-1)?.round ?? 0;
    a1.receive('a2', { type: 'alive', bal, round: round - 1, executed: 0 });
    expect(a1.outcomes()).toEqual({});
    a1.receive('a2', { type: 'alive', bal, round, executed: 0 });
    expect(a1.outcomes()).toEqual({ 1: 'executed' });
  });

  it('shares one heartbeat round with the other reads in the same step, and that round goes only to a quorum', () => {
    const a1 = createMember();
    const bal = elect(a1);
    a1.receive('a3', { type: 'alive', bal, round: 1, executed: 0 });
    a1.sent('heartbeat');
    a1.step(barrier, { type: 'barrier', id: 2 });
    a1.step({ type: 'barrier', id: 3 });
    const [heartbeat, ...others] = a1.sent('heartbeat');
    expect([heartbeat?.to, others]).toEqual(['a3', []]);
    a1.receive('a3', { type: 'alive', bal, round: heartbeat?.round ?? 0, executed: 0 });
    expect(a1.outcomes()).toEqual({ 1: 'executed', 2: 'executed' });
    // a3 does not acknowledge the next round, so the next tick sends it to all followers.
    a1.sent('heartbeat');
    a1.tick(1);
    const round = a1.sent('heartbeat').find(({ to }) => to === 'a2')?.round ?? 0;
    a1.receive('a2', { type: 'alive', bal, round, executed: 0 });
    expect(a1.outcomes()).toEqual({ 3: 'executed' });
  });

  it('waits until the leader has executed the slots recovered in phase 1', () => {
    const a1 = createMember();
    const bal = elect(a1, [{ slot: 1, bal: 0, batch: batch(0, 1, 'old') }]);
    a1.step(barrier);
    a1.receive('a2', { type: 'alive', bal, round: 9, executed: 0 });
    expect(a1.outcomes()).toEqual({});
    a1.receive('a2', { type: '2b', bal, slot: 1 });
    expect(a1.outcomes()).toEqual({ 1: 'executed' });
  });

  it('fails when the leader loses its quorum', () => {
    const a1 = createMember();
    elect(a1);
    a1.step(barrier);
    a1.tick(13);
    expect(a1.outcomes()).toEqual({ 1: 'not-executed' });
  });
});
