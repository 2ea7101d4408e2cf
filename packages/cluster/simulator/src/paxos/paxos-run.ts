import {
  type Cluster,
  type Message,
  type NodeId,
  quorumSystem,
  type TraceEvent,
  type TraceHeader,
} from '@synod/roles';
import type { MachineMove } from '../simulation/simulated-node.js';

/** Names a message on its way by its content. If several fit, the oldest is meant. */
export interface MessageName {
  readonly from: NodeId;
  readonly to: NodeId;
  /** `1a`, `2b`, `chosen`, … */
  readonly type: string;
  /** The ballot, if the message has one. */
  readonly bal?: number;
}

/**
 * One thing that happens in a simulated cluster. A schedule is a list of moves. If a move is impossible
 * because others were left out, it is skipped. `chance` is the random number that the role draws (default:
 * 0).
 */
export type Move =
  /** A client proposes a value to a node. */
  | { readonly move: 'propose'; readonly node: NodeId; readonly value: string; readonly chance?: number }
  /** A client asks a node for the chosen value. */
  | { readonly move: 'query'; readonly node: NodeId; readonly chance?: number }
  | ({ readonly move: 'deliver'; readonly chance?: number } & MessageName)
  /** The network loses the message. */
  | ({ readonly move: 'lose' } & MessageName)
  /** The network doubles the message. */
  | ({ readonly move: 'duplicate' } & MessageName)
  /** The timer that a role waits for runs out. */
  | {
      readonly move: 'timeout';
      readonly node: NodeId;
      readonly of: 'proposer' | 'learner';
      readonly chance?: number;
    }
  | MachineMove;

/** A cluster and its moves. It can be simulated again. */
export interface Schedule {
  readonly cluster: Cluster;
  readonly moves: readonly Move[];
  /** The seed, if the schedule was drawn from one. */
  readonly seed?: number;
}

/**
 * A line of the trace: the node that wrote it, and the event. Lines stand in the order in which things
 * happened.
 */
export interface SimulatedEvent extends TraceEvent {
  readonly process: NodeId;
  readonly seq: number;
  readonly clock: Readonly<Record<NodeId, number>>;
}

/** A rule that a run has broken. */
export interface Violation {
  /**
   * `agreement`: two learners know different values. `validity`: a learner knows a value that nobody
   * proposed. `durability`: a promise or a vote is gone that others may know of. `refinement`: the roles took
   * a step that Paxos.tla does not allow. `crash`: a role threw an error.
   */
  readonly type: 'agreement' | 'validity' | 'durability' | 'refinement' | 'crash';
  /** One sentence. */
  readonly message: string;
  /** The number of moves made so far. */
  readonly moves: number;
}

/** One execution. */
export interface Run {
  /** The moves that were made, without the impossible ones. */
  readonly schedule: Schedule;
  readonly header: TraceHeader;
  readonly events: readonly SimulatedEvent[];
  /** The values that learners came to know, in that order. */
  readonly learned: readonly { readonly node: NodeId; readonly val: string; readonly bal: number }[];
  readonly proposed: readonly string[];
  readonly violations: readonly Violation[];
}

/**
 * The end of a run. `decided`: a learner knows the chosen value. Otherwise no learner does: `no-quorum` if
 * too few acceptors were running at the end, `undecided` if there were enough.
 */
export function outcomeOf({
  schedule: { cluster, moves },
  learned,
}: Run): 'decided' | 'undecided' | 'no-quorum' {
  if (learned.length > 0) return 'decided';
  const down = new Set<NodeId>();
  const emptied = new Set<NodeId>();
  for (const move of moves) {
    if (move.move === 'crash') down.add(move.node);
    if (move.move === 'empty') emptied.add(move.node);
    if (move.move === 'restart') down.delete(move.node);
  }
  const up = new Set(cluster.acceptors.filter((node) => !down.has(node) && !emptied.has(node)));
  return quorumSystem(cluster.quorums, cluster.acceptors).isQuorum(up) ? 'undecided' : 'no-quorum';
}

/**
 * Writes the trace of a run (docs/trace-format.md) as lines, header first.
 *
 * @param options `total` (default): in the order in which things happened. `clock`: ordered only by vector
 * clocks. This is not possible if events have the whole state
 */
export function traceOf(
  { header, events }: Pick<Run, 'header' | 'events'>,
  { order = 'total' }: { readonly order?: 'total' | 'clock' | undefined } = {},
): string[] {
  if (order === 'clock') return [{ ...header, order }, ...events].map((line) => JSON.stringify(line));
  const lines = events.map(({ clock: _, ...event }) => event);
  return [header, ...lines].map((line) => JSON.stringify(line));
}

/** For each node, the number of its events that happened before. The own node is included. */
export type Clock = Readonly<Record<NodeId, number>>;

/** A message on its way. */
export interface InFlight {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly message: Message;
  /** The events that the sender knew of when it sent the message. */
  readonly clock: Clock;
}

/** Returns the messages that fit a name, the oldest first. */
export function find(messages: readonly InFlight[], { from, to, type, bal }: MessageName): number {
  for (let at = 0; at < messages.length; at += 1) {
    const one = messages[at];
    if (one === undefined || one.to !== to || one.from !== from || one.message.type !== type) continue;
    if (bal === undefined || ballotOf(one.message) === bal) return at;
  }
  return -1;
}

/** The name by which a move can mean a message. */
export function nameOf({ from, to, message }: InFlight): MessageName {
  const bal = ballotOf(message);
  return { from, to, type: message.type, ...(bal === undefined ? {} : { bal }) };
}

function ballotOf(message: Message): number | undefined {
  return 'bal' in message ? message.bal : undefined;
}
