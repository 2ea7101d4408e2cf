import { describe, expect, it } from 'vitest';
import { batch, lead, member, propose } from './member.js';

describe('a leader', () => {
  it('is not held up by its own disk, and counts its vote only once it is there', () => {
    const a1 = member();
    const bal = lead(a1);
    a1.hangs = true;
    a1.take(propose(1));
    a1.hear('a2', { type: '2b', bal, slot: 1 });
    expect(a1.answers()).toEqual({});
    a1.hear('a3', { type: '2b', bal, slot: 1 });
    expect(a1.answers()).toEqual({ 1: 'executed' });
  });

  it('steps down when its disk hangs and too much waits for it, and follows until the disk is back', () => {
    const a1 = member({ limits: { behindBytes: 1000 }, timing: { outcome: 20 } });
    const bal = lead(a1);
    a1.hangs = true;
    a1.take(propose(1, 'x'.repeat(2000)));
    const beat = (): void => a1.hear('a2', { type: 'alive', bal, round: 1, executed: 0 });
    for (let tick = 0; tick < 19; tick += 1) {
      a1.wait(1);
      beat();
    }
    expect(a1.replica.status).toMatchObject({ role: 'leading', unsyncedBytes: expect.any(Number) });
    a1.wait(1);
    expect(a1.replica.status.role).toBe('follower');
    const { length } = a1.records;
    a1.hear('a2', { type: '1a', bal: bal + 1, from: 1 });
    a1.hear('a2', { type: '2a', bal: bal + 1, slot: 1, batch: batch(bal + 1, 1, 'y'), chosen: 0 });
    expect(a1.wait(50, 'ask')).toBe(50);
    expect(a1.records.length).toBe(length);
    a1.hangs = false;
    a1.wait(1);
    a1.hear('a2', { type: '1a', bal: bal + 1, from: 1 });
    expect(a1.sent('1b')).toHaveLength(1);
  });

  it('takes nobody for alive whom it has not heard', () => {
    const a1 = member();
    const bal = lead(a1);
    const silent = (): readonly boolean[] => a1.replica.status.members.map(({ silence }) => silence > 3);
    expect(silent()).toEqual([false, true]);
    a1.hear('a3', { type: 'alive', bal, round: 1, executed: 0 });
    expect(silent()).toEqual([false, false]);
  });

  it('stops when it learns of another batch than its own', () => {
    const a1 = member();
    const bal = lead(a1);
    a1.take(propose(1));
    // a2 follows a leader in a higher ballot, of which a1 has heard nothing.
    a1.hear('a2', { type: 'alive', bal, round: 0, executed: 1 });
    expect(a1.sent('fetch')).toMatchObject([{ to: 'a2', from: 1 }]);
    a1.hear('a2', { type: 'chosen', from: 1, batches: [batch(bal + 1, 1, 'other')] });
    expect(a1.replica.status).toMatchObject({ role: 'follower', slot: 1 });
    expect(a1.answers()).toEqual({ 1: 'not-executed' });
  });

  it('collects no more votes for a slot that it has learned of', () => {
    const a1 = member({ limits: { inFlight: 1 } });
    const bal = lead(a1, [{ slot: 1, bal: 0, batch: batch(0, 1, 'old') }]);
    a1.take(propose(1));
    a1.sent('2a');
    a1.hear('a3', { type: 'chosen', from: 1, batches: [batch(0, 1, 'old')] });
    a1.take();
    expect(a1.sent('2a')).toMatchObject([{ bal, slot: 2 }, { slot: 2 }]);
  });

  it('answers the client of a batch that it names over', () => {
    const a1 = member();
    const bal = lead(a1);
    a1.take(propose(1));
    a1.hear('a3', { type: 'rejected', bal, maxBal: bal + 2 });
    // The promises of a2 and a3 are there first, and neither has a vote.
    a1.hangs = true;
    a1.hear('a2', { type: 'consent', yes: true, maxBal: bal + 2, executed: 0 });
    a1.hangs = false;
    const next = a1.replica.status.ballot;
    expect(next).toBeGreaterThan(bal + 2);
    a1.hangs = true;
    for (const from of ['a2', 'a3']) a1.hear(from, { type: '1b', bal: next, base: 0, votes: [] });
    a1.take(propose(2));
    expect(a1.answers()).toEqual({ 1: 'unknown' });
  });

  it('counts no votes of its earlier ballot', () => {
    const a1 = member();
    const bal = lead(a1);
    a1.take(propose(1));
    a1.hear('a3', { type: 'rejected', bal, maxBal: bal + 2 });
    a1.hangs = true;
    a1.hear('a2', { type: 'consent', yes: true, maxBal: bal + 2, executed: 0 });
    a1.hangs = false;
    const next = a1.replica.status.ballot;
    a1.hear('a2', { type: '1b', bal: next, base: 0, votes: [] });
    expect(a1.replica.status).toMatchObject({ role: 'leading', inFlight: 1 });
    a1.hear('a2', { type: '2b', bal, slot: 1 });
    expect(a1.replica.status.slot).toBe(0);
    a1.hear('a2', { type: '2b', bal: next, slot: 1 });
    expect(a1.answers()).toEqual({ 1: 'executed' });
  });

  it('takes a request that comes twice once, and none of an earlier ballot', () => {
    const a1 = member();
    const bal = lead(a1);
    const { command } = propose(7) as { readonly command: Uint8Array };
    const request = { type: 'request', bal, life: 3, id: 7, command } as const;
    a1.hear('a2', request, request);
    expect(a1.sent('2a').map(({ slot }) => slot)).toEqual([1, 1]);
    a1.hear('a2', { ...request, bal: bal - 3 });
    expect(a1.sent('answer')).toMatchObject([{ id: 7, outcome: { type: 'unknown' } }]);
  });

  it('says what is chosen before it answers another member, once', () => {
    const a1 = member();
    const bal = lead(a1);
    const { command } = propose(7) as { readonly command: Uint8Array };
    a1.hear('a2', { type: 'request', bal, life: 3, id: 7, command });
    a1.sent('2a');
    a1.hear('a3', { type: '2b', bal, slot: 1 });
    const told = { type: 'heartbeat', bal, chosen: 1, round: 0 };
    const messages = a1.effects.flatMap((effect) => (effect.type === 'send' ? [effect] : []));
    expect(messages).toMatchObject([
      { to: 'a2', message: told },
      { to: 'a2', message: { type: 'answer', id: 7, outcome: { type: 'executed', index: 1 } } },
    ]);
    // The question for the barrier has said it to everybody.
    a1.hear('a2', { type: 'request', bal, life: 3, id: 8 });
    const round = a1.sent('heartbeat').at(-1)?.round ?? 0;
    a1.hear('a3', { type: 'alive', bal, round, executed: 1 });
    expect(a1.sent('heartbeat')).toEqual([]);
  });
});

describe('a read', () => {
  const barrier = { type: 'barrier', id: 1 } as const;

  it('waits until a quorum has confirmed the leader after the read arrived', () => {
    const a1 = member();
    const bal = lead(a1);
    a1.take(barrier);
    const round = a1.sent('heartbeat').at(-1)?.round ?? 0;
    a1.hear('a2', { type: 'alive', bal, round: round - 1, executed: 0 });
    expect(a1.answers()).toEqual({});
    a1.hear('a2', { type: 'alive', bal, round, executed: 0 });
    expect(a1.answers()).toEqual({ 1: 'executed' });
  });

  it('shares its question with all reads of one step, and asks no more members than it must', () => {
    const a1 = member();
    const bal = lead(a1);
    a1.hear('a3', { type: 'alive', bal, round: 1, executed: 0 });
    a1.sent('heartbeat');
    a1.take(barrier, { type: 'barrier', id: 2 });
    a1.take({ type: 'barrier', id: 3 });
    const [question, ...others] = a1.sent('heartbeat');
    expect([question?.to, others]).toEqual(['a3', []]);
    a1.hear('a3', { type: 'alive', bal, round: question?.round ?? 0, executed: 0 });
    expect(a1.answers()).toEqual({ 1: 'executed', 2: 'executed' });
    // a3 does not answer the next question, so all are asked at the next tick.
    a1.sent('heartbeat');
    a1.wait(1);
    const round = a1.sent('heartbeat').find(({ to }) => to === 'a2')?.round ?? 0;
    a1.hear('a2', { type: 'alive', bal, round, executed: 0 });
    expect(a1.answers()).toEqual({ 3: 'executed' });
  });

  it('waits until the leader has executed what phase 1 reported', () => {
    const a1 = member();
    const bal = lead(a1, [{ slot: 1, bal: 0, batch: batch(0, 1, 'old') }]);
    a1.take(barrier);
    a1.hear('a2', { type: 'alive', bal, round: 9, executed: 0 });
    expect(a1.answers()).toEqual({});
    a1.hear('a2', { type: '2b', bal, slot: 1 });
    expect(a1.answers()).toEqual({ 1: 'executed' });
  });

  it('has no answer when the leader hears of no quorum any more', () => {
    const a1 = member();
    lead(a1);
    a1.take(barrier);
    a1.wait(13);
    expect(a1.answers()).toEqual({ 1: 'not-executed' });
  });
});
