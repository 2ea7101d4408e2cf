import { type LogEffect, type LogInput, openReplica, type Replica } from '@synod/replica';
import { clusterOf } from '@synod/roles';
import { describe, expect, it } from 'vitest';
import { batch, createMember, elect, propose } from './member.js';

const ids = ['a1', 'a2', 'a3'];

/** A pending delivery: a message from another member, or a completed disk sync. */
interface Delivery {
  readonly from: string;
  readonly to: string;
  readonly deliver: () => void;
}

/** Three members without a clock. Each link delivers messages in FIFO order. */
function threeMembers(): {
  readonly step: (id: string, ...inputs: readonly LogInput[]) => void;
  /** Performs one pending delivery, selected by `random`. Returns false if there was none. */
  readonly deliver: (random?: number) => boolean;
  readonly leaders: () => readonly (string | undefined)[];
  readonly outcomes: Map<number, string>;
  /** The members that became leader, in order. */
  readonly elected: readonly string[];
} {
  const pending: Delivery[] = [];
  const outcomes = new Map<number, string>();
  const elected: string[] = [];
  const members = new Map<string, Replica>();
  const runEffects = (id: string, effects: readonly LogEffect[]): void => {
    for (const effect of effects) {
      if (effect.type === 'send') {
        const { to, message } = effect;
        pending.push({ from: id, to, deliver: () => step(to, { type: 'message', from: id, message }) });
      } else if (effect.type === 'answer') outcomes.set(effect.id, effect.outcome.type);
      else if (effect.type === 'leader' && effect.leader === id) elected.push(id);
    }
  };
  const step = (id: string, ...inputs: readonly LogInput[]): void => {
    const { atOnce, afterSync } = (members.get(id) as Replica).step(...inputs);
    runEffects(id, atOnce);
    if (afterSync.length > 0)
      pending.push({ from: 'disk', to: id, deliver: () => runEffects(id, afterSync) });
  };
  for (const id of ids) members.set(id, openReplica({ id, cluster: clusterOf(ids), life: 1 }).replica);
  return {
    step,
    deliver(random = 0) {
      const picked = pending[Math.floor(random * pending.length)];
      const first = pending.findIndex(({ from, to }) => from === picked?.from && to === picked.to);
      for (const next of pending.splice(first, first < 0 ? 0 : 1)) next.deliver();
      return first >= 0;
    },
    leaders: () => ids.map((id) => members.get(id)?.status.leader),
    outcomes,
    elected,
  };
}

describe('a leadership transfer', () => {
  it('completes every command without waiting for a tick, whenever the command arrives', () => {
    for (let seed = 0; seed < 40; seed += 1) {
      const { step, deliver, leaders, outcomes, elected } = threeMembers();
      let [state, commands] = [seed, 0];
      const random = (): number => {
        state = (Math.imul(state, 48_271) + 11) & 0x7f_ff_ff_ff;
        return state / 2 ** 31;
      };
      step('a1', { type: 'lead' });
      while (deliver());
      step('a1', propose((commands += 1)), { type: 'hand-over', to: 'a2' });
      while (deliver(random())) if (commands < 8 && random() < 0.2) step('a1', propose((commands += 1)));
      expect([seed, elected, leaders()]).toEqual([seed, ['a1', 'a2'], ['a2', 'a2', 'a2']]);
      expect([seed, [...outcomes.values()]]).toEqual([seed, Array(commands).fill('executed')]);
    }
  });

  it('sends the transferee the chosen batches, so that they are not proposed again', () => {
    const a1 = createMember();
    const bal = elect(a1);
    a1.step(propose(1), propose(2));
    a1.receive('a3', { type: '2b', bal, slot: 1 });
    a1.step({ type: 'hand-over', to: 'a2' });
    expect(a1.sent('lead')).toMatchObject([{ bal, to: 'a2' }]);
    // The leader keeps its leadership and starts no pre-vote.
    a1.receive('a2', { type: 'rejected', bal, maxBal: bal + 1 });
    expect(a1.replica.status.role).toBe('leading');
    a1.receive('a2', { type: '1a', bal: bal + 1, from: 1 });
    expect(a1.sent('chosen')).toEqual([
      { type: 'chosen', to: 'a2', from: 1, batches: [batch(bal, 1, 'c1', 'c2')] },
    ]);
  });
});

describe('a member that is barred from leadership', () => {
  it('never campaigns, even on request, but still votes', () => {
    const a1 = createMember();
    a1.step({ type: 'ineligible', isOn: true }, { type: 'lead' });
    a1.receive('a2', { type: '2a', bal: 1, slot: 1, batch: batch(1, 1, 'x'), chosen: 0 });
    expect(a1.sent('2b')).toHaveLength(1);
    a1.receive('a2', { type: 'lead', bal: 1 });
    a1.tick(200);
    expect([...a1.sent('ask'), ...a1.sent('1a')]).toEqual([]);
    a1.step({ type: 'ineligible', isOn: false });
    a1.tick(1);
    expect(a1.sent('ask')).toHaveLength(2);
  });

  it('does not keep the others from electing a leader if it has compacted further', () => {
    const a1 = createMember();
    a1.step({ type: 'lead' });
    const bal = a1.replica.status.ballot;
    a1.receive('a2', { type: '1b', bal, base: 5, votes: [] });
    expect(a1.replica.status.role).toBe('preparing');
    a1.receive('a3', { type: '1b', bal, base: 0, votes: [] });
    expect(a1.replica.status.role).toBe('leading');
  });

  it('steps down if no transfer succeeds, although its followers respond', () => {
    const a1 = createMember();
    const bal = elect(a1);
    a1.step({ type: 'ineligible', isOn: true });
    expect(a1.replica.status.role).toBe('leading');
    for (let round = 0; round < 200; round += 1) {
      a1.receive('a2', { type: 'alive', bal, round, executed: 0 });
      a1.tick(1);
    }
    expect(a1.replica.status.role).toBe('follower');
  });
});
