import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import type { Cluster } from '../../src/index.js';
import { crash, type Host, restart, stepHost } from './host.js';
import { type MakeNode, mapped, openWorld, type Packet, release, sync, type World } from './world.js';

/** A random event: its kind, its target, and the role's random number. */
interface Choice {
  readonly kind: number;
  readonly which: number;
  readonly chance: number;
}

export const choices: fc.Arbitrary<readonly Choice[]> = fc.array(
  fc.record({
    kind: fc.nat(99),
    which: fc.nat(),
    chance: fc.double({ min: 0, max: 1, maxExcluded: true, noNaN: true }),
  }),
  { minLength: 250, maxLength: 400, size: 'max' },
);

const values: readonly string[] = ['A', 'K', 'M'];

/**
 * Applies random events to a cluster, and checks it against the specification after each.
 *
 * @returns the kinds of events that occurred
 */
export function run(cluster: Cluster, all: readonly Choice[], make?: MakeNode): ReadonlySet<string> {
  const world = openWorld(cluster, values, make);
  for (const choice of all) {
    const before = JSON.stringify(mapped(world));
    const { happened, msgs } = world;
    const move = moveOf(choice.kind);
    move(world, choice);
    // Durable records and 2a messages were checked when they occurred.
    const isStuttering = move !== durable && world.msgs === msgs;
    if (isStuttering)
      assert.equal(
        JSON.stringify(mapped(world)),
        before,
        'a step without an action must be a stuttering step',
      );
    happened.add(move.name);
  }
  return world.happened;
}

type Move = (world: World, choice: Choice) => void;

/** Most moves deliver a message or write a record. */
function moveOf(kind: number): Move {
  if (kind < 40) return deliver;
  if (kind < 60) return durable;
  if (kind < 80) return runEffects;
  if (kind < 84) return lose;
  if (kind < 88) return duplicate;
  if (kind < 93) return timeout;
  if (kind < 95) return propose;
  if (kind < 96) return query;
  return kind < 98 ? crashed : restarted;
}

function deliver(world: World, { which, chance }: Choice): void {
  const packet = pick(world.packets, which);
  if (packet === undefined) return;
  world.packets = world.packets.filter((other) => other !== packet);
  const { from, message } = packet;
  for (const host of world.hosts) {
    if (host.id === packet.to) stepHost(host, { type: 'message', from, message, chance });
  }
}

function durable(world: World, { which }: Choice): void {
  const host = pick(
    world.hosts.filter(
      (candidate) => candidate.durable < candidate.records.length && candidate.state !== undefined,
    ),
    which,
  );
  if (host !== undefined) sync(world, host);
}

function runEffects(world: World, { which }: Choice): void {
  const host = pick(
    world.hosts.filter((candidate) => candidate.state !== undefined && candidate.queue.size > 0),
    which,
  );
  if (host !== undefined) release(world, host);
}

function lose(world: World, { which }: Choice): void {
  const packet = pick(world.packets, which);
  world.packets = world.packets.filter((other) => other !== packet);
}

function duplicate(world: World, { which }: Choice): void {
  const packet: Packet | undefined = pick(world.packets, which);
  if (packet !== undefined) world.packets.push({ ...packet });
}

function timeout(world: World, { which, chance }: Choice): void {
  const waiting = world.hosts.flatMap((host) => [...host.timers.values()].map((timer) => ({ host, timer })));
  const due = pick(waiting, which);
  if (due === undefined) return;
  due.host.timers.delete(due.timer.of);
  stepHost(due.host, { type: 'timeout', timer: due.timer, chance });
}

function propose(world: World, { which, chance }: Choice): void {
  const host = world.hosts.find(({ id }) => id === pick(world.cluster.proposers, which));
  const value = pick(values, which) ?? '';
  if (host !== undefined) stepHost(host, { type: 'propose', value, chance });
}

function query(world: World, { which, chance }: Choice): void {
  const host = world.hosts.find(({ id }) => id === pick(world.cluster.learners, which));
  if (host !== undefined) stepHost(host, { type: 'query', chance });
}

function crashed(world: World, { which }: Choice): void {
  const host = pick(running(world, true), which);
  if (host !== undefined) crash(host);
}

function restarted(world: World, { which }: Choice): void {
  const host = pick(running(world, false), which);
  if (host !== undefined) restart(host);
}

function running({ hosts }: World, up: boolean): readonly Host[] {
  return hosts.filter(({ state }) => (state !== undefined) === up);
}

function pick<T>(among: readonly T[], which: number): T | undefined {
  return among[which % among.length];
}
