import type { LogInput, ReplicaLimits, ReplicaTiming } from '@synod/replica';
import type { Cluster, NodeId } from '@synod/roles';
import { deployedLog, type LogProtocol } from '../simulation/deployed-protocols.js';
import { refuseUnknown } from '../simulator-errors.js';
import { LogJournal } from './log-journal.js';
import { LogNode } from './log-node.js';
import {
  type LogFlight,
  type LogMove,
  type LogNetwork,
  type LogRun,
  type LogSchedule,
  newLogNetwork,
  type ProgramState,
} from './log-run.js';

export interface LogWorldOptions {
  readonly timing?: Partial<ReplicaTiming> | undefined;
  readonly limits?: Partial<ReplicaLimits> | undefined;
  readonly protocol?: LogProtocol | undefined;
  /** Called when a message is sent, and when something waits for a node's disk. */
  readonly onSent?: ((flight: LogFlight) => void) | undefined;
  readonly onWrote?: ((node: NodeId) => void) | undefined;
  /** Called when a message has arrived at a node that listens to its sender. */
  readonly onReceived?: ((flight: LogFlight) => void) | undefined;
}

const names: Record<keyof LogWorldOptions, true> = {
  timing: true,
  limits: true,
  protocol: true,
  onSent: true,
  onWrote: true,
  onReceived: true,
};

/**
 * A cluster in one process that keeps a log: its members, their disks and programs, and the messages between
 * them. Nothing happens in it without a move.
 */
export interface LogWorld {
  readonly cluster: Cluster;
  readonly network: LogNetwork;
  readonly journal: LogJournal;
  /** Makes a move. Returns false if it is impossible; then nothing has changed. */
  apply(move: LogMove): boolean;
  /** @throws RangeError if there is no such node */
  node(id: NodeId): LogNode;
  /** The run so far. */
  run(seed?: number): LogRun;
}

const bytes = new TextEncoder();

/** Opens a new cluster. All its nodes are running. */
export function openLogWorld(cluster: Cluster, options: LogWorldOptions = {}): LogWorld {
  refuseUnknown(options, names, 'openLogWorld');
  const { timing = {}, limits = {}, protocol = deployedLog, onSent, onWrote, onReceived } = options;
  const moves: LogMove[] = [];
  const network = newLogNetwork();
  const journal = new LogJournal(() => moves.length);
  const push = (flight: LogFlight): void => {
    network.push(flight);
    onSent?.(flight);
  };
  const around = {
    cluster,
    timing,
    limits,
    protocol,
    journal,
    send: (from: NodeId, to: NodeId, message: LogFlight['message']) => push({ from, to, message }),
    wrote: (node: NodeId) => onWrote?.(node),
  };
  const hosts = new Map(cluster.acceptors.map((id) => [id, new LogNode(id, around)]));
  const node = (id: NodeId): LogNode => {
    const host = hosts.get(id);
    if (host === undefined) throw new RangeError(`there is no node ${id} in the cluster ${cluster.name}.`);
    return host;
  };
  const context = { hosts, network, journal, push, received: onReceived ?? (() => {}) };
  return {
    cluster,
    network,
    journal,
    node,
    apply(move) {
      const host = hosts.get('node' in move ? move.node : move.to);
      if (host === undefined || !host.attempt(journal, () => make(context, host, move))) return false;
      moves.push(move);
      return true;
    },
    run(seed) {
      const { events, log, answers, violations } = journal;
      const drawn = seed === undefined ? {} : { seed };
      const schedule = { cluster, timing, limits, moves: [...moves], ...drawn };
      return { schedule, events: [...events], log: [...log], answers, violations: [...violations] };
    },
  };
}

/** Repeats the moves of a schedule. Impossible moves are skipped. */
export function replayLog(
  { cluster, timing, limits, moves, seed }: LogSchedule,
  options: Pick<LogWorldOptions, 'protocol'> = {},
): LogRun {
  const world = openLogWorld(cluster, { timing, limits, ...options });
  for (const move of moves) world.apply(move);
  return world.run(seed);
}

interface MoveContext {
  readonly hosts: ReadonlyMap<NodeId, LogNode>;
  readonly network: LogNetwork;
  readonly journal: LogJournal;
  readonly push: (flight: LogFlight) => void;
  readonly received: (flight: LogFlight) => void;
}

/** @param host the node that the move names, or the receiver of its message */
function make(context: MoveContext, host: LogNode, move: LogMove): boolean {
  const { hosts, network, journal, push } = context;
  switch (move.move) {
    case 'propose':
      return host.up && ask(host, journal, move.commands);
    case 'read':
      return host.up && ask(host, journal, [undefined]);
    case 'tick':
      if (host.up) host.step({ type: 'tick', chance: move.chance ?? 0 });
      return host.up;
    case 'deliver':
      return deliver(context, host, network.find(move));
    case 'lose': {
      const flight = network.find(move);
      return flight !== undefined && network.take(flight);
    }
    case 'duplicate': {
      const flight = network.find(move);
      if (flight !== undefined) push({ ...flight });
      return flight !== undefined;
    }
    case 'snapshot':
      return host.up && save(host, journal, move.behind ?? 0);
    default:
      return host.make(move, hosts);
  }
}

function ask(host: LogNode, journal: LogJournal, commands: readonly (string | undefined)[]): boolean {
  const inputs = commands.flatMap((command): LogInput[] => {
    const id = journal.ask(host.id, command);
    if (id === undefined) return [];
    return [
      command === undefined
        ? { type: 'barrier', id }
        : { type: 'propose', id, command: bytes.encode(command) },
    ];
  });
  // A node that does not take part yet lets its clients wait.
  if (inputs.length > 0) host.step(...inputs);
  return inputs.length > 0;
}

function deliver({ network, received }: MoveContext, host: LogNode, flight: LogFlight | undefined): boolean {
  if (flight === undefined || !host.up || !network.take(flight)) return false;
  const { from, message } = flight;
  if (!host.listensTo(from)) return true;
  received(flight);
  if (message.type === 'state') host.receive(message);
  else host.step({ type: 'message', from, message });
  return true;
}

/** A slow program has executed fewer slots than the log gave it, and writes down what it has. */
function save(host: LogNode, { slots }: LogJournal, behind: number): boolean {
  const slot = host.program.slot - behind;
  const index = slots[slot - 1]?.index;
  const state: ProgramState | undefined = index === undefined ? undefined : { slot, index };
  if (state === undefined || slot <= (host.snapshot?.slot ?? 0)) return false;
  host.save({ ...state, state }, true);
  return true;
}
