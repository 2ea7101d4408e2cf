import { type LogEffect, type LogInput, openReplica, type Replica } from '@synod/replica';
import { clusterOf } from '@synod/roles';
import { describe, expect, it } from 'vitest';
import { batch, lead, member, propose } from './member.js';

const ids = ['a1', 'a2', 'a3'];

/** Something that a member hears next: from another one, or from its own disk, which has written so far. */
interface Coming {
  readonly from: string;
  readonly to: string;
  readonly arrive: () => void;
}

/** Three members without a clock. What two of them say to each other arrives in its order. */
function trio(): {
  readonly take: (id: string, ...inputs: readonly LogInput[]) => void;
  /** Lets one thing arrive. @param chance which one. @returns whether there was any */
  readonly arrive: (chance?: number) => boolean;
  readonly leaders: () => readonly (string | undefined)[];
  readonly answers: Map<number, string>;
  /** Everybody who has come to lead, in this order. */
  readonly led: readonly string[];
} {
  const coming: Coming[] = [];
  const answers = new Map<number, string>();
  const led: string[] = [];
  const members = new Map<string, Replica>();
  const happen = (id: string, effects: readonly LogEffect[]): void => {
    for (const effect of effects) {
      if (effect.type === 'send') {
        const { to, message } = effect;
        coming.push({ from: id, to, arrive: () => take(to, { type: 'message', from: id, message }) });
      } else if (effect.type === 'answer') answers.set(effect.id, effect.outcome.type);
      else if (effect.type === 'leader' && effect.leader === id) led.push(id);
    }
  };
  const take = (id: string, ...inputs: readonly LogInput[]): void => {
    const { atOnce, afterSync } = (members.get(id) as Replica).step(...inputs);
    happen(id, atOnce);
    if (afterSync.length > 0) coming.push({ from: 'disk', to: id, arrive: () => happen(id, afterSync) });
  };
  for (const id of ids) members.set(id, openReplica({ id, cluster: clusterOf(ids), life: 1 }).replica);
  return {
    take,
    arrive(chance = 0) {
      const chosen = coming[Math.floor(chance * coming.length)];
      const first = coming.findIndex(({ from, to }) => from === chosen?.from && to === chosen.to);
      for (const next of coming.splice(first, first < 0 ? 0 : 1)) next.arrive();
      return first >= 0;
    },
    leaders: () => ids.map((id) => members.get(id)?.status.leader),
    answers,
    led,
  };
}

describe('a leader that hands over', () => {
  it('keeps no client waiting for a tick, whenever its command comes', () => {
    for (let seed = 0; seed < 40; seed += 1) {
      const { take, arrive, leaders, answers, led } = trio();
      let [state, commands] = [seed, 0];
      const chance = (): number => {
        state = (Math.imul(state, 48_271) + 11) & 0x7f_ff_ff_ff;
        return state / 2 ** 31;
      };
      take('a1', { type: 'lead' });
      while (arrive());
      take('a1', propose((commands += 1)), { type: 'hand-over', to: 'a2' });
      while (arrive(chance())) if (commands < 8 && chance() < 0.2) take('a1', propose((commands += 1)));
      expect([seed, led, leaders()]).toEqual([seed, ['a1', 'a2'], ['a2', 'a2', 'a2']]);
      expect([seed, [...answers.values()]]).toEqual([seed, Array(commands).fill('executed')]);
    }
  });

  it('tells the next one what is chosen, so that nobody votes for that again', () => {
    const a1 = member();
    const bal = lead(a1);
    a1.take(propose(1), propose(2));
    a1.hear('a3', { type: '2b', bal, slot: 1 });
    a1.take({ type: 'hand-over', to: 'a2' });
    expect(a1.sent('lead')).toMatchObject([{ bal, to: 'a2' }]);
    // It leads on, and asks nobody who leads.
    a1.hear('a2', { type: 'rejected', bal, maxBal: bal + 1 });
    expect(a1.replica.status.role).toBe('leading');
    a1.hear('a2', { type: '1a', bal: bal + 1, from: 1 });
    expect(a1.sent('chosen')).toEqual([
      { type: 'chosen', to: 'a2', from: 1, batches: [batch(bal, 1, 'c1', 'c2')] },
    ]);
  });
});
