import type { Cluster, Message, NodeId } from '@synod/roles';
import { quorumSystem, type TraceEvent, type TraceHeader } from '@synod/roles/internal';
import type { MachineMove } from '../simulation/node.js';

/** A selector that identifies an in-flight message by its content. If several messages match, it selects the oldest. */
export interface MessageName {
  readonly from: NodeId;
  readonly to: NodeId;
  /** `1a`, `2b`, `chosen`, … */
  readonly type: string;
  /** The ballot, if the message has one. */
  readonly bal?: number;
}

/**
 * One event in a simulation of single-decree Paxos. A schedule is a list of moves. On replay, a move that is not
 * enabled is skipped. `chance` is the random number given to the Paxos role that handles the move (default: 0).
 */
export type Move =
  /** A client proposes a value to a node. */
  | { readonly move: 'propose'; readonly node: NodeId; readonly value: string; readonly chance?: number }
  /** A client queries a node for the chosen value. */
  | { readonly move: 'query'; readonly node: NodeId; readonly chance?: number }
  | ({ readonly move: 'deliver'; readonly chance?: number } & MessageName)
  /** The network drops the message. */
  | ({ readonly move: 'lose' } & MessageName)
  /** The network duplicates the message. */
  | ({ readonly move: 'duplicate' } & MessageName)
  /** A role's pending timer fires. */
  | {
      readonly move: 'timeout';
      readonly node: NodeId;
      readonly of: 'proposer' | 'learner';
      readonly chance?: number;
    }
  | MachineMove;

/** A replayable run: the cluster and the moves. */
export interface Schedule {
  readonly cluster: Cluster;
  readonly moves: readonly Move[];
  /** The seed that generated the schedule, if any. */
  readonly seed?: number;
}

/** A trace event with the node that recorded it. Events are in the order in which they happened. */
export interface SimulatedEvent extends TraceEvent {
  readonly process: NodeId;
  readonly seq: number;
  readonly clock: Readonly<Record<NodeId, number>>;
}

/** A property that a run violated. */
export interface Violation {
  /**
   * - `agreement`: two learners learned different values.
   * - `validity`: a learner learned a value that was never proposed.
   * - `durability`: a node lost a promise or vote that others may rely on.
   * - `refinement`: the implementation took a step that Paxos.tla does not allow.
   * - `crash`: a proposer, acceptor or learner threw an error.
   */
  readonly type: 'agreement' | 'validity' | 'durability' | 'refinement' | 'crash';
  /** A description of the violation. */
  readonly message: string;
  /** The 1-based index of the move at which the violation was detected. */
  readonly moves: number;
}

/** The result of one simulation of single-decree Paxos. */
export interface Run {
  /** The moves that were made. Skipped moves are omitted. */
  readonly schedule: Schedule;
  readonly header: TraceHeader;
  readonly events: readonly SimulatedEvent[];
  /** The values that learners learned, in order. */
  readonly learned: readonly { readonly node: NodeId; readonly val: string; readonly bal: number }[];
  readonly proposed: readonly string[];
  readonly violations: readonly Violation[];
}

/**
 * Classifies a run. It is `decided` if a learner learned the chosen value. Otherwise it is `no-quorum` if too few
 * acceptors were running at the end, and `undecided` if enough were.
 */
export function outcomeOf({
  schedule: { cluster, moves },
  learned,
}: Run): 'decided' | 'undecided' | 'no-quorum' {
  if (learned.length > 0) return 'decided';
  const down = new Set<NodeId>();
  const wiped = new Set<NodeId>();
  for (const move of moves) {
    if (move.move === 'crash') down.add(move.node);
    if (move.move === 'empty') wiped.add(move.node);
    if (move.move === 'restart') down.delete(move.node);
  }
  const up = new Set(cluster.acceptors.filter((node) => !down.has(node) && !wiped.has(node)));
  return quorumSystem(cluster.quorums, cluster.acceptors).isQuorum(up) ? 'undecided' : 'no-quorum';
}

/**
 * Serializes the trace of a run (docs/reference/trace-format.md) as lines, starting with the header.
 *
 * @param options `order` is `total` (the default) for the order in which events happened, or `clock` or `causal` for
 * the partial order of the vector clocks. Those two are not valid if events include the whole state.
 */
export function traceOf(
  { header, events }: Pick<Run, 'header' | 'events'>,
  { order = 'total' }: { readonly order?: 'total' | 'clock' | 'causal' | undefined } = {},
): string[] {
  if (order === 'clock' || order === 'causal')
    return [{ ...header, order }, ...events].map((line) => JSON.stringify(line));
  const lines = events.map(({ clock: _, ...event }) => event);
  return [header, ...lines].map((line) => JSON.stringify(line));
}

/** A vector clock: for each node, including the local one, the number of its events in the causal past. */
export type Clock = Readonly<Record<NodeId, number>>;

/** An in-flight message. */
export interface InFlight {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly message: Message;
  /** The sender's vector clock at the time of sending. */
  readonly clock: Clock;
}

/** The index of the oldest message that matches a selector, or -1. */
export function findMessage(messages: readonly InFlight[], { from, to, type, bal }: MessageName): number {
  for (let i = 0; i < messages.length; i += 1) {
    const candidate = messages[i];
    if (
      candidate === undefined ||
      candidate.to !== to ||
      candidate.from !== from ||
      candidate.message.type !== type
    )
      continue;
    if (bal === undefined || ballotOf(candidate.message) === bal) return i;
  }
  return -1;
}

/** The selector that identifies the message in a move. */
export function nameOf({ from, to, message }: InFlight): MessageName {
  const bal = ballotOf(message);
  return { from, to, type: message.type, ...(bal === undefined ? {} : { bal }) };
}

function ballotOf(message: Message): number | undefined {
  return 'bal' in message ? message.bal : undefined;
}
