import type { LogAction } from '@synod/replica';
import type { ReplicaLimits } from '@synod/replica/internal';
import type { Cluster, NodeId } from '@synod/roles';
import type { MessageName } from '../paxos/run.js';
import type { MachineMove } from '../simulation/node.js';
import type { ReplicaTiming } from './timing.js';

/**
 * Identifies an in-flight message by its content. If several match, `nth` is the zero-based index among them, oldest
 * first. The message type `state` denotes a snapshot.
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
  /** Node-level events, such as a disk sync or a crash. */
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

/** A ReplicatedLog.tla action, and the node that recorded it in its trace. */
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
  /** A description of the violation. */
  readonly message: string;
  /** The 1-based index of the move at which the violation was detected. */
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
  /** The number of client requests with each outcome. */
  readonly answers: LogAnswers;
  readonly violations: readonly LogViolation[];
}

/** The state of the replicated state machine (not of the host): how many slots and commands it has executed. */
export interface MachineState {
  readonly slot: number;
  readonly index: number;
}

/** A snapshot: the saved `state`, and the log position (`slot`, `index`) recorded in its metadata. */
export interface LogSnapshot extends MachineState {
  readonly state: MachineState;
}
