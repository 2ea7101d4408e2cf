import { describe, expect, it } from 'vitest';
import { lead, member, propose, type TestedMember } from './member.js';

/** The members that were sent a message of each type since the last look: `2a a2`. */
function told(tested: TestedMember): readonly string[] {
  const all = tested.effects.flatMap((effect) =>
    effect.type === 'send' ? [`${effect.message.type} ${effect.to}`] : [],
  );
  tested.effects = [];
  return all;
}

/** A leader of three that asks nobody more than it must, unless told otherwise, and whose first batch a3 has voted for. */
function preferring(spare = 0): { readonly a1: TestedMember; readonly bal: number } {
  const a1 = member({ limits: { spare } });
  const bal = lead(a1);
  a1.take(propose(1));
  expect(told(a1)).toEqual(expect.arrayContaining(['2a a2', '2a a3']));
  a1.hear('a3', { type: '2b', bal, slot: 1 });
  told(a1);
  return { a1, bal };
}

describe('a leader', () => {
  it('asks those for votes that answered first, and gives the others what was chosen at the next tick', () => {
    const { a1, bal } = preferring();
    for (const slot of [2, 3]) {
      a1.take(propose(slot));
      a1.hear('a3', { type: '2b', bal, slot });
    }
    expect(told(a1)).toEqual(['2a a3', '2a a3']);
    a1.wait(1);
    const [given, ...more] = a1.sent('chosen');
    expect(given).toMatchObject({ to: 'a2', from: 2, batches: [{ slot: 2 }, { slot: 3 }] });
    expect(more).toEqual([]);
    a1.wait(1);
    expect(told(a1)).toEqual(['heartbeat a2', 'heartbeat a3']);
  });

  it('asks the others when an answer is late, and prefers those that give one', () => {
    const { a1, bal } = preferring();
    a1.take(propose(2));
    a1.take({ type: 'reminded' });
    expect(told(a1)).toEqual(['2a a3']);
    a1.take({ type: 'reminded' });
    expect(told(a1)).toEqual(['heartbeat a2', '2a a2']);
    a1.hear('a2', { type: '2b', bal, slot: 2 });
    a1.take(propose(3));
    expect(told(a1)).toEqual(['2a a2']);
  });

  it('need not be reminded of late votes where it has asked all', () => {
    const reminders = [0, 1].map((spare) => {
      const { a1 } = preferring(spare);
      a1.take(propose(2));
      return a1.effects.filter(({ type }) => type === 'remind').length;
    });
    expect(reminders).toEqual([1, 0]);
  });

  it('asks the others for a late confirmation, too, and without a reminder at a tick', () => {
    const { a1, bal } = preferring();
    a1.take({ type: 'barrier', id: 2 });
    expect(told(a1)).toEqual(['heartbeat a3']);
    a1.take({ type: 'reminded' });
    a1.take({ type: 'reminded' });
    const [question] = a1.sent('heartbeat');
    expect(question?.to).toBe('a2');
    a1.hear('a2', { type: 'alive', bal, round: question?.round ?? 0, executed: 1 });
    expect(a1.answers()).toEqual({ 2: 'executed' });
    a1.take(propose(3));
    expect(told(a1)).toEqual(['2a a2']);
    a1.wait(2);
    expect(told(a1)).toContain('2a a3');
  });

  it('does not let the others fall far behind', () => {
    const { a1, bal } = preferring();
    a1.take(propose(2, 'x'.repeat(300_000)));
    told(a1);
    a1.hear('a3', { type: '2b', bal, slot: 2 });
    expect(told(a1)).toEqual(['chosen a2', 'heartbeat a2', 'heartbeat a3']);
  });
});

describe('a follower', () => {
  it('takes chosen batches that it did not ask for, and asks for nothing more', () => {
    const a1 = member();
    const batch = (slot: number) => ({ bal: 1, slot, commands: [] });
    a1.hear('a2', { type: 'chosen', from: 1, batches: [batch(1), batch(2)] });
    expect([a1.replica.status.slot, told(a1)]).toEqual([2, []]);
    // Slot 3 is missing: what comes behind it would only fill the memory.
    a1.hear('a2', { type: 'chosen', from: 4, batches: [batch(4)] });
    expect(a1.sent('fetch')).toMatchObject([{ to: 'a2', from: 3 }]);
    a1.hear('a2', { type: 'chosen', from: 3, batches: [batch(3)] });
    expect([a1.replica.status.slot, a1.sent('fetch')]).toMatchObject([3, [{ from: 4 }]]);
  });
});
