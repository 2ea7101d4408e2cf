import type { Cluster, Effect, LedgerRecord, Message, NodeId, PaxosState } from '@synod/roles';
import { deployed, type Protocol } from '../simulation/deployed-protocols.js';
import { refuseUnknown } from '../simulator-errors.js';
import { factsOf, Journal } from './paxos-journal.js';
import { type NodeEnvironment, PaxosNode } from './paxos-node.js';
import {
  find,
  type InFlight,
  type MessageName,
  type Move,
  type Run,
  type Schedule,
  type SimulatedEvent,
  type Violation,
} from './paxos-run.js';

/** The results of a move. */
export interface MoveResult {
  /** The message that the move names. */
  readonly message: Message | undefined;
  /** The records that were given to the node's disk. */
  readonly written: readonly LedgerRecord[];
  /** The effects that took place, in their order, including those that had waited for the disk. */
  readonly effects: readonly Exclude<Effect, { readonly type: 'persist' }>[];
  /** The events that were written to the trace. */
  readonly events: readonly SimulatedEvent[];
}

export interface WorldOptions {
  /**
   * The part of the state that an event has: the part that its node sees (default), or all of it. The whole
   * state is right only in the total order of events.
   */
  readonly observe?: 'own' | 'all' | undefined;
  readonly protocol?: Protocol | undefined;
  /** Called after every move that was made. */
  readonly onMove?: ((move: Move, happened: MoveResult) => void) | undefined;
}

const names: Record<keyof WorldOptions, true> = { observe: true, protocol: true, onMove: true };

/** A node, seen from outside. */
export type NodeView = Readonly<
  Pick<PaxosNode, 'id' | 'up' | 'takesPart' | 'state' | 'disk' | 'waiting' | 'timer' | 'records'>
>;

/**
 * A cluster in one process: its nodes, their disks, and the messages between them. Nothing happens in it
 * without a move.
 */
export interface World {
  readonly cluster: Cluster;
  readonly nodes: readonly NodeId[];
  /** The messages on their way, the oldest first. */
  readonly messages: readonly InFlight[];
  readonly violations: readonly Violation[];
  /** Makes a move. Returns false if it is impossible; then nothing has changed. */
  apply(move: Move): boolean;
  /** @throws RangeError if there is no such node */
  node(id: NodeId): NodeView;
  /** The joint state of the nodes as a state of Paxos.tla. */
  state(): PaxosState;
  /** The run so far. */
  run(seed?: number): Run;
}

/** The events that a scheduler needs to hear of, to decide when they lead to something. */
export interface Hooks {
  sent(flight: InFlight): void;
  timer(node: NodeId, of: 'proposer' | 'learner', id: number, delay: number): void;
  wrote(node: NodeId): void;
}

const unheard: Hooks = { sent: () => {}, timer: () => {}, wrote: () => {} };

/** Opens a new cluster. All its nodes are running. */
export function openWorld(cluster: Cluster, options: WorldOptions = {}): World {
  return hookedWorld(cluster, options, unheard);
}

export function hookedWorld(cluster: Cluster, options: WorldOptions, hooks: Hooks): World {
  refuseUnknown(options, names, 'openWorld');
  const { protocol = deployed, observe = 'own', onMove } = options;
  const { nodes } = factsOf(cluster);
  const moves: Move[] = [];
  const messages: InFlight[] = [];
  const journal = new Journal(cluster, () => moves.length, observe === 'all');
  let written: LedgerRecord[] = [];
  let effects: MoveResult['effects'][number][] = [];
  const push = (flight: InFlight): void => {
    messages.push(flight);
    hooks.sent(flight);
  };
  const around: NodeEnvironment = {
    journal,
    send: (from, to, message, clock) => push({ from, to, message, clock }),
    timer: (node, of, id, delay) => hooks.timer(node, of, id, delay),
    wrote(node, record) {
      if (onMove !== undefined) written.push(record);
      hooks.wrote(node);
    },
    took(_, effect) {
      if (onMove !== undefined) effects.push(effect);
    },
  };
  const hosts = new Map(nodes.map((id) => [id, new PaxosNode(id, cluster, protocol, around)]));
  const context = { hosts, cluster, messages, push, journal };
  const node = (id: NodeId): PaxosNode => {
    const host = hosts.get(id);
    if (host === undefined) throw new RangeError(`there is no node ${id} in the cluster ${cluster.name}.`);
    return host;
  };
  return {
    cluster,
    nodes,
    messages,
    violations: journal.violations,
    apply(move) {
      const { length } = journal.events;
      written = [];
      effects = [];
      const named = onMove !== undefined && 'type' in move ? messages[find(messages, move)] : undefined;
      const host = hosts.get('node' in move ? move.node : move.to);
      if (host === undefined || !host.attempt(journal, () => make(context, host, move))) return false;
      moves.push(move);
      onMove?.(move, { message: named?.message, written, effects, events: journal.events.slice(length) });
      return true;
    },
    node,
    state: () => journal.mapped.state(),
    run: (seed) => runOf(cluster, moves, journal, seed),
  };
}

function runOf(cluster: Cluster, moves: readonly Move[], journal: Journal, seed: number | undefined): Run {
  const { header } = factsOf(cluster);
  const { Acceptor, Quorum } = header.constants;
  const proposed = [...journal.proposed];
  return {
    schedule: { cluster, moves: [...moves], ...(seed === undefined ? {} : { seed }) },
    header: { ...header, constants: { Acceptor, Value: proposed, Quorum } },
    events: [...journal.events],
    learned: [...journal.learned],
    proposed,
    violations: [...journal.violations],
  };
}

/** Repeats the moves of a schedule. Impossible moves are skipped. */
export function replay({ cluster, moves, seed }: Schedule, options: WorldOptions = {}): Run {
  const world = openWorld(cluster, options);
  for (const move of moves) world.apply(move);
  return world.run(seed);
}

/** The parts that a move can change. */
interface MoveContext {
  readonly hosts: ReadonlyMap<NodeId, PaxosNode>;
  readonly cluster: Cluster;
  readonly messages: InFlight[];
  readonly push: (flight: InFlight) => void;
  readonly journal: Journal;
}

/** @param host the node that the move names, or the receiver of its message */
function make(context: MoveContext, host: PaxosNode, move: Move): boolean {
  const { hosts, cluster, messages, push, journal } = context;
  switch (move.move) {
    case 'propose':
      if (!host.up || !cluster.proposers.includes(host.id)) return false;
      if (!journal.proposed.includes(move.value)) journal.proposed.push(move.value);
      host.step({ type: 'propose', value: move.value, chance: move.chance ?? 0 });
      return true;
    case 'query':
      if (!host.up || !cluster.learners.includes(host.id)) return false;
      host.step({ type: 'query', chance: move.chance ?? 0 });
      return true;
    case 'timeout':
      return timeout(host, move.of, move.chance ?? 0);
    case 'deliver':
      return deliver(host, messages, move, move.chance ?? 0);
    case 'lose':
      return take(messages, move) !== undefined;
    case 'duplicate': {
      const flight = messages[find(messages, move)];
      if (flight !== undefined) push({ ...flight });
      return flight !== undefined;
    }
    case 'crash':
      return (move.sync !== 'failed' || host.isDirty) && host.make(move, hosts);
    default:
      return host.make(move, hosts);
  }
}

function timeout(host: PaxosNode, of: 'proposer' | 'learner', chance: number): boolean {
  const id = host.timer(of);
  if (!host.up || id === undefined) return false;
  host.step({ type: 'timeout', timer: { of, id }, chance });
  return true;
}

function deliver(host: PaxosNode, messages: InFlight[], name: MessageName, chance: number): boolean {
  const flight = host.up ? take(messages, name) : undefined;
  if (flight === undefined) return false;
  if (!host.listensTo(flight.from)) return true;
  host.receive(flight.clock);
  host.step({ type: 'message', from: flight.from, message: flight.message, chance });
  return true;
}

function take(messages: InFlight[], name: MessageName): InFlight | undefined {
  const at = find(messages, name);
  return at === -1 ? undefined : messages.splice(at, 1)[0];
}
