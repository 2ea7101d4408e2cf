import { asksToTakePartInLog } from '@synod/replica';
import { longestLeap } from '@synod/roles';
import { describe, expect, it } from 'vitest';
import { batch, lead, member, propose } from './member.js';

const heartbeat = { type: 'heartbeat', bal: 1, chosen: 0, round: 1 } as const;

describe('a member that hears of no leader', () => {
  it('asks the others first, and begins no ballot while one of them hears of a leader', () => {
    const a1 = member();
    a1.wait(20, 'ask');
    a1.hear('a2', { type: 'consent', yes: false, maxBal: 4, executed: 0 });
    a1.wait(200);
    expect(a1.sent('1a')).toEqual([]);
    expect(a1.replica.status.ballot).toBe(-1);
  });

  it('is as patient after a long time alone as before', () => {
    const a1 = member();
    a1.wait(5000);
    a1.hear('a2', heartbeat);
    a1.sent('ask');
    expect(a1.wait(100, 'ask')).toBeLessThanOrEqual(12);
  });

  it('has twice the patience after each ballot that comes to nothing', () => {
    const a1 = member();
    const patience = [0, 1, 2, 3].map((attempt) => {
      a1.hear('a2', { type: '1a', bal: 3 * attempt + 1, from: 1 });
      a1.sent('1b');
      return a1.wait(1000, 'ask');
    });
    expect(patience).toEqual([9, 18, 36, 72]);
  });

  it('fetches what the others have executed before it begins a ballot', () => {
    const a1 = member();
    a1.wait(20, 'ask');
    a1.hear('a2', { type: 'consent', yes: true, maxBal: 1, executed: 1 });
    expect(a1.sent('fetch')).toMatchObject([{ to: 'a2', from: 1 }]);
    a1.hear('a2', { type: 'chosen', from: 1, batches: [batch(1, 1, 'old')] });
    a1.wait(1);
    expect(a1.sent('1a')).toMatchObject([{ bal: 3, from: 2 }, { bal: 3 }]);
  });
});

describe('a follower', () => {
  it('keeps its promise: it votes in no lower ballot', () => {
    const a1 = member();
    const late = { type: '2a', bal: 1, slot: 1, batch: batch(1, 1, 'late'), chosen: 0 } as const;
    a1.hear('a3', { type: '1a', bal: 2, from: 1 });
    a1.hear('a2', late);
    expect(a1.sent('rejected')).toEqual([{ type: 'rejected', to: 'a2', bal: 1, maxBal: 2 }]);
    a1.hear('a2', late);
    expect(a1.sent('2b')).toEqual([]);
    expect(a1.records).toEqual([{ type: 'promise', bal: 2 }]);
  });

  it('would take part in a ballot of its own leader, and in no other one', () => {
    const a1 = member();
    a1.hear('a2', heartbeat);
    a1.hear('a2', { type: 'ask' });
    expect(a1.sent('consent')).toMatchObject([{ yes: true }]);
    a1.hear('a3', { type: 'ask' });
    expect(a1.sent('consent')).toMatchObject([{ yes: false }]);
  });

  it('sends its promise again until it has voted', () => {
    const a1 = member();
    const ask = { type: '1a', bal: 1, from: 1 } as const;
    a1.hear('a2', ask, ask);
    expect(a1.sent('1b')).toHaveLength(2);
    expect(a1.records).toEqual([{ type: 'promise', bal: 1 }]);
    a1.hear('a2', { type: '2a', bal: 1, slot: 1, batch: batch(1, 1, 'x'), chosen: 0 }, ask);
    expect(a1.sent('1b')).toEqual([]);
  });

  it('tells a leader that names another batch for an executed slot how far the log is', () => {
    const a1 = member();
    a1.hear('a3', { type: 'chosen', from: 1, batches: [batch(5, 1, 'x')] });
    a1.hear('a2', { type: '2a', bal: 1, slot: 1, batch: batch(1, 1, 'y'), chosen: 0 });
    expect(a1.sent('alive')).toMatchObject([{ to: 'a2', executed: 1 }]);
    expect(a1.records).toMatchObject([{ type: 'learned', slot: 1 }]);
  });

  it('votes for no more than it can keep until it executes, but always for the next slot', () => {
    const a1 = member({ limits: { behindBytes: 1000 } });
    const large = 'x'.repeat(2000);
    for (const slot of [2, 3, 1])
      a1.hear('a2', { type: '2a', bal: 1, slot, batch: batch(1, slot, large), chosen: 0 });
    expect(a1.sent('2b').map(({ slot }) => slot)).toEqual([2, 1]);
    a1.hear('a2', { ...heartbeat, chosen: 2 });
    a1.hear('a2', { type: '2a', bal: 1, slot: 3, batch: batch(1, 3, large), chosen: 2 });
    expect(a1.sent('2b').map(({ slot }) => slot)).toEqual([3]);
  });

  it('is told of ballots in between when one leaps too far', () => {
    const a1 = member();
    const bal = 4 * longestLeap + 1;
    a1.hear('a2', { type: '1a', bal, from: 1 });
    expect(a1.sent('rejected')).toMatchObject([{ to: 'a2', bal, maxBal: -1 }]);
    const far = member({}, { records: [{ type: 'promise', bal }] });
    const own = lead(far);
    far.hear('a3', { type: 'rejected', bal: own, maxBal: -1 });
    const between = far.sent('1a')[0]?.bal ?? 0;
    a1.hear('a2', { type: '1a', bal: between, from: 1 });
    expect(a1.sent('1b')).toMatchObject([{ bal: between }]);
  });

  it('passes requests on, and tells their clients when another leader takes over', () => {
    const a1 = member();
    a1.take(propose(1));
    a1.hear('a2', heartbeat);
    a1.take({ type: 'barrier', id: 2 });
    expect(a1.sent('request')).toMatchObject([{ to: 'a2', bal: 1, id: 1 }, { id: 2 }]);
    a1.hear('a3', { ...heartbeat, bal: 2 });
    expect(a1.answers()).toEqual({ 1: 'unknown', 2: 'not-executed' });
  });

  it('executes what its leader says is chosen, and answers no question that was not asked', () => {
    const a1 = member();
    a1.hear('a2', { type: '2a', bal: 1, slot: 1, batch: batch(1, 1, 'x'), chosen: 0 });
    a1.hear('a2', { ...heartbeat, chosen: 1, round: 0 });
    expect(a1.replica.status.slot).toBe(1);
    expect(a1.sent('alive')).toEqual([]);
  });

  it('must not confirm a leader before the others know its ledger', () => {
    const input = { type: 'message', from: 'a2', message: heartbeat } as const;
    expect(asksToTakePartInLog(input)).toBe(true);
    expect(asksToTakePartInLog({ ...input, message: { type: 'fetch', from: 1 } })).toBe(false);
  });
});

describe('a member that starts again', () => {
  it('does not take its vote for chosen where it had learned of another batch', () => {
    const a1 = member();
    a1.hear('a2', { type: '2a', bal: 1, slot: 1, batch: batch(1, 1, 'mine'), chosen: 0 });
    a1.hear('a3', { type: 'chosen', from: 1, batches: [batch(5, 1, 'theirs')] });
    a1.hear('a3', { type: '2a', bal: 5, slot: 2, batch: batch(5, 2, 'next'), chosen: 1 });
    for (const records of [a1.records, a1.replica.checkpoint()]) {
      const { effects, replica } = member({}, { records, traced: 1 });
      expect(effects).toMatchObject([{ type: 'execute', slot: 1, batch: { bal: 5 } }]);
      expect(replica.status).toMatchObject({ ballot: 5, slot: 1, index: 1 });
    }
  });

  it('says again in its trace what a crash has swallowed, and nothing else', () => {
    const snapshot = { slot: 3, index: 5 };
    const actions = (traced: number, tracedBase: number) =>
      member({}, { snapshot, records: [], traced, tracedBase }).effects.flatMap((effect) =>
        effect.type === 'action' ? [effect.action] : [],
      );
    expect(actions(3, 3)).toEqual([]);
    expect(actions(4, 2)).toEqual(['Snapshot']);
    expect(actions(2, 2)).toEqual(['Install']);
  });
});
