import {
  type Batch,
  type LogEffect,
  type LogInput,
  type LogMessage,
  type LogRecord,
  openReplica,
  type Recovered,
  type Replica,
  type ReplicaOptions,
} from '@synod/replica';
import { clusterOf } from '@synod/roles';

type Sent<T extends LogMessage['type']> = LogMessage & { readonly type: T };

/** One member, `a1` of three. The test speaks for the others, and for its disk. */
export interface TestedMember {
  readonly replica: Replica;
  readonly records: LogRecord[];
  /** Everything that it did since the last look. */
  effects: LogEffect[];
  /** While it hangs, nothing becomes durable. */
  hangs: boolean;
  take(...inputs: readonly LogInput[]): void;
  hear(from: string, ...messages: readonly LogMessage[]): void;
  /** Time goes by. Returns the number of ticks after which it sent such a message. */
  wait(ticks: number, until?: LogMessage['type']): number;
  /** Returns the messages of a type that it sent since the last look, and forgets all effects. */
  sent<T extends LogMessage['type']>(type: T): readonly (Sent<T> & { readonly to: string })[];
  /** The answers to clients since the last look, by their numbers. */
  answers(): Readonly<Record<number, string>>;
}

export function member(options: Partial<ReplicaOptions> = {}, recovered?: Recovered): TestedMember {
  const cluster = clusterOf(['a1', 'a2', 'a3']);
  const { replica, start } = openReplica({ id: 'a1', cluster, life: 1, ...options }, recovered);
  let waiting: LogEffect[] = [];
  const happen = (effects: readonly LogEffect[]): void => {
    for (const effect of effects) {
      if (effect.type !== 'send' || effect.to !== 'a1') tested.effects.push(effect);
      else tested.take({ type: 'message', from: 'a1', message: effect.message });
    }
  };
  const tested: TestedMember = {
    replica,
    records: [],
    effects: [...start.atOnce],
    hangs: false,
    take(...inputs) {
      const { atOnce, records, afterSync } = replica.step(...inputs);
      happen(atOnce);
      tested.records.push(...records);
      waiting.push(...afterSync);
      if (tested.hangs) return;
      const durable = waiting;
      waiting = [];
      happen(durable);
    },
    hear(from, ...messages) {
      for (const message of messages) tested.take({ type: 'message', from, message });
    },
    wait(ticks, until) {
      for (let tick = 1; tick <= ticks; tick += 1) {
        tested.take({ type: 'tick', chance: 0.5 });
        const isSent = tested.effects.some(
          (effect) => effect.type === 'send' && effect.message.type === until,
        );
        if (isSent) return tick;
      }
      return ticks;
    },
    sent(type) {
      const found = tested.effects.flatMap((effect) =>
        effect.type === 'send' && effect.message.type === type
          ? [{ ...(effect.message as Sent<typeof type>), to: effect.to }]
          : [],
      );
      tested.effects = [];
      return found;
    },
    answers() {
      const found = tested.effects.flatMap((effect) =>
        effect.type === 'answer' ? [[effect.id, effect.outcome.type] as const] : [],
      );
      return Object.fromEntries(found);
    },
  };
  return tested;
}

/** Lets the member lead in its next ballot: `a2` would take part, and reports these votes. */
export function lead(tested: TestedMember, votes: Sent<'1b'>['votes'] = [], base = 0): number {
  tested.wait(20, 'ask');
  const { slot: executed } = tested.replica.status;
  tested.hear('a2', { type: 'consent', yes: true, maxBal: -1, executed });
  const bal = tested.sent('1a')[0]?.bal ?? -1;
  tested.hear('a2', { type: '1b', bal, base, votes });
  return bal;
}

export function propose(id: number, command = `c${id}`): LogInput {
  return { type: 'propose', id, command: new TextEncoder().encode(command) };
}

export function batch(bal: number, slot: number, ...commands: readonly string[]): Batch {
  return { bal, slot, commands: commands.map((command) => new TextEncoder().encode(command)) };
}
