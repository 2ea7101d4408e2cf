import type { LogInput } from '@synod/replica';
import type { ReplicaLimits } from '@synod/replica/internal';
import type { Cluster, NodeId } from '@synod/roles';
import { validateOptions } from '../errors.js';
import { type LogProtocol, productionLogProtocol } from '../simulation/protocols.js';
import { LogChecker } from './checker.js';
import { type InFlightPacket, type LogNetwork, newLogNetwork } from './network.js';
import { LogNode } from './node.js';
import { type LogMove, type LogRun, type LogSchedule, type MachineState } from './run.js';
import type { ReplicaTiming } from './timing.js';

export interface LogWorldOptions {
  readonly timing?: Partial<ReplicaTiming> | undefined;
  readonly limits?: Partial<ReplicaLimits> | undefined;
  readonly protocol?: LogProtocol | undefined;
  /** Called when a message is sent. */
  readonly onSent?: ((packet: InFlightPacket) => void) | undefined;
  /** Called when a write needs a sync. */
  readonly onWrote?: ((node: NodeId) => void) | undefined;
  /** Called when a message is delivered to a node that accepts messages from its sender. */
  readonly onReceived?: ((packet: InFlightPacket) => void) | undefined;
}

const optionNames: Record<keyof LogWorldOptions, true> = {
  timing: true,
  limits: true,
  protocol: true,
  onSent: true,
  onWrote: true,
  onReceived: true,
};

/**
 * A simulated cluster that runs the replicated log: its replicas, disks, state machines and network. It changes only
 * when a move (one simulation event, such as a tick, a message delivery or a crash) is applied.
 */
export interface LogWorld {
  readonly cluster: Cluster;
  readonly network: LogNetwork;
  /** Records the run and checks its safety properties. */
  readonly journal: LogChecker;
  /** Applies a move. Returns false, and changes nothing, if the move is not enabled. */
  apply(move: LogMove): boolean;
  /** @throws RangeError if there is no such node */
  node(id: NodeId): LogNode;
  /** The run so far. */
  run(seed?: number): LogRun;
}

const encoder = new TextEncoder();

/**
 * Creates a simulated cluster with all nodes running.
 *
 * @throws RangeError for an unknown option
 */
export function openLogWorld(cluster: Cluster, options: LogWorldOptions = {}): LogWorld {
  validateOptions(options, optionNames, 'openLogWorld');
  const { timing = {}, limits = {}, protocol = productionLogProtocol, onSent, onWrote, onReceived } = options;
  const moves: LogMove[] = [];
  const network = newLogNetwork();
  const checker = new LogChecker(() => moves.length);
  const push = (packet: InFlightPacket): void => {
    network.push(packet);
    onSent?.(packet);
  };
  const env = {
    cluster,
    timing,
    limits,
    protocol,
    checker,
    send: (from: NodeId, to: NodeId, message: InFlightPacket['message']) => push({ from, to, message }),
    onWrite: (node: NodeId) => onWrote?.(node),
  };
  const nodes = new Map(cluster.acceptors.map((id) => [id, new LogNode(id, env)]));
  const getNode = (id: NodeId): LogNode => {
    const node = nodes.get(id);
    if (node === undefined) throw new RangeError(`unknown node ${id} in cluster ${cluster.name}.`);
    return node;
  };
  const context = { nodes, network, checker, push, onReceived: onReceived ?? (() => {}) };
  return {
    cluster,
    network,
    journal: checker,
    node: getNode,
    apply(move) {
      const node = nodes.get('node' in move ? move.node : move.to);
      if (node === undefined || !node.attempt(checker, () => applyMove(context, node, move))) return false;
      moves.push(move);
      return true;
    },
    run(seed) {
      const { events, log, answers, violations } = checker;
      const seedField = seed === undefined ? {} : { seed };
      const schedule = { cluster, timing, limits, moves: [...moves], ...seedField };
      return { schedule, events: [...events], log: [...log], answers, violations: [...violations] };
    },
  };
}

/** Replays a schedule. Skips moves that are not enabled. */
export function replayLog(
  { cluster, timing, limits, moves, seed }: LogSchedule,
  options: Pick<LogWorldOptions, 'protocol'> = {},
): LogRun {
  const world = openLogWorld(cluster, { timing, limits, ...options });
  for (const move of moves) world.apply(move);
  return world.run(seed);
}

interface MoveContext {
  readonly nodes: ReadonlyMap<NodeId, LogNode>;
  readonly network: LogNetwork;
  readonly checker: LogChecker;
  readonly push: (packet: InFlightPacket) => void;
  readonly onReceived: (packet: InFlightPacket) => void;
}

/** @param node the node that the move names or, for a network move, the receiver of the message */
function applyMove(context: MoveContext, node: LogNode, move: LogMove): boolean {
  const { nodes, network, checker, push } = context;
  switch (move.move) {
    case 'propose':
      return node.up && submit(node, checker, move.commands);
    case 'read':
      return node.up && submit(node, checker, [undefined]);
    case 'tick':
      if (node.up) node.step({ type: 'tick', chance: move.chance ?? 0 });
      return node.up;
    case 'deliver':
      return deliver(context, node, network.find(move));
    case 'lose': {
      const packet = network.find(move);
      return packet !== undefined && network.take(packet);
    }
    case 'duplicate': {
      const packet = network.find(move);
      if (packet !== undefined) push({ ...packet });
      return packet !== undefined;
    }
    case 'snapshot':
      return node.up && saveSnapshot(node, checker, move.behind ?? 0);
    default:
      // The node itself applies all other moves, such as crashes and restarts.
      return node.make(move, nodes);
  }
}

function submit(node: LogNode, checker: LogChecker, commands: readonly (string | undefined)[]): boolean {
  const inputs = commands.flatMap((command): LogInput[] => {
    const requestId = checker.ask(node.id, command);
    if (requestId === undefined) return [];
    return [
      command === undefined
        ? { type: 'barrier', id: requestId }
        : { type: 'propose', id: requestId, command: encoder.encode(command) },
    ];
  });
  // At a node that is not a voter yet, the requests stay pending.
  if (inputs.length > 0) node.step(...inputs);
  return inputs.length > 0;
}

function deliver(
  { network, onReceived }: MoveContext,
  node: LogNode,
  packet: InFlightPacket | undefined,
): boolean {
  if (packet === undefined || !node.up || !network.take(packet)) return false;
  const { from, message } = packet;
  if (!node.listensTo(from)) return true;
  onReceived(packet);
  if (message.type === 'state') node.receive(message);
  else node.step({ type: 'message', from, message });
  return true;
}

/** Snapshots the state as of `lagSlots` slots ago, as a lagging state machine would. */
function saveSnapshot(node: LogNode, { slots }: LogChecker, lagSlots: number): boolean {
  const { program: stateMachine } = node;
  const slot = stateMachine.slot - lagSlots;
  const index = slots[slot - 1]?.index;
  const state: MachineState | undefined = index === undefined ? undefined : { slot, index };
  if (state === undefined || slot <= (node.snapshot?.slot ?? 0)) return false;
  node.save({ ...state, state }, true);
  return true;
}
