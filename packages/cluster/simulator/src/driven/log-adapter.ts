import {
  type LogEffect,
  type LogInput,
  type LogMessage,
  type LogRecord,
  openReplica,
  type Replica,
} from '@synod/replica';
import { type Cluster, type NodeId } from '@synod/roles';
import { refuseUnknown } from '../simulator-errors.js';
import {
  acceptorState,
  type MultiPaxosState,
  namedIn,
  nameOf,
  type Sent,
  traceMessage,
} from './driven-log-state.js';
import { clusterOfModel, subsets } from './driven-roles.js';

/** The constants of a bounded model of MultiPaxosLeader.tla. */
export interface LogModel {
  readonly acceptors: readonly NodeId[];
  readonly quorums: readonly (readonly NodeId[])[];
  /** The last of the model's ballots 0, 1, 2, … and of its slots 1, 2, 3, … */
  readonly lastBallot: number;
  readonly lastSlot: number;
  readonly noop: string;
}

/** Options for driving the members of a log. */
export interface DriveLogOptions {
  /**
   * Whether all acceptors crash before each step and start again from their ledgers (default: no). A leader that
   * crashed would give up its ballot, and there would be no Phase2a.
   */
  readonly restart?: boolean;
  /** Another state machine than that of `@synod/replica`, for example with a mistake that driving must find. */
  readonly openReplica?: typeof openReplica;
}

const optionNames: Record<keyof DriveLogOptions, true> = { restart: true, openReplica: true };

/** Makes the members of a log take steps. It is an `Adapter` of `@synod/conformance`. */
export interface LogAdapter {
  reset(): void;
  /** Whether a member takes the step. */
  step(action: string, params: unknown): boolean;
  /** The values of all variables of MultiPaxos.tla. */
  observe(): MultiPaxosState;
}

export interface Leader {
  member: Member;
  /** Batches that it has named and nobody has seen yet. All of them leave at one time, in any order. */
  outbox: readonly Sent[];
}

/** The members, and a network that loses nothing. */
export interface World {
  readonly model: LogModel;
  readonly acceptors: Map<NodeId, Member>;
  /** Each ballot has a leader of its own, because in the model any ballot may begin at any time. */
  readonly leaders: readonly Leader[];
  readonly network: Map<string, Sent>;
}

/**
 * Drives members of `@synod/replica` through steps of a bounded model of MultiPaxosLeader.tla. This code is only the
 * network, which keeps every message that was ever sent and delivers it on demand, and the clients. The members decide
 * for themselves what to do. A step that no member takes is refused.
 */
export function logAdapter(model: LogModel, options: DriveLogOptions = {}): LogAdapter {
  refuseUnknown(options, optionNames, 'logAdapter');
  const { restart = false, openReplica: open = openReplica } = options;
  let world = startWorld(model, open);
  return {
    reset() {
      world = startWorld(model, open);
    },
    step(action, params) {
      if (restart) for (const [id, member] of world.acceptors) world.acceptors.set(id, restarted(member));
      return stepIn(world, action, params);
    },
    observe: () => observe(world),
  };
}

/** Whether a member takes the step. */
export function stepIn(world: World, action: string, params: unknown): boolean {
  const { a = '', b = -1, s = 0, v = '' } = parametersOf(action, params);
  if (action === 'Phase1a') return phase1a(world, b);
  if (action === 'Phase1b') return answer(world, a, ({ type, bal }) => type === '1a' && bal === b);
  if (action === 'Phase2a') return phase2a(world, b, s, v);
  if (namedIn(world.network.values(), b, s, world.model.noop) !== v) return false;
  return answer(world, a, (message) => message.type === '2a' && message.bal === b && message.slot === s);
}

interface LogParameters {
  readonly a?: NodeId;
  readonly b?: number;
  readonly s?: number;
  readonly v?: string;
}

/** Parameters come by their names, or in the order of the module where a model renames the action. */
function parametersOf(action: string, params: unknown): LogParameters {
  if (!Array.isArray(params)) return params as LogParameters;
  const names = { Phase1a: 'b', Phase1b: 'ab', Phase2a: 'bsv', Phase2b: 'absv' }[action] ?? '';
  return Object.fromEntries(params.map((value, at) => [names[at] ?? '', value]));
}

export function startWorld(model: LogModel, open: typeof openReplica): World {
  const cluster = clusterOfModel(model);
  const start = (id: NodeId): Member => started(id, cluster, open);
  return {
    model,
    acceptors: new Map(cluster.acceptors.map((id) => [id, start(id)])),
    leaders: cluster.proposers.map((id) => ({ member: start(id), outbox: [] })),
    network: new Map(),
  };
}

/** Phase1a: time goes by, and everybody would take part. Once the ballot has begun, the network repeats the message. */
function phase1a({ model, leaders, network }: World, bal: number): boolean {
  const leader = leaders[bal];
  if (leader === undefined) return false;
  const consent = { type: 'consent', yes: true, maxBal: -1, executed: 0 } as const;
  const consents = model.acceptors.map((id) => received(id, consent));
  if ([...network.values()].some(({ message }) => message.type === '1a' && message.bal === bal)) return true;
  const effects = give(leader.member, [{ type: 'tick', chance: 0 }, ...consents]);
  send(network, sentIn(leader.member, effects));
  return hasTaken(effects, 'Phase1a', { b: bal });
}

/**
 * Phase1b or Phase2b: delivers a message to an acceptor. Its new state is kept even if it takes no step: an acceptor
 * that must not answer must stay as it was. It may vote again, which changes nothing: then it names no action.
 */
function answer(
  { acceptors, network }: World,
  id: NodeId,
  isAsked: (message: Sent['message']) => boolean,
): boolean {
  const member = acceptors.get(id);
  const asked = [...network.values()].find(({ message }) => isAsked(message));
  if (member === undefined || asked === undefined) return false;
  const effects = give(member, [received(asked.from, asked.message)]);
  const sent = sentIn(member, effects);
  const isAgain =
    sent.length > 0 && sent.every((one) => one.message.type === '2b' && network.has(keyOf(one)));
  send(network, sent);
  return isAgain || effects.some(({ type }) => type === 'action');
}

/**
 * Phase2a: any of the promises may have arrived so far. The leader names what they constrain, all at one time; then a
 * client wants a command, and the leader names that.
 */
function phase2a({ model, leaders, network }: World, bal: number, slot: number, val: string): boolean {
  const leader = leaders[bal];
  if (leader === undefined) return false;
  const isWanted = ({ message }: Sent): boolean =>
    message.type === '2a' && message.slot === slot && nameOf(message.batch, model.noop) === val;
  const take = (outbox: readonly Sent[], member: Member): boolean => {
    const wanted = outbox.find(isWanted);
    if (wanted === undefined) return false;
    leader.member = member;
    leader.outbox = outbox.filter((one) => one !== wanted);
    send(network, [wanted]);
    return true;
  };
  if (leader.outbox.length > 0) return take(leader.outbox, leader.member);
  const command = { type: 'propose', id: slot, command: new TextEncoder().encode(val) } as const;
  const promises = [...network.values()].filter(
    ({ message }) => message.type === '1b' && message.bal === bal,
  );
  for (const arrived of subsets(promises)) {
    const member = copyOf(leader.member);
    const namedBy = (inputs: readonly LogInput[]): readonly Sent[] =>
      sentIn(member, give(member, inputs)).filter(({ message }) => message.type === '2a');
    let named = namedBy(arrived.map(({ from, message }) => received(from, message)));
    if (named.length === 0 && val !== model.noop) named = namedBy([command]);
    if (take(named, member)) return true;
  }
  return false;
}

/** The messages of MultiPaxos.tla that a member sent, each once. */
export function sentIn({ id }: Member, effects: readonly LogEffect[]): readonly Sent[] {
  const sent = new Map<string, Sent>();
  for (const effect of effects) {
    if (effect.type !== 'send') continue;
    const { message } = effect;
    if (!['1a', '1b', '2a', '2b'].includes(message.type)) continue;
    const one = { from: id, message: message as Sent['message'] };
    sent.set(keyOf(one), one);
  }
  return [...sent.values()];
}

function send(network: World['network'], sent: readonly Sent[]): void {
  for (const one of sent) network.set(keyOf(one), one);
}

/** No node sends two messages of one type for one slot in one ballot. */
function keyOf({ from, message }: Sent): string {
  return `${from} ${message.type} ${message.bal} ${'slot' in message ? message.slot : ''}`;
}

function hasTaken(effects: readonly LogEffect[], action: string, params: object): boolean {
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
    msgs: { '#set': sent.map((one) => traceMessage(one, sent, lastSlot, noop)) },
  };
}

/** A running member of the log, and its past: its ledger when it started, and all inputs since. */
export interface Member {
  readonly id: NodeId;
  readonly cluster: Cluster;
  readonly open: typeof openReplica;
  readonly ledger: readonly LogRecord[];
  readonly inputs: LogInput[];
  readonly replica: Replica;
}

function started(
  id: NodeId,
  cluster: Cluster,
  open: typeof openReplica,
  ledger: readonly LogRecord[] = [],
): Member {
  // A ballot may begin at the first tick, and its leader never gives it up.
  const timing = { patience: { least: 1, most: Number.MAX_SAFE_INTEGER }, resend: 1 };
  const { replica } = open({ id, cluster, life: 1, timing }, { records: ledger });
  return { id, cluster, open, ledger, inputs: [], replica };
}

/** Crashes a member, and starts it again with its ledger. */
function restarted({ id, cluster, open, replica }: Member): Member {
  return started(id, cluster, open, replica.checkpoint());
}

/** Another member with the same past, to find out what this one would do. */
export function copyOf({ id, cluster, open, ledger, inputs }: Member): Member {
  const copy = started(id, cluster, open, ledger);
  give(copy, inputs);
  return copy;
}

/** Gives a member inputs, one after the other. Returns everything that it did. Its disk writes at once. */
export function give({ id, replica, inputs }: Member, more: readonly LogInput[]): readonly LogEffect[] {
  const effects: LogEffect[] = [];
  const coming = [...more];
  inputs.push(...more);
  for (let next = coming.shift(); next !== undefined; next = coming.shift()) {
    const { atOnce, afterSync } = replica.step(next);
    const own: LogInput[] = [];
    for (const effect of [...atOnce, ...afterSync]) {
      if (effect.type === 'send' && effect.to === id) own.push(received(id, effect.message));
      else effects.push(effect);
    }
    coming.unshift(...own);
  }
  return effects;
}

export function received(from: NodeId, message: LogMessage): LogInput {
  return { type: 'message', from, message };
}
