import {
  type LogEffect,
  type LogInput,
  type LogMessage,
  type LogRecord,
  openReplica,
  type Replica,
} from '@synod/replica';
import { type Cluster, type NodeId } from '@synod/roles';
import { validateOptions } from '../errors.js';
import {
  acceptorState,
  commandName,
  type MultiPaxosState,
  proposedCommand,
  type SentMessage,
  traceMessage,
} from './log-state.js';
import { clusterOfModel, subsets } from './model.js';

/** The constants of a bounded model of MultiPaxosLeader.tla. */
export interface LogModel {
  readonly acceptors: readonly NodeId[];
  readonly quorums: readonly (readonly NodeId[])[];
  /** The model's ballots are 0..lastBallot, and its slots are 1..lastSlot. */
  readonly lastBallot: number;
  readonly lastSlot: number;
  readonly noop: string;
}

/** Options of {@link logAdapter}. */
export interface DriveLogOptions {
  /**
   * Whether to crash all acceptors and restore them from their WALs before each step. Default: false. Leaders are not
   * restarted, because they would abandon their ballot and Phase2a could never happen.
   */
  readonly restart?: boolean;
  /** Replaces the implementation from `@synod/replica`, for example with a seeded bug. */
  readonly openReplica?: typeof openReplica;
}

const optionNames: Record<keyof DriveLogOptions, true> = { restart: true, openReplica: true };

/** An `Adapter` of `@synod/conformance` for model-based testing of replicas. */
export interface LogAdapter {
  reset(): void;
  /** Tries to perform an action, and returns whether a replica took it. */
  step(action: string, params: unknown): boolean;
  /** The values of all variables of MultiPaxos.tla. */
  observe(): MultiPaxosState;
}

export interface Leader {
  member: Member;
  /**
   * Proposals (2a) that the leader has made but the adapter has not put on the network yet. The leader sends them all
   * together, whereas the model takes one step per slot, in any order.
   */
  outbox: readonly SentMessage[];
}

/** The simulated cluster: its members and a lossless network. */
export interface World {
  readonly model: LogModel;
  readonly acceptors: Map<NodeId, Member>;
  /** Each ballot has a dedicated leader, because the model can start any ballot at any time. */
  readonly leaders: readonly Leader[];
  readonly network: Map<string, SentMessage>;
}

/**
 * Creates an adapter that drives `@synod/replica` through the steps of a bounded model of MultiPaxosLeader.tla. The
 * adapter provides only the clients and the network, which retains every message and delivers it on demand. The replicas
 * make all protocol decisions, and a step that no replica takes is rejected.
 *
 * @throws RangeError for an unknown option
 */
export function logAdapter(model: LogModel, options: DriveLogOptions = {}): LogAdapter {
  validateOptions(options, optionNames, 'logAdapter');
  const { restart = false, openReplica: open = openReplica } = options;
  let world = startWorld(model, open);
  return {
    reset() {
      world = startWorld(model, open);
    },
    step(action, params) {
      if (restart) for (const [id, member] of world.acceptors) world.acceptors.set(id, restartMember(member));
      return performAction(world, action, params);
    },
    observe: () => observe(world),
  };
}

/** Tries to perform an action, and returns whether a member took it. */
export function performAction(world: World, action: string, params: unknown): boolean {
  const { a = '', b = -1, s = 0, v = '' } = parametersOf(action, params);
  if (action === 'Phase1a') return phase1a(world, b);
  if (action === 'Phase1b') return deliverToAcceptor(world, a, ({ type, bal }) => type === '1a' && bal === b);
  if (action === 'Phase2a') return phase2a(world, b, s, v);
  if (proposedCommand(world.network.values(), b, s, world.model.noop) !== v) return false;
  return deliverToAcceptor(
    world,
    a,
    (message) => message.type === '2a' && message.bal === b && message.slot === s,
  );
}

interface LogParameters {
  readonly a?: NodeId;
  readonly b?: number;
  readonly s?: number;
  readonly v?: string;
}

/** Parameters are passed by name, or by position if the model renames the action. */
function parametersOf(action: string, params: unknown): LogParameters {
  if (!Array.isArray(params)) return params as LogParameters;
  const names = { Phase1a: 'b', Phase1b: 'ab', Phase2a: 'bsv', Phase2b: 'absv' }[action] ?? '';
  return Object.fromEntries(params.map((value, i) => [names[i] ?? '', value]));
}

export function startWorld(model: LogModel, open: typeof openReplica): World {
  const cluster = clusterOfModel(model);
  const start = (id: NodeId): Member => startMember(id, cluster, open);
  return {
    model,
    acceptors: new Map(cluster.acceptors.map((id) => [id, start(id)])),
    leaders: cluster.proposers.map((id) => ({ member: start(id), outbox: [] })),
    network: new Map(),
  };
}

/**
 * Phase1a: the election timeout expires and all acceptors grant the pre-vote. If the ballot has already started, this
 * is a stuttering step that repeats the 1a.
 */
function phase1a({ model, leaders, network }: World, bal: number): boolean {
  const leader = leaders[bal];
  if (leader === undefined) return false;
  // `consent` is the message type of a pre-vote response.
  const preVote = { type: 'consent', yes: true, maxBal: -1, executed: 0 } as const;
  const preVotes = model.acceptors.map((id) => received(id, preVote));
  if ([...network.values()].some(({ message }) => message.type === '1a' && message.bal === bal)) return true;
  const effects = applyInputs(leader.member, [{ type: 'tick', chance: 0 }, ...preVotes]);
  send(network, sentMessages(leader.member, effects));
  return reportsAction(effects, 'Phase1a', { b: bal });
}

/**
 * Phase1b or Phase2b: delivers a message to an acceptor. The acceptor's new state is kept even if it takes no step, so
 * that the test can check that the state is unchanged. A repeated vote is a stuttering step, for which the acceptor
 * reports no action.
 */
function deliverToAcceptor(
  { acceptors, network }: World,
  id: NodeId,
  matches: (message: SentMessage['message']) => boolean,
): boolean {
  const member = acceptors.get(id);
  const request = [...network.values()].find(({ message }) => matches(message));
  if (member === undefined || request === undefined) return false;
  const effects = applyInputs(member, [received(request.from, request.message)]);
  const sent = sentMessages(member, effects);
  const isRepeatedVote =
    sent.length > 0 && sent.every((entry) => entry.message.type === '2b' && network.has(keyOf(entry)));
  send(network, sent);
  return isRepeatedVote || effects.some(({ type }) => type === 'action');
}

/**
 * Phase2a: tries every subset of the promises (1b). The leader first re-proposes the values that those promises report
 * as accepted. If there are none, a client submits the command.
 */
function phase2a({ model, leaders, network }: World, bal: number, slot: number, val: string): boolean {
  const leader = leaders[bal];
  if (leader === undefined) return false;
  const isExpected = ({ message }: SentMessage): boolean =>
    message.type === '2a' && message.slot === slot && commandName(message.batch, model.noop) === val;
  const release = (outbox: readonly SentMessage[], member: Member): boolean => {
    const expected = outbox.find(isExpected);
    if (expected === undefined) return false;
    leader.member = member;
    leader.outbox = outbox.filter((entry) => entry !== expected);
    send(network, [expected]);
    return true;
  };
  if (leader.outbox.length > 0) return release(leader.outbox, leader.member);
  const command = { type: 'propose', id: slot, command: new TextEncoder().encode(val) } as const;
  const promises = [...network.values()].filter(
    ({ message }) => message.type === '1b' && message.bal === bal,
  );
  for (const delivered of subsets(promises)) {
    const member = cloneMember(leader.member);
    const proposalsAfter = (inputs: readonly LogInput[]): readonly SentMessage[] =>
      sentMessages(member, applyInputs(member, inputs)).filter(({ message }) => message.type === '2a');
    let proposals = proposalsAfter(delivered.map(({ from, message }) => received(from, message)));
    if (proposals.length === 0 && val !== model.noop) proposals = proposalsAfter([command]);
    if (release(proposals, member)) return true;
  }
  return false;
}

/** The distinct MultiPaxos.tla messages that a member sent. */
export function sentMessages({ id }: Member, effects: readonly LogEffect[]): readonly SentMessage[] {
  const sent = new Map<string, SentMessage>();
  for (const effect of effects) {
    if (effect.type !== 'send') continue;
    const { message } = effect;
    if (!['1a', '1b', '2a', '2b'].includes(message.type)) continue;
    const entry = { from: id, message: message as SentMessage['message'] };
    sent.set(keyOf(entry), entry);
  }
  return [...sent.values()];
}

function send(network: World['network'], sent: readonly SentMessage[]): void {
  for (const entry of sent) network.set(keyOf(entry), entry);
}

/** This key is unique, because a node sends at most one message per type, ballot and slot. */
function keyOf({ from, message }: SentMessage): string {
  return `${from} ${message.type} ${message.bal} ${'slot' in message ? message.slot : ''}`;
}

function reportsAction(effects: readonly LogEffect[], action: string, params: object): boolean {
  return effects.some(
    (effect) =>
      effect.type === 'action' &&
      effect.action === action &&
      JSON.stringify(effect.params) === JSON.stringify(params),
  );
}

export function observe({ model, acceptors, network }: World): MultiPaxosState {
  const { lastSlot, noop } = model;
  const states = Array.from(acceptors, ([id, member]) => {
    return [id, acceptorState(member.replica.checkpoint(), lastSlot, noop)] as const;
  });
  const sent = [...network.values()];
  return {
    maxBal: Object.fromEntries(states.map(([id, { maxBal }]) => [id, maxBal])),
    accepted: Object.fromEntries(states.map(([id, { accepted }]) => [id, accepted])),
    msgs: { '#set': sent.map((entry) => traceMessage(entry, sent, lastSlot, noop)) },
  };
}

/** A running replica and its history: its WAL at startup, and all inputs since then. */
export interface Member {
  readonly id: NodeId;
  readonly cluster: Cluster;
  readonly open: typeof openReplica;
  readonly wal: readonly LogRecord[];
  readonly inputs: LogInput[];
  readonly replica: Replica;
}

function startMember(
  id: NodeId,
  cluster: Cluster,
  open: typeof openReplica,
  wal: readonly LogRecord[] = [],
): Member {
  // A ballot can start on the first tick, and its leader never steps down.
  const timing = { electionTimeout: { min: 1, max: Number.MAX_SAFE_INTEGER }, resend: 1 };
  const { replica } = open({ id, cluster, life: 1, timing }, { records: wal });
  return { id, cluster, open, wal, inputs: [], replica };
}

/** Crashes a member and restores it from its WAL. */
function restartMember({ id, cluster, open, replica }: Member): Member {
  return startMember(id, cluster, open, replica.checkpoint());
}

/** Clones a member by replaying its history, so that inputs can be tried without changing the original. */
export function cloneMember({ id, cluster, open, wal, inputs }: Member): Member {
  const copy = startMember(id, cluster, open, wal);
  applyInputs(copy, inputs);
  return copy;
}

/** Applies inputs in order and returns all effects. Syncs complete immediately. */
export function applyInputs(
  { id, replica, inputs }: Member,
  newInputs: readonly LogInput[],
): readonly LogEffect[] {
  const effects: LogEffect[] = [];
  const queue = [...newInputs];
  inputs.push(...newInputs);
  for (let next = queue.shift(); next !== undefined; next = queue.shift()) {
    const { atOnce: immediate, afterSync } = replica.step(next);
    const loopback: LogInput[] = [];
    for (const effect of [...immediate, ...afterSync]) {
      if (effect.type === 'send' && effect.to === id) loopback.push(received(id, effect.message));
      else effects.push(effect);
    }
    queue.unshift(...loopback);
  }
  return effects;
}

export function received(from: NodeId, message: LogMessage): LogInput {
  return { type: 'message', from, message };
}
