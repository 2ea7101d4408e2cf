import type { Cluster } from '@synod/roles';
import { type QuorumSystem, quorumSystem } from '@synod/roles/internal';
import { type Batch, bytesOf, type LogMessage, type NodeId, type Vote } from './message.js';
import { defaultReplicaLimits, type ReplicaLimits, type ReplicaOptions } from './options.js';
import type { LogEffect, LogRecord } from './step.js';
import { type ResolvedTiming, resolveTiming } from './timing.js';

/** A client's command, or a read barrier if there is no command. `origin` is the member that forwarded it. */
export interface Request {
  readonly id: number;
  readonly command: Uint8Array | undefined;
  readonly origin?: { readonly node: NodeId; readonly incarnation: number } | undefined;
  /** Whether this is a stop command, which ends the log and names the next configuration. */
  readonly isStop?: true | undefined;
}

/** A slot for which the leader is collecting votes. */
export interface InflightSlot {
  readonly batch: Batch;
  readonly voters: Set<NodeId>;
  /** Ticks since the batch was proposed. */
  age: number;
  /** The value of `slowPeerChecks` when the batch was proposed. */
  readonly proposedAtCheck: number;
}

export type Role =
  | { readonly type: 'follower' }
  /** Pre-candidate. `preVotes` maps each member that granted the pre-vote to its last executed slot. */
  | {
      readonly type: 'asking';
      readonly preVotes: Map<NodeId, number>;
      highestBallot: number;
      elapsed: number;
    }
  /** Candidate: has started phase 1 and is collecting promises. */
  | {
      readonly type: 'preparing';
      readonly bal: number;
      readonly promises: Map<NodeId, LogMessage & { type: '1b' }>;
      elapsed: number;
      /** Set on a leadership transfer. The old leader's promise reports the proposals that its clients are waiting for. */
      readonly previousLeader: NodeId | undefined;
    }
  | LeaderState;

/** The leader's view of one follower. */
export interface Progress {
  ticksSinceContact: number;
  /** The latest heartbeat round that the follower has acknowledged. */
  confirmedRound: number;
  executed: number;
  /** The highest commit index (`chosen`) sent to the follower. */
  sentChosen: number;
  /** The last slot whose batch was sent to the follower. */
  sentSlot: number;
}

export interface LeaderState {
  readonly type: 'leading';
  readonly bal: number;
  /** The last slot for which phase 1 reported a vote. Reads wait until it is executed. */
  readonly recoveredThrough: number;
  nextSlot: number;
  readonly inflight: Map<number, InflightSlot>;
  readonly progress: ReadonlyMap<NodeId, Progress>;
  /** The members that receive proposals and read confirmations, or undefined for all. See `phase2Targets`. */
  preferredQuorum: ReadonlySet<NodeId> | undefined;
  /** How many times the slow-peer timer has fired. Each time, the leader checks for overdue votes and acknowledgements. */
  slowPeerChecks: number;
  /** The tick at which the pending slow-peer timer was armed. */
  timerArmedAt: number;
  /** The total size of the batches chosen since the last heartbeat to all followers. */
  unannouncedBytes: number;
  /** The latest heartbeat round, and the value of `slowPeerChecks` when a read last started a round. */
  round: number;
  roundStartedAtCheck: number;
  /** Pending reads in arrival order, each with the heartbeat round that a quorum must acknowledge. */
  pendingReads: { readonly request: Request; readonly round: number; readonly since: number }[];
  /**
   * Whether a stop command has been proposed. If so, reads are not served, because the next configuration may already
   * accept writes.
   */
  isStopProposed: boolean;
  /** The tick of the last leadership transfer. */
  transferStartedAt: number;
  /** The last request ID accepted in this ballot, by forwarding member and incarnation. */
  readonly lastRequestIds: Map<NodeId, Map<number, number>>;
}

/** A graceful stop in progress. */
export interface Drain {
  /** The last commit index that this member has reached and confirmed to a leader since the stop began, or -1. */
  reported: number;
  /** The consecutive ticks without a leader or a message from a peer, and those as the leader. */
  silentTicks: number;
  leadingTicks: number;
}

export class ReplicaState {
  maxBal = -1;
  /** The ballot of the last promise, or -1 if the member has voted since. */
  promised = -1;
  /** The last vote for each slot above `base`. */
  readonly votes: Map<number, Vote> = new Map();
  /**
   * The last slot of the latest snapshot. Votes are discarded up to here. Chosen batches are discarded only up to
   * `compactedThrough`, which may be lower, so that a lagging member can catch up without a snapshot.
   */
  base = 0;
  /** The total size of the votes for unexecuted slots. */
  unexecutedBytes = 0;
  /** Chosen batches: those still to be executed, and executed ones above `compactedThrough`. */
  readonly decided: Map<number, Batch> = new Map();
  compactedThrough = 0;
  /** The last executed slot (Raft's applied index), and the number of executed commands. */
  executed = 0;
  index = 0;
  /** Whether the log is sealed: its stop command has been executed. */
  isSealed = false;
  /** The last slot whose execution was recorded in the conformance trace. */
  traced = 0;
  /** The slot of the last `Snapshot` or `Install` action in the conformance trace. */
  tracedBase = 0;
  role: Role = { type: 'follower' };
  /** The established leader, if this member knows of one. */
  leader: { readonly id: NodeId; readonly bal: number } | undefined;
  /** The most recently seen leader or candidate. */
  contender: { readonly id: NodeId; readonly bal: number } | undefined;
  /**
   * Ticks since the last contact with `contender`, and the randomized election timeout. If the timeout is undefined,
   * it is drawn at the next tick.
   */
  electionElapsed = 0;
  electionTimeout: number | undefined;
  /** The number of ballots promised since this member last knew of an established leader. */
  failedElections = 0;
  /** The `fetch` in flight: its recipient, its first slot, and the ticks since it was sent. */
  fetching: { readonly from: NodeId; readonly first: number; elapsed: number } | undefined;
  /** Per member, the last large `fetch` response: its first slot, and the earliest tick for resending it. */
  readonly largeResponses: Map<NodeId, { readonly from: number; readonly until: number }> = new Map();
  /** Requests that are waiting for a slot or a leader, and their total size. */
  queue: { readonly request: Request; readonly since: number }[] = [];
  queuedBytes = 0;
  /** The batches that this member has proposed for clients, by slot. */
  readonly proposals: Map<
    number,
    { readonly batch: Batch; readonly requests: readonly Request[]; readonly since: number }
  > = new Map();
  /** Requests forwarded to the leader, by ID. */
  readonly forwarded: Map<number, { readonly to: NodeId; readonly isRead: boolean; readonly since: number }> =
    new Map();
  /**
   * Bytes appended to the WAL since startup: the total, the total at the last disk probe, and the part known to be
   * durable. A disk probe is a message that the member sends to itself after the next sync. Its arrival shows that all
   * earlier records are durable.
   */
  writtenBytes = 0;
  probedBytes = 0;
  syncedBytes = 0;
  /** The tick of the last disk probe. */
  probedAt = 0;
  /** The tick at which the host last signalled backpressure, or undefined if backpressure is off. */
  throttledAt: number | undefined;
  /** The tick at which the host barred this member from leadership, or undefined if it may lead. */
  ineligibleSince: number | undefined;
  /** The last slot for which another leader may count this member's vote. */
  votedThrough = 0;
  /** See `announcedThrough`, which adds the progress of this member's followers. */
  announced = 0;
  drain: Drain | undefined;
  /** Ticks since startup. */
  now = 0;
}

/** A member's configuration and state, and the output collected during the current step. */
export interface Core {
  readonly id: NodeId;
  readonly incarnation: number;
  readonly cluster: Cluster;
  readonly peers: readonly NodeId[];
  readonly quorums: QuorumSystem;
  readonly timing: ResolvedTiming;
  readonly limits: ReplicaLimits;
  readonly hasPredecessor: boolean;
  readonly state: ReplicaState;
  immediate: LogEffect[];
  records: LogRecord[];
  afterSync: LogEffect[];
  /** Responses to forwarded requests. `flushResponses` sends them at the end of the step. */
  responses: { readonly to: NodeId; readonly message: LogMessage & { readonly type: 'answer' } }[];
}

export function createCore({
  id,
  life: incarnation,
  cluster,
  timing,
  limits,
  isLater: hasPredecessor = false,
}: ReplicaOptions): Core {
  return {
    id,
    incarnation,
    cluster,
    peers: cluster.acceptors.filter((other) => other !== id),
    quorums: quorumSystem(cluster.quorums, cluster.acceptors),
    timing: resolveTiming(timing),
    limits: { ...defaultReplicaLimits, ...limits },
    hasPredecessor,
    state: new ReplicaState(),
    immediate: [],
    records: [],
    afterSync: [],
    responses: [],
  };
}

/** Sends a message immediately. It must not depend on state that a crash could lose. */
export function send(core: Core, to: NodeId, message: LogMessage): void {
  core.immediate.push({ type: 'send', to, message });
}

/** Sends a message once all records written so far are durable. */
export function sendDurably(core: Core, to: NodeId, message: LogMessage): void {
  core.afterSync.push({ type: 'send', to, message });
}

export function persist(core: Core, record: LogRecord): void {
  core.records.push(record);
  core.state.writtenBytes += record.type === 'promise' ? 1 : bytesOf(record.batch);
}

/** Records a vote, which also counts as a promise. */
export function setVote(state: ReplicaState, slot: number, vote: Vote): void {
  if (slot > state.executed) {
    const previous = state.votes.get(slot);
    state.unexecutedBytes += bytesOf(vote.batch) - (previous === undefined ? 0 : bytesOf(previous.batch));
  }
  state.votes.set(slot, vote);
  state.maxBal = Math.max(state.maxBal, vote.bal);
  // A vote can be below the last promise only during WAL replay.
  if (vote.bal >= state.promised) state.promised = -1;
}
