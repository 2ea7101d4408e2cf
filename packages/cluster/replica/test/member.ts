import {
  type Batch,
  type LogEffect,
  type LogInput,
  type LogMessage,
  type LogRecord,
  openReplica,
  type RecoveredState,
  type Replica,
  type ReplicaOptions,
} from '@synod/replica';
import { clusterOf } from '@synod/roles';

type MessageOfType<T extends LogMessage['type']> = LogMessage & { readonly type: T };

/** Member `a1` of a three-member cluster. The test plays the other two members and the disk. */
export interface TestMember {
  readonly replica: Replica;
  readonly records: LogRecord[];
  /** The effects emitted since this list was last cleared. */
  effects: LogEffect[];
  /** While set, nothing becomes durable. */
  diskStalled: boolean;
  step(...inputs: readonly LogInput[]): void;
  receive(from: string, ...messages: readonly LogMessage[]): void;
  /** Runs up to `ticks` ticks, and stops once a message of type `until` is sent. Returns the number of ticks run. */
  tick(ticks: number, until?: LogMessage['type']): number;
  /** Returns the sent messages of one type, and clears all effects. */
  sent<T extends LogMessage['type']>(type: T): readonly (MessageOfType<T> & { readonly to: string })[];
  /** The outcomes among the current effects, by request ID. */
  outcomes(): Readonly<Record<number, string>>;
}

export function createMember(options: Partial<ReplicaOptions> = {}, recovered?: RecoveredState): TestMember {
  const cluster = clusterOf(['a1', 'a2', 'a3']);
  const { replica, start } = openReplica({ id: 'a1', cluster, life: 1, ...options }, recovered);
  let waiting: LogEffect[] = [];
  const runEffects = (effects: readonly LogEffect[]): void => {
    for (const effect of effects) {
      if (effect.type !== 'send' || effect.to !== 'a1') member.effects.push(effect);
      else member.step({ type: 'message', from: 'a1', message: effect.message });
    }
  };
  const member: TestMember = {
    replica,
    records: [],
    effects: [...start.atOnce],
    diskStalled: false,
    step(...inputs) {
      const { atOnce, records, afterSync } = replica.step(...inputs);
      runEffects(atOnce);
      member.records.push(...records);
      waiting.push(...afterSync);
      if (member.diskStalled) return;
      const durable = waiting;
      waiting = [];
      runEffects(durable);
    },
    receive(from, ...messages) {
      for (const message of messages) member.step({ type: 'message', from, message });
    },
    tick(ticks, until) {
      for (let count = 1; count <= ticks; count += 1) {
        member.step({ type: 'tick', chance: 0.5 });
        const isSent = member.effects.some(
          (effect) => effect.type === 'send' && effect.message.type === until,
        );
        if (isSent) return count;
      }
      return ticks;
    },
    sent(type) {
      const matches = member.effects.flatMap((effect) =>
        effect.type === 'send' && effect.message.type === type
          ? [{ ...(effect.message as MessageOfType<typeof type>), to: effect.to }]
          : [],
      );
      member.effects = [];
      return matches;
    },
    outcomes() {
      const matches = member.effects.flatMap((effect) =>
        effect.type === 'answer' ? [[effect.id, effect.outcome.type] as const] : [],
      );
      return Object.fromEntries(matches);
    },
  };
  return member;
}

/** Elects the member leader: `a2` grants the pre-vote and reports `votes` in its promise. Returns the new ballot. */
export function elect(member: TestMember, votes: MessageOfType<'1b'>['votes'] = [], base = 0): number {
  member.tick(20, 'ask');
  const { slot: executed } = member.replica.status;
  member.receive('a2', { type: 'consent', yes: true, maxBal: -1, executed });
  const bal = member.sent('1a')[0]?.bal ?? -1;
  member.receive('a2', { type: '1b', bal, base, votes });
  return bal;
}

export function propose(id: number, command = `c${id}`): LogInput {
  return { type: 'propose', id, command: new TextEncoder().encode(command) };
}

export function batch(bal: number, slot: number, ...commands: readonly string[]): Batch {
  return { bal, slot, commands: commands.map((command) => new TextEncoder().encode(command)) };
}
