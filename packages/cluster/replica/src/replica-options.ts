import type { Cluster } from '@synod/roles';
import type { NodeId } from './message.js';
import type { LogRecord } from './step.js';

/** Waiting times, in ticks. */
export interface ReplicaTiming {
  /** The leader says that it is there every so many ticks. */
  readonly heartbeat: number;
  /**
   * A member that has heard nothing of a leader for a time between these two, by chance, wants to lead itself.
   * Nobody supports it who has heard of one within `least`.
   */
  readonly patience: { readonly least: number; readonly most: number };
  /**
   * The minimum election timeout until the member first hears from a leader or candidate (default: `patience`).
   * It lets a cluster with a long timeout start quickly.
   */
  readonly startup?: number;
  /** A message without an answer is sent again after so many ticks. */
  readonly resend: number;
  /** A client is told that the outcome is unknown after so many ticks. */
  readonly outcome: number;
}

/** Limits on what goes on at one time. */
export interface ReplicaLimits {
  /** Slots in flight. While so many wait for votes, commands collect, and go into one batch. */
  readonly inFlight: number;
  /**
   * The members that a leader asks for votes beyond those that it needs. With more of them, a slow one delays nobody, and
   * each command costs more.
   */
  readonly spare: number;
  /** The most bytes of commands in a batch, and in an answer to `fetch`. A single command may have more. */
  readonly batchBytes: number;
  /** The most bytes of commands that may wait for a batch. Beyond it, commands are not executed. */
  readonly waitingBytes: number;
  /** Chosen batches that are kept behind the last snapshot, for members that are a little late; and their bytes. */
  readonly kept: number;
  readonly keptBytes: number;
  /**
   * The most bytes that may wait for this member's disk, or that it may vote for while it can't execute them
   * yet. Beyond it, it neither proposes nor accepts batches, and steps down if its disk hangs.
   */
  readonly behindBytes: number;
}

export const defaultReplicaTiming: ReplicaTiming = {
  heartbeat: 1,
  patience: { least: 6, most: 12 },
  resend: 4,
  outcome: 100,
};

export const defaultReplicaLimits: ReplicaLimits = {
  inFlight: 3,
  spare: 2,
  batchBytes: 1_048_576,
  waitingBytes: 67_108_864,
  kept: 1000,
  keptBytes: 67_108_864,
  behindBytes: 67_108_864,
};

export interface ReplicaOptions {
  readonly id: NodeId;
  /** The members, each of them proposer, acceptor and learner: `clusterOf(members)`. */
  readonly cluster: Cluster;
  /** A number that this process has not had before: it tells its requests from those of an earlier life. */
  readonly life: number;
  readonly timing?: Partial<ReplicaTiming>;
  readonly limits?: Partial<ReplicaLimits>;
  /** Whether the log goes on with what other members have ended: its first leader names an empty batch. */
  readonly isLater?: boolean;
}

/** Everything that a member had on disk when it started. */
export interface Recovered {
  /** The latest snapshot: it covers so many slots and commands. */
  readonly snapshot?: { readonly slot: number; readonly index: number } | undefined;
  /**
   * The number of commands before the first slot, if the log goes on with what other members have ended. Undefined: the
   * state there is missing, and the member must install a snapshot before it is given anything else.
   */
  readonly before?: number | undefined;
  readonly records: readonly LogRecord[];
  /** The last slot whose execution the trace has already. */
  readonly traced?: number | undefined;
  /** The slots that the trace has as forgotten: up to that of its last `Snapshot` or `Install`. */
  readonly tracedBase?: number | undefined;
}
