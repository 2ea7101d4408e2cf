import { newWindow } from '@synod/multipaxos';
import type { LogInput, Outcome } from '@synod/replica';
import { clusterOf, quorumSystem } from '@synod/roles';
import { Host, type State } from './host.js';

/** Numbers from 0 up to 1 (excluded), the same for the same seed. */
function chanceFrom(seed: number): () => number {
  let state = Math.imul(seed + 1, 0x9e3779b9);
  return () => {
    state = (state + 0x6d2b79f5) | 0;
    let mixed = Math.imul(state ^ (state >>> 15), state | 1);
    mixed ^= mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61);
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32;
  };
}

export interface Played {
  readonly hosts: readonly Host[];
  /** The number of steps of ReplicatedLog.tla. */
  readonly actions: number;
  /** The commands that clients were told to be executed. */
  readonly executed: number;
  /** Everything that must not be, in sentences. */
  readonly wrong: readonly string[];
}

type Flying = { readonly from: string; readonly to: Host } & (
  | { readonly input: LogInput }
  | { readonly state: State }
);

interface Call {
  readonly by: Host;
  readonly command: string | undefined;
  /** The commands that were executed for certain when the client asked. */
  readonly after: number;
  /** `lost`: the node crashed before it answered. */
  outcome?: Outcome | 'lost';
}

/**
 * Runs a cluster in which everything can go wrong for a while, and then nothing does. Every step is held
 * against ReplicatedLog.tla, and every answer against the log.
 */
export function play(seed: number): Played {
  const chance = chanceFrom(seed);
  const pick = <T>(from: readonly T[]): T => from[Math.floor(chance() * from.length)] as T;
  const cluster = clusterOf(Array.from({ length: seed % 5 === 0 ? 5 : 3 }, (_, at) => `a${at + 1}`));
  const { acceptors } = cluster;
  const steps = 1400 * acceptors.length;
  const quorums = quorumSystem(cluster.quorums, acceptors).smallest();
  const judge = newWindow({ acceptors, quorums });
  const flying: Flying[] = [];
  const wrong: string[] = [];
  const calls: Call[] = [];
  let actions = 0;
  let known = 0;
  const hosts: Host[] = acceptors.map(
    (id) =>
      new Host(id, {
        options: {
          cluster,
          timing: { patience: { least: 3, most: 8 }, outcome: 40 },
          limits: { inFlight: 1 + (seed % 4), kept: seed % 3, batchBytes: 40, behindBytes: 3000 },
        },
        act(step) {
          actions += 1;
          const problem = judge.take(step);
          if (problem !== undefined)
            wrong.push(`${actions}, ${JSON.stringify(step)}: ${JSON.stringify(problem)}`);
        },
        send(from, effect) {
          const to = hosts.find((host) => host.id === effect.to) as Host;
          if (effect.type === 'send') {
            flying.push({
              from: from.id,
              to,
              input: { type: 'message', from: from.id, message: effect.message },
            });
          } else if (from.snapshot !== undefined) flying.push({ from: from.id, to, state: from.snapshot });
        },
        answer({ id, outcome }) {
          const call = calls[id - 1] as Call;
          if (call.outcome !== undefined) wrong.push(`call ${id} is answered twice`);
          call.outcome = outcome;
          if (outcome.type !== 'executed') return;
          if (outcome.index < call.after)
            wrong.push(`read ${id} misses ${call.after - outcome.index} commands`);
          known = Math.max(known, outcome.index);
        },
      }),
  );
  const call = (host: Host): void => {
    const isRead = chance() < 0.2;
    const id = calls.length + 1;
    const command = isRead ? undefined : `${host.id}-${id}`;
    calls.push({ by: host, command, after: isRead ? known : 0 });
    if (command === undefined) host.take({ type: 'barrier', id });
    else host.take({ type: 'propose', id, command: new TextEncoder().encode(command) });
  };
  const deliver = (at: number, isCalm: boolean): void => {
    const message = flying[at];
    if (message === undefined) return;
    if (isCalm || chance() >= 0.05) flying.splice(at, 1);
    const isLost = cut.has(`${message.from} ${message.to.id}`) || chance() < 0.1;
    if (isLost && !isCalm) return;
    if ('input' in message) message.to.take(message.input);
    else message.to.receive(message.state);
  };
  const cut = new Set<string>();
  const change = (host: Host): void => {
    const what = chance();
    if (what < 0.4) {
      host.crash(chance);
      for (const one of calls) if (one.by === host) one.outcome ??= 'lost';
    } else if (what < 0.7) cut.clear();
    else cut.add(`${host.id} ${pick(hosts).id}`);
  };
  for (const [at, host] of hosts.entries()) host.start(at);
  for (let step = 0; step < 2 * steps; step += 1) {
    const isCalm = step >= steps;
    const host = pick(hosts);
    const what = chance();
    if (host.replica === undefined) {
      if (isCalm || what < 0.02) host.start(hosts.length + step);
    } else if (!isCalm && what < 0.006) change(host);
    else if (host.isReminded && what < 0.02) {
      host.isReminded = false;
      host.take({ type: 'reminded' });
    } else if (what < 0.05) host.take({ type: 'tick', chance: chance() });
    else if (what < 0.1 && step < 1.5 * steps) call(host);
    else if (what < 0.3) host.sync();
    else if (what < 0.305) host.save();
    else if (what < 0.308) host.take({ type: 'hand-over', to: pick(acceptors) });
    else deliver(isCalm ? 0 : Math.floor(chance() ** 3 * flying.length), isCalm);
  }
  const { executed, wrong: answers } = judged(hosts, calls);
  return { hosts, actions, executed, wrong: [...wrong, ...answers] };
}

/** Holds what clients were told against the log. */
function judged(
  hosts: readonly Host[],
  calls: readonly Call[],
): { readonly executed: number; readonly wrong: readonly string[] } {
  const wrong: string[] = [];
  const logs = hosts.map(({ commands }) => commands);
  const log = logs.reduce((one, other) => (other.length > one.length ? other : one));
  const places = new Map(log.map((command, at) => [command, at + 1]));
  if (places.size < log.length) wrong.push('a command is executed twice');
  for (const [at, commands] of logs.entries())
    if (commands.some((command, place) => command !== log[place]))
      wrong.push(`${hosts[at]?.id} has another log`);
  let executed = 0;
  for (const [at, { command, outcome }] of calls.entries()) {
    if (outcome === undefined) wrong.push(`call ${at + 1} has no answer`);
    if (command === undefined || outcome === undefined || outcome === 'lost') continue;
    const place = places.get(command);
    if (outcome.type === 'executed') executed += 1;
    if (outcome.type === 'executed' ? outcome.index !== place : outcome.type === 'not-executed' && place)
      wrong.push(`${command} is at ${place}, and its client was told ${JSON.stringify(outcome)}`);
  }
  return { executed, wrong };
}
