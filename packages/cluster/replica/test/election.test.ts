import { describe, expect, it } from 'vitest';
import { createMember, elect, propose, type TestMember } from './member.js';

/** Makes a1 a candidate. @returns its ballot */
function campaign(a1: TestMember): number {
  a1.tick(20, 'ask');
  a1.receive('a2', { type: 'consent', yes: true, maxBal: -1, executed: 0 });
  return a1.sent('1a')[0]?.bal ?? a1.replica.status.ballot;
}

function grantsPreVote(a1: TestMember, to: string): boolean | undefined {
  a1.receive(to, { type: 'ask' });
  return a1.sent('consent')[0]?.yes;
}

describe('a candidate', () => {
  it('refuses pre-votes until it times out, even if its disk has stalled', () => {
    const a1 = createMember();
    a1.diskStalled = true;
    campaign(a1);
    a1.tick(11);
    expect(grantsPreVote(a1, 'a3')).toBe(false);
    a1.tick(1);
    expect(grantsPreVote(a1, 'a3')).toBe(true);
  });

  it('yields to the owner of a higher ballot, and outbids it only after an election timeout', () => {
    const a1 = createMember();
    a1.receive('a2', { type: 'rejected', bal: campaign(a1), maxBal: 8 });
    expect(a1.sent('ask')).toEqual([]);
    expect([grantsPreVote(a1, 'a2'), grantsPreVote(a1, 'a3')]).toEqual([false, true]);
    expect(a1.tick(20, 'ask')).toBe(9);
    expect(campaign(a1)).toBe(9);
  });
});

describe('with a long election timeout', () => {
  const timing = { heartbeat: 10, electionTimeout: { min: 100, max: 200 }, startup: 6 };

  it('a member uses the startup timeout only until it hears from a leader', () => {
    const a1 = createMember({ timing });
    expect(a1.tick(300, 'ask')).toBe(9);
    expect(grantsPreVote(a1, 'a3')).toBe(true);
    a1.receive('a2', { type: 'heartbeat', bal: 1, chosen: 0, round: 1 });
    a1.tick(99);
    expect(grantsPreVote(a1, 'a3')).toBe(false);
    expect(a1.tick(300, 'ask')).toBe(51);
  });

  it('a leader announces a commit at the next tick, and is otherwise quiet between heartbeats', () => {
    const a1 = createMember({ timing });
    const bal = elect(a1);
    a1.tick(20);
    a1.step(propose(1));
    a1.receive('a2', { type: '2b', bal, slot: 1 });
    a1.effects = [];
    a1.tick(1);
    expect(a1.sent('heartbeat')).toMatchObject([{ chosen: 1 }, { chosen: 1 }]);
    expect(a1.tick(20, 'heartbeat')).toBe(10);
  });
});
