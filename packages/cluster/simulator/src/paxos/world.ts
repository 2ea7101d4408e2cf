import type { Cluster, Effect, LedgerRecord, Message, NodeId, PaxosState } from '@synod/roles';
import { validateOptions } from '../errors.js';
import { type Protocol, productionProtocol } from '../simulation/protocols.js';
import { PaxosChecker } from './checker.js';
import { clusterInfo } from './cluster-info.js';
import { type NodeEnvironment, PaxosNode } from './node.js';
import {
  findMessage,
  type InFlight,
  type MessageName,
  type Move,
  type Run,
  type Schedule,
  type SimulatedEvent,
  type Violation,
} from './run.js';

/** The result of a move (one simulator step, such as a message delivery or a crash). */
export interface MoveResult {
  /** The message that the move refers to. */
  readonly message: Message | undefined;
  /** The records written to the node's disk. */
  readonly written: readonly LedgerRecord[];
  /** The effects that ran, in order, including those that were waiting for a sync. */
  readonly effects: readonly Exclude<Effect, { readonly type: 'persist' }>[];
  /** The events added to the trace. */
  readonly events: readonly SimulatedEvent[];
}

export interface WorldOptions {
  /**
   * Whether each event records its node's local state (`own`, the default) or the global state (`all`). With `all`, the
   * trace can be validated only in total order.
   */
  readonly observe?: 'own' | 'all' | undefined;
  readonly protocol?: Protocol | undefined;
  /** Called after each move that was applied. */
  readonly onMove?: ((move: Move, result: MoveResult) => void) | undefined;
}

const optionNames: Record<keyof WorldOptions, true> = { observe: true, protocol: true, onMove: true };

/** A read-only view of a node. `takesPart` is true if the node is a voter. */
export type NodeView = Readonly<
  Pick<PaxosNode, 'id' | 'up' | 'takesPart' | 'state' | 'disk' | 'waiting' | 'timer' | 'records'>
>;

/**
 * A simulated cluster that runs single-decree Paxos: its nodes, disks and network. It changes only when a move is
 * applied.
 */
export interface World {
  readonly cluster: Cluster;
  readonly nodes: readonly NodeId[];
  /** The in-flight messages, oldest first. */
  readonly messages: readonly InFlight[];
  readonly violations: readonly Violation[];
  /** Applies a move. Returns false, and changes nothing, if the move is not enabled. */
  apply(move: Move): boolean;
  /** @throws RangeError if there is no such node */
  node(id: NodeId): NodeView;
  /** The Paxos.tla state that corresponds to the cluster. */
  state(): PaxosState;
  /** The run so far. */
  run(seed?: number): Run;
}

/** Notifies a scheduler of sends, timers and writes, so that it can schedule their completion. */
export interface Hooks {
  onSend(packet: InFlight): void;
  onTimer(node: NodeId, role: 'proposer' | 'learner', id: number, delay: number): void;
  onWrite(node: NodeId): void;
}

const noHooks: Hooks = { onSend: () => {}, onTimer: () => {}, onWrite: () => {} };

/**
 * Creates a simulated cluster with all nodes running.
 *
 * @throws RangeError for an unknown option
 */
export function openWorld(cluster: Cluster, options: WorldOptions = {}): World {
  return openWorldWithHooks(cluster, options, noHooks);
}

export function openWorldWithHooks(cluster: Cluster, options: WorldOptions, hooks: Hooks): World {
  validateOptions(options, optionNames, 'openWorld');
  const { protocol = productionProtocol, observe = 'own', onMove } = options;
  const { nodes } = clusterInfo(cluster);
  const moves: Move[] = [];
  const messages: InFlight[] = [];
  const checker = new PaxosChecker(cluster, () => moves.length, observe === 'all');
  let written: LedgerRecord[] = [];
  let effects: MoveResult['effects'][number][] = [];
  const push = (packet: InFlight): void => {
    messages.push(packet);
    hooks.onSend(packet);
  };
  const env: NodeEnvironment = {
    checker,
    send: (from, to, message, clock) => push({ from, to, message, clock }),
    onTimer: (node, role, id, delay) => hooks.onTimer(node, role, id, delay),
    onWrite(node, record) {
      if (onMove !== undefined) written.push(record);
      hooks.onWrite(node);
    },
    onEffect(_, effect) {
      if (onMove !== undefined) effects.push(effect);
    },
  };
  const hosts = new Map(nodes.map((id) => [id, new PaxosNode(id, cluster, protocol, env)]));
  const context = { hosts, cluster, messages, push, checker };
  const node = (id: NodeId): PaxosNode => {
    const host = hosts.get(id);
    if (host === undefined) throw new RangeError(`unknown node ${id} in cluster ${cluster.name}.`);
    return host;
  };
  return {
    cluster,
    nodes,
    messages,
    violations: checker.violations,
    apply(move) {
      const { length } = checker.events;
      written = [];
      effects = [];
      const target =
        onMove !== undefined && 'type' in move ? messages[findMessage(messages, move)] : undefined;
      const host = hosts.get('node' in move ? move.node : move.to);
      if (host === undefined || !host.attempt(checker, () => applyMove(context, host, move))) return false;
      moves.push(move);
      onMove?.(move, { message: target?.message, written, effects, events: checker.events.slice(length) });
      return true;
    },
    node,
    state: () => checker.mapping.state(),
    run: (seed) => buildRun(cluster, moves, checker, seed),
  };
}

function buildRun(
  cluster: Cluster,
  moves: readonly Move[],
  checker: PaxosChecker,
  seed: number | undefined,
): Run {
  const { header } = clusterInfo(cluster);
  const { Acceptor, Quorum } = header.constants;
  const proposed = [...checker.proposed];
  return {
    schedule: { cluster, moves: [...moves], ...(seed === undefined ? {} : { seed }) },
    header: { ...header, constants: { Acceptor, Value: proposed, Quorum } },
    events: [...checker.events],
    learned: [...checker.learned],
    proposed,
    violations: [...checker.violations],
  };
}

/** Replays a schedule. Skips moves that are not enabled. */
export function replay({ cluster, moves, seed }: Schedule, options: WorldOptions = {}): Run {
  const world = openWorld(cluster, options);
  for (const move of moves) world.apply(move);
  return world.run(seed);
}

/** The state that a move can change. */
interface MoveContext {
  readonly hosts: ReadonlyMap<NodeId, PaxosNode>;
  readonly cluster: Cluster;
  readonly messages: InFlight[];
  readonly push: (packet: InFlight) => void;
  readonly checker: PaxosChecker;
}

/** @param host the move's node, or the receiver of its message */
function applyMove(context: MoveContext, host: PaxosNode, move: Move): boolean {
  const { hosts, cluster, messages, push, checker } = context;
  switch (move.move) {
    case 'propose':
      if (!host.up || !cluster.proposers.includes(host.id)) return false;
      if (!checker.proposed.includes(move.value)) checker.proposed.push(move.value);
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
      return removeMessage(messages, move) !== undefined;
    case 'duplicate': {
      const packet = messages[findMessage(messages, move)];
      if (packet !== undefined) push({ ...packet });
      return packet !== undefined;
    }
    case 'crash':
      return (move.sync !== 'failed' || host.isDirty) && host.make(move, hosts);
    default:
      // The node applies disk, restart and handshake moves itself.
      return host.make(move, hosts);
  }
}

function timeout(host: PaxosNode, role: 'proposer' | 'learner', chance: number): boolean {
  const id = host.timer(role);
  if (!host.up || id === undefined) return false;
  host.step({ type: 'timeout', timer: { of: role, id }, chance });
  return true;
}

function deliver(host: PaxosNode, messages: InFlight[], name: MessageName, chance: number): boolean {
  const packet = host.up ? removeMessage(messages, name) : undefined;
  if (packet === undefined) return false;
  if (!host.listensTo(packet.from)) return true;
  host.receive(packet.clock);
  host.step({ type: 'message', from: packet.from, message: packet.message, chance });
  return true;
}

function removeMessage(messages: InFlight[], name: MessageName): InFlight | undefined {
  const index = findMessage(messages, name);
  return index === -1 ? undefined : messages.splice(index, 1)[0];
}
