import { describe, expect, it } from 'vitest';
import { createMember, elect, propose, type TestMember } from './member.js';

/** Returns and clears the messages sent so far, as type and recipient: `2a a2`. */
function takeSent(member: TestMember): readonly string[] {
  const all = member.effects.flatMap((effect) =>
    effect.type === 'send' ? [`${effect.message.type} ${effect.to}`] : [],
  );
  member.effects = [];
  return all;
}

/** The leader of a three-member cluster, whose preferred quorum is itself and a3, which voted for its first batch. */
function leaderPreferringA3(spare = 0): { readonly a1: TestMember; readonly bal: number } {
  const a1 = createMember({ limits: { spare } });
  const bal = elect(a1);
  a1.step(propose(1));
  expect(takeSent(a1)).toEqual(expect.arrayContaining(['2a a2', '2a a3']));
  a1.receive('a3', { type: '2b', bal, slot: 1 });
  takeSent(a1);
  return { a1, bal };
}

describe('a leader', () => {
  it('proposes to the fastest quorum, and sends the chosen batches to the other followers at the next tick', () => {
    const { a1, bal } = leaderPreferringA3();
    for (const slot of [2, 3]) {
      a1.step(propose(slot));
      a1.receive('a3', { type: '2b', bal, slot });
    }
    expect(takeSent(a1)).toEqual(['2a a3', '2a a3']);
    a1.tick(1);
    const [chosen, ...rest] = a1.sent('chosen');
    expect(chosen).toMatchObject({ to: 'a2', from: 2, batches: [{ slot: 2 }, { slot: 3 }] });
    expect(rest).toEqual([]);
    a1.tick(1);
    expect(takeSent(a1)).toEqual(['heartbeat a2', 'heartbeat a3']);
  });

  it('falls back to the other followers when a vote is late, and then prefers those that respond', () => {
    const { a1, bal } = leaderPreferringA3();
    a1.step(propose(2));
    a1.step({ type: 'reminded' });
    expect(takeSent(a1)).toEqual(['2a a3']);
    a1.step({ type: 'reminded' });
    expect(takeSent(a1)).toEqual(['heartbeat a2', '2a a2']);
    a1.receive('a2', { type: '2b', bal, slot: 2 });
    a1.step(propose(3));
    expect(takeSent(a1)).toEqual(['2a a2']);
  });

  it('arms no slow-peer timer when it has sent to all followers', () => {
    const timers = [0, 1].map((spare) => {
      const { a1 } = leaderPreferringA3(spare);
      a1.step(propose(2));
      return a1.effects.filter(({ type }) => type === 'remind').length;
    });
    expect(timers).toEqual([1, 0]);
  });

  it('falls back to the other followers for a late heartbeat response too, and on a tick if the timer never fires', () => {
    const { a1, bal } = leaderPreferringA3();
    a1.step({ type: 'barrier', id: 2 });
    expect(takeSent(a1)).toEqual(['heartbeat a3']);
    a1.step({ type: 'reminded' });
    a1.step({ type: 'reminded' });
    const [heartbeat] = a1.sent('heartbeat');
    expect(heartbeat?.to).toBe('a2');
    a1.receive('a2', { type: 'alive', bal, round: heartbeat?.round ?? 0, executed: 1 });
    expect(a1.outcomes()).toEqual({ 2: 'executed' });
    a1.step(propose(3));
    expect(takeSent(a1)).toEqual(['2a a2']);
    a1.tick(2);
    expect(takeSent(a1)).toContain('2a a3');
  });

  it('keeps followers outside the preferred quorum from falling far behind', () => {
    const { a1, bal } = leaderPreferringA3();
    a1.step(propose(2, 'x'.repeat(300_000)));
    takeSent(a1);
    a1.receive('a3', { type: '2b', bal, slot: 2 });
    expect(takeSent(a1)).toEqual(['chosen a2', 'heartbeat a2', 'heartbeat a3']);
  });
});

describe('a follower', () => {
  it('accepts unsolicited chosen batches, and fetches only to fill a gap', () => {
    const a1 = createMember();
    const batch = (slot: number) => ({ bal: 1, slot, commands: [] });
    a1.receive('a2', { type: 'chosen', from: 1, batches: [batch(1), batch(2)] });
    expect([a1.replica.status.slot, takeSent(a1)]).toEqual([2, []]);
    // Slot 3 is missing, so slot 4 is not buffered.
    a1.receive('a2', { type: 'chosen', from: 4, batches: [batch(4)] });
    expect(a1.sent('fetch')).toMatchObject([{ to: 'a2', from: 3 }]);
    a1.receive('a2', { type: 'chosen', from: 3, batches: [batch(3)] });
    expect([a1.replica.status.slot, a1.sent('fetch')]).toMatchObject([3, [{ from: 4 }]]);
  });
});
