import type { LogAction, LogMessage, ReplicaLimits, ReplicaTiming } from '@synod/replica';
import type { Cluster, NodeId } from '@synod/roles';
import type { MessageName } from '../paxos/paxos-run.js';
import type { MachineMove } from '../simulation/simulated-node.js';

/**
 * Identifies an in-flight message by its content. If several match, it selects the oldest, after skipping `nth` of
 * them. The type `state` denotes a snapshot.
 */
export interface LogMessageName extends MessageName {
  readonly slot?: number;
  readonly nth?: number;
}

/**
 * One event in a simulation of the replicated log. A schedule is a list of moves. On replay, a move that is not enabled
 * is skipped.
 */
export type LogMove =
  /**
   * Clients submit commands to a node, which receives them in one step. A command that was already proposed is ignored.
   */
  | { readonly move: 'propose'; readonly node: NodeId; readonly commands: readonly string[] }
  /** A client submits a linearizable read. */
  | { readonly move: 'read'; readonly node: NodeId }
  /** A node's clock ticks. `chance` is the random number that it draws (default: 0). */
  | { readonly move: 'tick'; readonly node: NodeId; readonly chance?: number }
  | ({ readonly move: 'deliver' } & LogMessageName)
  /** The network drops the message. */
  | ({ readonly move: 'lose' } & LogMessageName)
  /** The network duplicates the message. */
  | ({ readonly move: 'duplicate' } & LogMessageName)
  /**
   * A node snapshots its state machine as of `behind` slots ago (default: 0), because a state machine may lag behind
   * the log. The next sync makes the snapshot durable.
   */
  | { readonly move: 'snapshot'; readonly node: NodeId; readonly behind?: number }
  | MachineMove;

/** A replayable run of the replicated log: the cluster, its settings and the moves. */
export interface LogSchedule {
  readonly cluster: Cluster;
  readonly timing: Partial<ReplicaTiming>;
  readonly limits: Partial<ReplicaLimits>;
  readonly moves: readonly LogMove[];
  /** The seed that generated the schedule, if any. */
  readonly seed?: number;
}

/** A ReplicatedLog.tla action, and the node that traced it. */
export type LogEvent = LogAction & { readonly process: NodeId; readonly seq: number };

/** A property that a run violated. */
export interface LogViolation {
  /**
   * - `agreement`: two nodes executed different logs.
   * - `execution`: a command was executed out of order, twice, not at all, or without having been proposed.
   * - `answer`: a client received a wrong response.
   * - `durability`: a node lost a promise or vote that others may rely on.
   * - `progress`: a node did not catch up after the faults had stopped.
   * - `crash`: a replica threw an error.
   */
  readonly type: 'agreement' | 'execution' | 'answer' | 'durability' | 'progress' | 'crash';
  /** A one-sentence description. */
  readonly message: string;
  /** The number of the move at which it was detected, from 1. */
  readonly moves: number;
}

/** The number of client requests with each outcome. */
export interface LogAnswers {
  readonly executed: number;
  readonly 'not-executed': number;
  readonly unknown: number;
  /** Requests whose node crashed before responding. */
  readonly none: number;
}

/** The result of one simulation of the replicated log. */
export interface LogRun {
  /** The moves that were made. Skipped moves are omitted. */
  readonly schedule: LogSchedule;
  /** The specification's actions, in the order in which they happened. */
  readonly events: readonly LogEvent[];
  /** The commands that at least one node has executed. */
  readonly log: readonly string[];
  readonly answers: LogAnswers;
  readonly violations: readonly LogViolation[];
}

/** The state of the simulated state machine: how many slots and commands it has executed. */
export interface MachineState {
  readonly slot: number;
  readonly index: number;
}

/** A snapshot: a state, and the log position that it claims to represent. */
export interface LogSnapshot extends MachineState {
  readonly state: MachineState;
}

/** A protocol message or a snapshot transfer. */
export type Packet = LogMessage | ({ readonly type: 'state' } & LogSnapshot);

/** A packet with its sender and receiver. */
export interface InFlightPacket {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly message: Packet;
}

/** The simulated network. `flights` lists the in-flight packets, oldest first. */
export interface LogNetwork {
  readonly flights: readonly InFlightPacket[];
  push(packet: InFlightPacket): void;
  find(name: LogMessageName): InFlightPacket | undefined;
  /** Removes a packet. Returns false if it is no longer in flight. */
  take(packet: InFlightPacket): boolean;
  /** The name by which a move refers to the packet. */
  nameOf(packet: InFlightPacket): LogMessageName;
}

export function newLogNetwork(): LogNetwork {
  // One list per link, because some runs have hundreds of packets in flight.
  const links = new Map<NodeId, Map<NodeId, InFlightPacket[]>>();
  const order = new WeakMap<InFlightPacket, number>();
  let sent = 0;
  const link = (from: NodeId, to: NodeId): InFlightPacket[] => {
    let outgoing = links.get(from);
    if (outgoing === undefined) links.set(from, (outgoing = new Map()));
    let flights = outgoing.get(to);
    if (flights === undefined) outgoing.set(to, (flights = []));
    return flights;
  };
  return {
    get flights() {
      const all = [...links.values()].flatMap((outgoing) => [...outgoing.values()].flat());
      return all.toSorted((a, b) => (order.get(a) ?? 0) - (order.get(b) ?? 0));
    },
    push(packet) {
      sent += 1;
      order.set(packet, sent);
      link(packet.from, packet.to).push(packet);
    },
    find(name) {
      let { nth = 0 } = name;
      return link(name.from, name.to).find((packet) => matches(packet, name) && nth-- === 0);
    },
    take(packet) {
      const flights = link(packet.from, packet.to);
      const index = flights.indexOf(packet);
      if (index !== -1) flights.splice(index, 1);
      return index !== -1;
    },
    nameOf(packet) {
      const { from, to, message } = packet;
      const name = {
        from,
        to,
        type: message.type,
        ...('bal' in message ? { bal: message.bal } : {}),
        ...('slot' in message ? { slot: message.slot } : {}),
      };
      let nth = 0;
      for (const other of link(from, to)) {
        if (other === packet) break;
        if (matches(other, name)) nth += 1;
      }
      return nth === 0 ? name : { ...name, nth };
    },
  };
}

/** Whether a packet matches a name, ignoring sender and receiver. */
function matches({ message }: InFlightPacket, name: LogMessageName): boolean {
  if (message.type !== name.type) return false;
  if (name.bal !== undefined && 'bal' in message && message.bal !== name.bal) return false;
  return name.slot === undefined || !('slot' in message) || message.slot === name.slot;
}
