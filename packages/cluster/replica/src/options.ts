import type { Cluster } from '@synod/roles';
import type { NodeId } from './message.js';
import type { LogRecord } from './step.js';
import type { TimingOptions } from './timing.js';

/** Limits on batching, pipelining and memory. */
export interface ReplicaLimits {
  /** The maximum number of slots in flight. At the limit, commands queue up and go into one batch. */
  readonly inFlight: number;
  /**
   * The number of followers that receive a proposal in addition to a quorum. A higher value masks slow followers, but
   * makes each command more expensive.
   */
  readonly spare: number;
  /** The maximum command bytes in a batch, and in a response to `fetch`. A single command may exceed it. */
  readonly batchBytes: number;
  /** The maximum bytes of queued commands. Further commands are rejected as `not-executed`. */
  readonly waitingBytes: number;
  /**
   * The maximum number and total size of batches that are retained although the last snapshot covers them, so that
   * slightly lagging members can catch up without a snapshot.
   */
  readonly kept: number;
  readonly keptBytes: number;
  /**
   * The size limit, in bytes, of two backlogs. If the records that are not yet durable exceed it, the member neither
   * proposes nor accepts batches, and steps down if its disk has stalled. If the accepted batches that cannot be
   * executed yet exceed it, the member accepts no new batches beyond the next slot to execute.
   */
  readonly behindBytes: number;
}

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
  /** The members, each of which is proposer, acceptor and learner: `clusterOf(members)`. */
  readonly cluster: Cluster;
  /**
   * The incarnation: a number that differs after every restart, to distinguish this process's requests from those of
   * earlier processes.
   */
  readonly life: number;
  readonly timing?: TimingOptions;
  readonly limits?: Partial<ReplicaLimits>;
  /**
   * Whether this log continues an earlier configuration, after a membership change or a restore from a backup. If so,
   * its first leader proposes an empty batch.
   */
  readonly isLater?: boolean;
}

/** The state that a member recovered from disk at startup. */
export interface RecoveredState {
  /** The latest snapshot: the last slot and the last command index that it covers. */
  readonly snapshot?: { readonly slot: number; readonly index: number } | undefined;
  /**
   * The number of commands in earlier configurations, if the log continues one (`isLater`). In such a log,
   * undefined means that the earlier state is missing, and the member must install a snapshot before it receives any
   * other input.
   */
  readonly before?: number | undefined;
  readonly records: readonly LogRecord[];
  /** The last slot whose execution is already in the trace. */
  readonly traced?: number | undefined;
  /** The slot of the last snapshot that the trace records as taken or installed (a `Snapshot` or `Install` step). */
  readonly tracedBase?: number | undefined;
}
