import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import type { Cluster } from '../../src/index.js';
import { crash, type Host, restart, stepHost } from './host.js';
import {
  createWorld,
  mappedState,
  type NodeFactory,
  type Packet,
  release,
  sync,
  type World,
} from './world.js';

/** A random event: its kind, its target, and the random number passed to the role. */
interface Choice {
  readonly kind: number;
  readonly target: number;
  readonly chance: number;
}

export const choices: fc.Arbitrary<readonly Choice[]> = fc.array(
  fc.record({
    kind: fc.nat(99),
    target: fc.nat(),
    chance: fc.double({ min: 0, max: 1, maxExcluded: true, noNaN: true }),
  }),
  { minLength: 250, maxLength: 400, size: 'max' },
);

const values: readonly string[] = ['A', 'K', 'M'];

/**
 * Applies random events to a cluster, and checks it against the specification after each event.
 *
 * @returns the kinds of events that occurred
 */
export function run(
  cluster: Cluster,
  schedule: readonly Choice[],
  createNode?: NodeFactory,
): ReadonlySet<string> {
  const world = createWorld(cluster, values, createNode);
  for (const choice of schedule) {
    const before = JSON.stringify(mappedState(world));
    const { seenEvents, msgs } = world;
    const handler = handlerFor(choice.kind);
    handler(world, choice);
    // Durable records and 2a messages were checked when they occurred.
    const isStuttering = handler !== syncRecord && world.msgs === msgs;
    if (isStuttering)
      assert.equal(
        JSON.stringify(mappedState(world)),
        before,
        'a step without an action must be a stuttering step',
      );
    seenEvents.add(handler.name);
  }
  return world.seenEvents;
}

type EventHandler = (world: World, choice: Choice) => void;

/** Most events deliver a message or write a record. */
function handlerFor(kind: number): EventHandler {
  if (kind < 40) return deliver;
  if (kind < 60) return syncRecord;
  if (kind < 80) return runEffects;
  if (kind < 84) return lose;
  if (kind < 88) return duplicate;
  if (kind < 93) return timeout;
  if (kind < 95) return propose;
  if (kind < 96) return query;
  return kind < 98 ? crashHost : restartHost;
}

function deliver(world: World, { target, chance }: Choice): void {
  const packet = pick(world.packets, target);
  if (packet === undefined) return;
  world.packets = world.packets.filter((other) => other !== packet);
  const { from, message } = packet;
  for (const host of world.hosts) {
    if (host.id === packet.to) stepHost(host, { type: 'message', from, message, chance });
  }
}

function syncRecord(world: World, { target }: Choice): void {
  const host = pick(
    world.hosts.filter(
      (candidate) => candidate.durable < candidate.records.length && candidate.state !== undefined,
    ),
    target,
  );
  if (host !== undefined) sync(world, host);
}

function runEffects(world: World, { target }: Choice): void {
  const host = pick(
    world.hosts.filter((candidate) => candidate.state !== undefined && candidate.queue.size > 0),
    target,
  );
  if (host !== undefined) release(world, host);
}

function lose(world: World, { target }: Choice): void {
  const packet = pick(world.packets, target);
  world.packets = world.packets.filter((other) => other !== packet);
}

function duplicate(world: World, { target }: Choice): void {
  const packet: Packet | undefined = pick(world.packets, target);
  if (packet !== undefined) world.packets.push({ ...packet });
}

function timeout(world: World, { target, chance }: Choice): void {
  const waiting = world.hosts.flatMap((host) => [...host.timers.values()].map((timer) => ({ host, timer })));
  const due = pick(waiting, target);
  if (due === undefined) return;
  due.host.timers.delete(due.timer.of);
  stepHost(due.host, { type: 'timeout', timer: due.timer, chance });
}

function propose(world: World, { target, chance }: Choice): void {
  const host = world.hosts.find(({ id }) => id === pick(world.cluster.proposers, target));
  const value = pick(values, target) ?? '';
  if (host !== undefined) stepHost(host, { type: 'propose', value, chance });
}

function query(world: World, { target, chance }: Choice): void {
  const host = world.hosts.find(({ id }) => id === pick(world.cluster.learners, target));
  if (host !== undefined) stepHost(host, { type: 'query', chance });
}

function crashHost(world: World, { target }: Choice): void {
  const host = pick(hostsByStatus(world, true), target);
  if (host !== undefined) crash(host);
}

function restartHost(world: World, { target }: Choice): void {
  const host = pick(hostsByStatus(world, false), target);
  if (host !== undefined) restart(host);
}

function hostsByStatus({ hosts }: World, up: boolean): readonly Host[] {
  return hosts.filter(({ state }) => (state !== undefined) === up);
}

function pick<T>(items: readonly T[], target: number): T | undefined {
  return items[target % items.length];
}
