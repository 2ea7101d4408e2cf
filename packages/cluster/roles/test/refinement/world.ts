import assert from 'node:assert/strict';
import {
  type Action,
  addSentMessage,
  type Cluster,
  type Effect,
  type Message,
  missingActions,
  type NodeId,
  type NodeState,
  node,
  noMessages,
  type PaxosState,
  paxosState,
  type Role,
  type SentMessages,
  updateTracedBallots,
} from '../../src/index.js';
import { createHost, durableState, type Host, readyEffects } from './host.js';
import { type Specification, specificationOf } from './specification.js';

export interface Packet {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly message: Message;
}

/** A simulated cluster in which every step is checked against the specification. */
export interface World {
  readonly cluster: Cluster;
  readonly hosts: readonly Host[];
  readonly specification: Specification;
  /** The messages in flight. */
  packets: Packet[];
  msgs: SentMessages;
  /** The kinds of events that occurred, so that tests can check their coverage. */
  readonly seenEvents: Set<string>;
}

export type NodeFactory = (id: NodeId, cluster: Cluster) => Role<NodeState>;

export function createWorld(
  cluster: Cluster,
  values: readonly string[],
  createNode: NodeFactory = node,
): World {
  const { acceptors, proposers, learners } = cluster;
  const ids = [...new Set([...acceptors, ...proposers, ...learners])];
  return {
    cluster,
    hosts: ids.map((id) => createHost(id, createNode(id, cluster))),
    specification: specificationOf(cluster, values),
    packets: [],
    msgs: noMessages,
    seenEvents: new Set(),
  };
}

/** The state of Paxos.tla that the durable records represent. */
export function mappedState({ cluster, hosts, msgs }: World): PaxosState {
  const durable = hosts
    .filter(({ id }) => cluster.acceptors.includes(id))
    .map((host) => [host.id, durableState(host, cluster)] as const);
  return paxosState(new Map(durable), msgs);
}

/** Makes one more record durable, and checks the action that it represents. */
export function sync(world: World, host: Host): void {
  const before = mappedState(world);
  host.durable += 1;
  const [action, ...rest] = missingActions(host.id, host.records.slice(0, host.durable), host.traced);
  assert.ok(action !== undefined && rest.length === 0, `a record of ${host.id} is not one step`);
  host.traced = updateTracedBallots(host.traced, action);
  checkAction(world, before, action);
}

/** Runs a node's ready effects. */
export function release(world: World, host: Host): void {
  for (const effect of readyEffects(host)) runEffect(world, host, effect);
  if (host.durable === host.records.length && host.state?.acceptor !== undefined) {
    const { acceptor } = host.state;
    assert.deepEqual(
      acceptor,
      durableState(host, world.cluster),
      `${host.id} has state that is not in its WAL`,
    );
  }
}

function runEffect(world: World, host: Host, effect: Exclude<Effect, { type: 'persist' }>): void {
  switch (effect.type) {
    case 'action': {
      world.seenEvents.add(effect.action);
      if (effect.action === 'Phase2a') checkAction(world, mappedState(world), effect);
      // The other actions were taken when their records became durable.
      else assert.ok(isSent(world, effect), `${text(effect)} has no matching WAL record`);
      return;
    }
    case 'send': {
      const { message } = effect;
      world.packets.push({ from: host.id, to: effect.to, message });
      world.seenEvents.add(message.type);
      if (!isPaxosMessage(message)) return;
      assert.ok(
        world.msgs.has(JSON.stringify(message)),
        `${host.id} sent ${text(message)}, which no action produced`,
      );
      return;
    }
    case 'timer':
      host.timers.set(effect.timer.of, effect.timer);
      return;
    case 'learned':
    case 'undecided':
      world.seenEvents.add(effect.type);
      checkLearned(world, host, effect);
      return;
    case 'exhausted':
      assert.fail(`${host.id} has run out of ballots`);
  }
}

function checkLearned(world: World, { id }: Host, effect: Effect & { type: 'learned' | 'undecided' }): void {
  const chosen = world.specification.chosen(mappedState(world));
  if (effect.type === 'learned') {
    const isCorrect = chosen.some(({ bal, val }) => bal <= effect.bal && val === effect.val);
    assert.ok(isCorrect, `${id} reports that ${effect.val} is chosen`);
  } else {
    const isCorrect = chosen.every(({ bal }) => bal >= effect.bal);
    assert.ok(isCorrect, `${id} reports that nothing is chosen below ${effect.bal}`);
  }
}

function checkAction(world: World, before: PaxosState, action: Action): void {
  world.msgs = addSentMessage(world.msgs, action);
  const isStep = world.specification.allows(before, action, mappedState(world));
  assert.ok(isStep, `${text(action)} is not a step of Paxos.tla in ${JSON.stringify(before)}`);
}

function isSent({ msgs }: World, action: Action): boolean {
  return addSentMessage(msgs, action) === msgs;
}

function isPaxosMessage({ type }: Message): boolean {
  return ['1a', '1b', '2a', '2b'].includes(type);
}

function text(value: Action | Message): string {
  return JSON.stringify(value);
}
