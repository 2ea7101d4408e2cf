import { clusterOf } from '@synod/roles';
import { randomNumbers } from '@synod/spec/internal';
import { describe, expect, it } from 'vitest';
import { type LogWorld, openLogWorld } from '../../src/index.js';
import { deliverAll } from '../../src/log/deliver-all.js';
import type { InFlightPacket } from '../../src/log/network.js';
import { expectConforms } from './scenario.js';

/** With the default tick of 50 ms, a stop waits for at most 2 s. */
const limitTicks = 40;
const electionTicks = 6;

/** One member's graceful stop, from the end of its leadership transfer. */
interface Stop {
  admits(message: InFlightPacket['message']): boolean;
  /** @param ticks the time since the stop began */
  mayLeave(ticks: number): boolean;
}

type Rule = (world: LogWorld, node: string, lastProposalSeen: number) => Stop;

const drain: Rule = (world, node) => {
  world.node(node).step({ type: 'drain' });
  return {
    admits: () => true,
    mayLeave: (ticks) => ticks > limitTicks || world.node(node).replica.status.drain?.isDone === true,
  };
};

/** The rule of release 1.6.0: stop voting, wait for a read barrier, and as the leader for one more heartbeat. */
const release160: Rule = (world, node, lastProposalSeen) => {
  world.apply({ move: 'read', node });
  const barrier = world.journal.requests.at(-1);
  let leaveAt: number | undefined;
  return {
    admits: ({ type }) => type !== '2a',
    mayLeave(ticks) {
      const { slot, index, leader, role } = world.node(node).replica.status;
      const outcome = barrier?.outcome;
      const hasCaughtUp = outcome !== undefined && (outcome.type !== 'executed' || index >= outcome.index);
      if (hasCaughtUp && slot >= lastProposalSeen) leaveAt ??= ticks + (role === 'leading' ? 2 : 0);
      if (leaveAt !== undefined) return ticks >= leaveAt;
      return ticks > (leader === undefined ? electionTicks : limitTicks);
    },
  };
};

interface Result {
  /** The number of acknowledged commands that some quorum has in none of its final snapshots. */
  readonly lost: number;
  /** The members that left with a vote or a chosen slot unsettled. */
  readonly unsettled: readonly string[];
}

/**
 * Stops all members under load. Messages and syncs take a random time, and one member's process or disk stalls.
 *
 * @param stallTicks the longest stall
 */
function fullStop(rule: Rule, size: number, seed: number, stallTicks: number): Result {
  const random = randomNumbers(seed);
  const below = (limit: number): number => Math.floor(random() * limit);
  const ids = Array.from({ length: size }, (_, i) => `n${i + 1}`);
  const world = openLogWorld(clusterOf(ids));
  const status = (id: string) => world.node(id).replica.status;
  while (!ids.every((id) => status(id).leader !== undefined)) {
    for (const node of ids) world.apply({ move: 'tick', node, chance: random() });
    deliverAll(world);
  }
  const spread = [1, 3, 30][below(3)] ?? 1;
  const stopAt = new Map(ids.map((id) => [id, 3 + below(spread)]));
  const victim = random() < 0.5 ? status('n1').leader : ids[below(size)];
  const stall = { from: 2 + below(spread + 2), ticks: below(stallTicks + 1), isDisk: random() < 0.5 };
  const stops = new Map<string, Stop & { ticks: number }>();
  const transferEnds = new Map<string, number>();
  const lastProposalSeen = new Map<string, number>();
  const snapshots = new Map<string, number>();
  const unsettled: string[] = [];
  let commands = 0;

  const advanceStop = (node: string, now: number): void => {
    const { role, members, index, drain: progress } = status(node);
    const stop = stops.get(node);
    if (stop?.mayLeave(stop.ticks) === true) {
      snapshots.set(node, index);
      if (progress !== undefined && progress.owedThrough > progress.settledThrough) unsettled.push(node);
      world.apply({ move: 'crash', node });
    }
    if (stop !== undefined || now < (stopAt.get(node) ?? 0)) return;
    if (role === 'leading' && !transferEnds.has(node)) {
      world.node(node).step({ type: 'hand-over', to: members[below(size - 1)]?.id ?? '' });
      transferEnds.set(node, now + 4);
    }
    if (now >= (transferEnds.get(node) ?? 0))
      stops.set(node, { ...rule(world, node, lastProposalSeen.get(node) ?? 0), ticks: 0 });
  };

  for (let now = 0; snapshots.size < size; now += 1) {
    expect(now).toBeLessThan(40 + stallTicks + limitTicks);
    const isStalled = (id: string) => id === victim && now >= stall.from && now < stall.from + stall.ticks;
    const runs = (id: string) => world.node(id).up && (stall.isDisk || !isStalled(id));
    for (const node of ids.filter(runs)) {
      world.apply({ move: 'tick', node, chance: random() });
      const stop = stops.get(node);
      if (stop !== undefined) stop.ticks += 1;
    }
    for (let step = 0; step < 12 * size; step += 1) {
      const node = ids[below(size)] ?? '';
      if (!runs(node)) continue;
      // Each connection delivers in order.
      const from = ids[below(size)];
      for (const packet of world.network.flights.filter((one) => one.to === node && one.from === from)) {
        const { message } = packet;
        const isAdmitted = stops.get(node)?.admits(message) ?? true;
        if (isAdmitted && message.type === '2a')
          lastProposalSeen.set(node, Math.max(lastProposalSeen.get(node) ?? 0, message.slot));
        world.apply({ move: isAdmitted ? 'deliver' : 'lose', ...world.network.nameOf(packet) });
      }
      if (random() < 0.1) world.apply({ move: 'propose', node, commands: [`c${(commands += 1)}`] });
      if (!isStalled(node) && random() < 0.7) world.apply({ move: 'sync', node });
      // A member flushes its write-ahead log before it leaves.
      if (!stops.has(node) || !world.node(node).isDirty) advanceStop(node, now);
    }
  }
  expectConforms(world.run());
  const acknowledged = world.journal.requests.map(({ command, outcome }) =>
    command !== undefined && outcome?.type === 'executed' ? outcome.index : 0,
  );
  const bestOfWorstQuorum = [...snapshots.values()].toSorted((a, b) => a - b)[Math.floor(size / 2)] ?? 0;
  return { lost: acknowledged.filter((index) => index > bestOfWorstQuorum).length, unsettled };
}

const seeds = Array.from({ length: 150 }, (_, seed) => seed);

describe.each([3, 5])('a full stop of %i members', (size) => {
  const losingSeeds = (rule: Rule) => seeds.filter((seed) => fullStop(rule, size, seed, 20).lost > 0);

  it('leaves each acknowledged command in a snapshot of every quorum', () => {
    expect(losingSeeds(drain)).toEqual([]);
  });

  it('does not under the rule of 1.6.0', () => {
    expect(losingSeeds(release160)).not.toEqual([]);
  });

  it('reports every loss after a stall that outlasts the stop', () => {
    const losses = seeds.map((seed) => fullStop(drain, size, seed, 150)).filter(({ lost }) => lost > 0);
    expect(losses.filter(({ unsettled }) => unsettled.length === 0)).toEqual([]);
  });
});
