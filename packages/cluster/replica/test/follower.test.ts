import { createTraceSummary, requiresLogVoter, untracedActions, updateTraceSummary } from '@synod/replica';
import { clusterOf } from '@synod/roles';
import { maxBallotJump } from '@synod/roles/internal';
import { describe, expect, it } from 'vitest';
import { batch, createMember, elect, propose } from './member.js';

const heartbeat = { type: 'heartbeat', bal: 1, chosen: 0, round: 1 } as const;

describe('a member without a leader', () => {
  it('runs a pre-vote, and starts no ballot while the pre-vote is rejected', () => {
    const a1 = createMember();
    a1.tick(20, 'ask');
    a1.receive('a2', { type: 'consent', yes: false, maxBal: 4, executed: 0 });
    a1.tick(200);
    expect(a1.sent('1a')).toEqual([]);
    expect(a1.replica.status.ballot).toBe(-1);
  });

  it('does not increase its election timeout while it is partitioned', () => {
    const a1 = createMember();
    a1.tick(5000);
    a1.receive('a2', heartbeat);
    a1.sent('ask');
    expect(a1.tick(100, 'ask')).toBeLessThanOrEqual(12);
  });

  it('doubles its election timeout after each failed election', () => {
    const a1 = createMember();
    const timeouts = [0, 1, 2, 3].map((attempt) => {
      a1.receive('a2', { type: '1a', bal: 3 * attempt + 1, from: 1 });
      a1.sent('1b');
      return a1.tick(1000, 'ask');
    });
    expect(timeouts).toEqual([9, 18, 36, 72]);
  });

  it('catches up before it starts a ballot', () => {
    const a1 = createMember();
    a1.tick(20, 'ask');
    a1.receive('a2', { type: 'consent', yes: true, maxBal: 1, executed: 1 });
    expect(a1.sent('fetch')).toMatchObject([{ to: 'a2', from: 1 }]);
    a1.receive('a2', { type: 'chosen', from: 1, batches: [batch(1, 1, 'old')] });
    a1.tick(1);
    expect(a1.sent('1a')).toMatchObject([{ bal: 3, from: 2 }, { bal: 3 }]);
  });
});

describe('a follower', () => {
  it('keeps its promise not to vote in a lower ballot', () => {
    const a1 = createMember();
    const late = { type: '2a', bal: 1, slot: 1, batch: batch(1, 1, 'late'), chosen: 0 } as const;
    a1.receive('a3', { type: '1a', bal: 2, from: 1 });
    a1.receive('a2', late);
    expect(a1.sent('rejected')).toEqual([{ type: 'rejected', to: 'a2', bal: 1, maxBal: 2 }]);
    a1.receive('a2', late);
    expect(a1.sent('2b')).toEqual([]);
    expect(a1.records).toEqual([{ type: 'promise', bal: 2 }]);
  });

  it('grants a pre-vote only to its current leader', () => {
    const a1 = createMember();
    a1.receive('a2', heartbeat);
    a1.receive('a2', { type: 'ask' });
    expect(a1.sent('consent')).toMatchObject([{ yes: true }]);
    a1.receive('a3', { type: 'ask' });
    expect(a1.sent('consent')).toMatchObject([{ yes: false }]);
  });

  it('resends its promise until it has voted', () => {
    const a1 = createMember();
    const prepare = { type: '1a', bal: 1, from: 1 } as const;
    a1.receive('a2', prepare, prepare);
    expect(a1.sent('1b')).toHaveLength(2);
    expect(a1.records).toEqual([{ type: 'promise', bal: 1 }]);
    a1.receive('a2', { type: '2a', bal: 1, slot: 1, batch: batch(1, 1, 'x'), chosen: 0 }, prepare);
    expect(a1.sent('1b')).toEqual([]);
  });

  it('reports its progress to a leader that proposes another batch for an executed slot', () => {
    const a1 = createMember();
    a1.receive('a3', { type: 'chosen', from: 1, batches: [batch(5, 1, 'x')] });
    a1.receive('a2', { type: '2a', bal: 1, slot: 1, batch: batch(1, 1, 'y'), chosen: 0 });
    expect(a1.sent('alive')).toMatchObject([{ to: 'a2', executed: 1 }]);
    expect(a1.records).toMatchObject([{ type: 'learned', slot: 1 }]);
  });

  it('limits the size of its votes for unexecuted slots, but always votes for the next slot to execute', () => {
    const a1 = createMember({ limits: { behindBytes: 1000 } });
    const large = 'x'.repeat(2000);
    for (const slot of [2, 3, 1])
      a1.receive('a2', { type: '2a', bal: 1, slot, batch: batch(1, slot, large), chosen: 0 });
    expect(a1.sent('2b').map(({ slot }) => slot)).toEqual([2, 1]);
    a1.receive('a2', { ...heartbeat, chosen: 2 });
    a1.receive('a2', { type: '2a', bal: 1, slot: 3, batch: batch(1, 3, large), chosen: 2 });
    expect(a1.sent('2b').map(({ slot }) => slot)).toEqual([3]);
  });

  it('rejects an implausibly high ballot, but promises the intermediate ballot that the leader sends next', () => {
    const a1 = createMember();
    const bal = 4 * maxBallotJump + 1;
    a1.receive('a2', { type: '1a', bal, from: 1 });
    expect(a1.sent('rejected')).toMatchObject([{ to: 'a2', bal, maxBal: -1 }]);
    const advancedMember = createMember({}, { records: [{ type: 'promise', bal }] });
    const ownBallot = elect(advancedMember);
    advancedMember.receive('a3', { type: 'rejected', bal: ownBallot, maxBal: -1 });
    const intermediate = advancedMember.sent('1a')[0]?.bal ?? 0;
    a1.receive('a2', { type: '1a', bal: intermediate, from: 1 });
    expect(a1.sent('1b')).toMatchObject([{ bal: intermediate }]);
  });

  it('forwards requests, and fails them when the leader changes', () => {
    const a1 = createMember();
    a1.step(propose(1));
    a1.receive('a2', heartbeat);
    a1.step({ type: 'barrier', id: 2 });
    expect(a1.sent('request')).toMatchObject([{ to: 'a2', bal: 1, id: 1 }, { id: 2 }]);
    a1.receive('a3', { ...heartbeat, bal: 2 });
    expect(a1.outcomes()).toEqual({ 1: 'unknown', 2: 'not-executed' });
  });

  it('executes what the leader announces as chosen, and does not reply to a heartbeat with `round: 0`', () => {
    const a1 = createMember();
    a1.receive('a2', { type: '2a', bal: 1, slot: 1, batch: batch(1, 1, 'x'), chosen: 0 });
    a1.receive('a2', { ...heartbeat, chosen: 1, round: 0 });
    expect(a1.replica.status.slot).toBe(1);
    expect(a1.sent('alive')).toEqual([]);
  });

  it('leaves the votes that its snapshot covers out of a checkpoint', () => {
    const a1 = createMember();
    for (const slot of [1, 2, 3])
      a1.receive('a2', { type: '2a', bal: 1, slot, batch: batch(1, slot, 'x'), chosen: slot - 1 });
    a1.step({ type: 'snapshot', slot: 2, index: 2 });
    expect(a1.replica.checkpoint()).toMatchObject([{ type: 'vote', slot: 3 }, { type: 'promise' }]);
  });

  it('may serve fetches, but not acknowledge heartbeats, before it has completed the identity handshake', () => {
    const input = { type: 'message', from: 'a2', message: heartbeat } as const;
    expect(requiresLogVoter(input)).toBe(true);
    expect(requiresLogVoter({ ...input, message: { type: 'fetch', from: 1 } })).toBe(false);
  });
});

describe('a restarted member', () => {
  it('does not treat its vote as chosen if it had learned another batch', () => {
    const a1 = createMember();
    a1.receive('a2', { type: '2a', bal: 1, slot: 1, batch: batch(1, 1, 'mine'), chosen: 0 });
    a1.receive('a3', { type: 'chosen', from: 1, batches: [batch(5, 1, 'theirs')] });
    a1.receive('a3', { type: '2a', bal: 5, slot: 2, batch: batch(5, 2, 'next'), chosen: 1 });
    for (const records of [a1.records, a1.replica.checkpoint()]) {
      const { effects, replica } = createMember({}, { records, traced: 1 });
      expect(effects).toMatchObject([{ type: 'execute', slot: 1, batch: { bal: 5 } }]);
      expect(replica.status).toMatchObject({ ballot: 5, slot: 1, index: 1 });
    }
  });

  it('traces only the votes that were lost in the crash, also after a snapshot', () => {
    const a1 = createMember();
    for (const slot of [1, 2, 3])
      a1.receive('a2', { type: '2a', bal: 1, slot, batch: batch(1, slot, 'x'), chosen: 0 });
    const summary = createTraceSummary();
    const untraced = () => untracedActions(summary, a1.records, 'a1', clusterOf(['a1', 'a2', 'a3']));
    for (const action of untraced().slice(0, -1)) updateTraceSummary(summary, action);
    updateTraceSummary(summary, { action: 'Snapshot', params: { a: 'a1', s: 1 } });
    expect(untraced()).toMatchObject([{ action: 'Phase2b', params: { s: 3 } }]);
  });

  it('traces exactly the snapshot actions that were lost in the crash', () => {
    const snapshot = { slot: 3, index: 5 };
    const actions = (traced: number, tracedBase: number) =>
      createMember({}, { snapshot, records: [], traced, tracedBase }).effects.flatMap((effect) =>
        effect.type === 'action' ? [effect.action] : [],
      );
    expect(actions(3, 3)).toEqual([]);
    expect(actions(4, 2)).toEqual(['Snapshot']);
    expect(actions(2, 2)).toEqual(['Install']);
  });
});
