import { newWindow } from '@synod/multipaxos';
import type { LogInput, Outcome } from '@synod/replica';
import { clusterOf } from '@synod/roles';
import { quorumSystem } from '@synod/roles/internal';
import { Host, type Snapshot } from './host.js';

/** A seeded generator of random numbers in [0, 1). */
function seededRandom(seed: number): () => number {
  let state = Math.imul(seed + 1, 0x9e3779b9);
  return () => {
    state = (state + 0x6d2b79f5) | 0;
    let mixed = Math.imul(state ^ (state >>> 15), state | 1);
    mixed ^= mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61);
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32;
  };
}

export interface SimulationResult {
  readonly hosts: readonly Host[];
  /** The number of ReplicatedLog.tla actions taken. */
  readonly actions: number;
  /** The number of commands acknowledged as executed. */
  readonly executed: number;
  /** A description of each violation. */
  readonly violations: readonly string[];
}

type Packet = { readonly from: string; readonly to: Host } & (
  | { readonly input: LogInput }
  | { readonly state: Snapshot }
);

interface Call {
  readonly host: Host;
  readonly command: string | undefined;
  /** For a read, the highest index acknowledged before it started. */
  readonly minIndex: number;
  /** `lost`: the node crashed before it responded. */
  outcome?: Outcome | 'lost';
}

/**
 * Runs a cluster with random faults, followed by a fault-free period. Every action is checked against
 * ReplicatedLog.tla, and every client response is checked against the replicated log.
 */
export function simulate(seed: number): SimulationResult {
  const random = seededRandom(seed);
  const pick = <T>(items: readonly T[]): T => items[Math.floor(random() * items.length)] as T;
  const cluster = clusterOf(Array.from({ length: seed % 5 === 0 ? 5 : 3 }, (_, i) => `a${i + 1}`));
  const { acceptors } = cluster;
  const steps = 1400 * acceptors.length;
  const quorums = quorumSystem(cluster.quorums, acceptors).smallest();
  const checker = newWindow({ acceptors, quorums });
  const inFlight: Packet[] = [];
  const violations: string[] = [];
  const calls: Call[] = [];
  let actions = 0;
  let acknowledged = 0;
  const hosts: Host[] = acceptors.map(
    (id) =>
      new Host(id, {
        options: {
          cluster,
          timing: { electionTimeout: { min: 3, max: 8 }, requestTimeout: 40 },
          limits: { inFlight: 1 + (seed % 4), kept: seed % 3, batchBytes: 40, behindBytes: 3000 },
        },
        trace(step) {
          actions += 1;
          const problem = checker.take(step);
          if (problem !== undefined)
            violations.push(`${actions}, ${JSON.stringify(step)}: ${JSON.stringify(problem)}`);
        },
        send(from, effect) {
          const to = hosts.find((host) => host.id === effect.to) as Host;
          if (effect.type === 'send') {
            inFlight.push({
              from: from.id,
              to,
              input: { type: 'message', from: from.id, message: effect.message },
            });
          } else if (from.snapshot !== undefined) inFlight.push({ from: from.id, to, state: from.snapshot });
        },
        respond({ id, outcome }) {
          const call = calls[id - 1] as Call;
          if (call.outcome !== undefined) violations.push(`call ${id} received two responses`);
          call.outcome = outcome;
          if (outcome.type !== 'executed') return;
          if (outcome.index < call.minIndex)
            violations.push(`read ${id} is stale by ${call.minIndex - outcome.index} commands`);
          acknowledged = Math.max(acknowledged, outcome.index);
        },
      }),
  );
  const call = (host: Host): void => {
    const isRead = random() < 0.2;
    const id = calls.length + 1;
    const command = isRead ? undefined : `${host.id}-${id}`;
    calls.push({ host, command, minIndex: isRead ? acknowledged : 0 });
    if (command === undefined) host.step({ type: 'barrier', id });
    else host.step({ type: 'propose', id, command: new TextEncoder().encode(command) });
  };
  const deliver = (i: number, isHealed: boolean): void => {
    const message = inFlight[i];
    if (message === undefined) return;
    if (isHealed || random() >= 0.05) inFlight.splice(i, 1);
    const isLost = brokenLinks.has(`${message.from} ${message.to.id}`) || random() < 0.1;
    if (isLost && !isHealed) return;
    if ('input' in message) message.to.step(message.input);
    else message.to.receive(message.state);
  };
  const brokenLinks = new Set<string>();
  const injectFault = (host: Host): void => {
    const roll = random();
    if (roll < 0.4) {
      host.crash(random);
      for (const pending of calls) if (pending.host === host) pending.outcome ??= 'lost';
    } else if (roll < 0.7) brokenLinks.clear();
    else brokenLinks.add(`${host.id} ${pick(hosts).id}`);
  };
  for (const [i, host] of hosts.entries()) host.start(i);
  for (let step = 0; step < 2 * steps; step += 1) {
    const isHealed = step >= steps;
    const host = pick(hosts);
    const roll = random();
    if (host.replica === undefined) {
      if (isHealed || roll < 0.02) host.start(hosts.length + step);
    } else if (!isHealed && roll < 0.006) injectFault(host);
    else if (host.isTimerArmed && roll < 0.02) {
      host.isTimerArmed = false;
      host.step({ type: 'reminded' });
    } else if (roll < 0.05) host.step({ type: 'tick', chance: random() });
    else if (roll < 0.1 && step < 1.5 * steps) call(host);
    else if (roll < 0.3) host.sync();
    else if (roll < 0.305) host.takeSnapshot();
    else if (roll < 0.308) host.step({ type: 'hand-over', to: pick(acceptors) });
    else deliver(isHealed ? 0 : Math.floor(random() ** 3 * inFlight.length), isHealed);
  }
  const { executed, violations: outcomeViolations } = checkOutcomes(hosts, calls);
  return { hosts, actions, executed, violations: [...violations, ...outcomeViolations] };
}

/** Checks the clients' outcomes against the log. */
function checkOutcomes(
  hosts: readonly Host[],
  calls: readonly Call[],
): { readonly executed: number; readonly violations: readonly string[] } {
  const violations: string[] = [];
  const logs = hosts.map(({ commands }) => commands);
  const log = logs.reduce((a, b) => (b.length > a.length ? b : a));
  const indexes = new Map(log.map((command, i) => [command, i + 1]));
  if (indexes.size < log.length) violations.push('a command was executed twice');
  for (const [i, commands] of logs.entries())
    if (commands.some((command, position) => command !== log[position]))
      violations.push(`the log of ${hosts[i]?.id} has diverged`);
  let executed = 0;
  for (const [i, { command, outcome }] of calls.entries()) {
    if (outcome === undefined) violations.push(`call ${i + 1} received no response`);
    if (command === undefined || outcome === undefined || outcome === 'lost') continue;
    const position = indexes.get(command);
    if (outcome.type === 'executed') executed += 1;
    if (
      outcome.type === 'executed' ? outcome.index !== position : outcome.type === 'not-executed' && position
    )
      violations.push(`${command} is at ${position}, but its client received ${JSON.stringify(outcome)}`);
  }
  return { executed, violations };
}
