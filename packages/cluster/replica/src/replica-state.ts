import { type Cluster, type QuorumSystem, quorumSystem } from '@synod/roles';
import { type Batch, bytesOf, type LogMessage, type NodeId, type Vote } from './message.js';
import {
  defaultReplicaLimits,
  defaultReplicaTiming,
  type ReplicaLimits,
  type ReplicaOptions,
  type ReplicaTiming,
} from './replica-options.js';
import type { LogEffect, LogRecord } from './step.js';

/** A client's command, or its question for a barrier. `origin` is the node that passed it on. */
export interface Request {
  readonly id: number;
  readonly command: Uint8Array | undefined;
  readonly origin?: { readonly node: NodeId; readonly life: number } | undefined;
  /** Its command ends the log. */
  readonly ends?: true | undefined;
}

/** A slot for which the leader collects votes. */
export interface Flight {
  readonly batch: Batch;
  readonly voters: Set<NodeId>;
  /** The ticks since the leader named the batch. */
  age: number;
  /** The number of the leader's looks at that time. */
  readonly looks: number;
}

export type Role =
  | { readonly type: 'follower' }
  /** Asks whether others would take part in a new ballot. `consents` has the slots that each has executed. */
  | { readonly type: 'asking'; readonly consents: Map<NodeId, number>; highest: number; waited: number }
  /** Has begun a ballot, and collects promises. */
  | {
      readonly type: 'preparing';
      readonly bal: number;
      readonly answers: Map<NodeId, LogMessage & { type: '1b' }>;
      waited: number;
      /** The leader that hands over. Its promise reports what its clients wait for. */
      readonly before: NodeId | undefined;
    }
  | Leading;

/** Everything that a leader has heard of another member. */
export interface Member {
  /** The ticks since it was last heard. */
  silence: number;
  /** The last question whether this member still leads that it has answered. */
  confirmed: number;
  executed: number;
  /** The slots that it was told to be chosen. */
  told: number;
  /** The last slot whose batch it was sent. */
  sent: number;
}

export interface Leading {
  readonly type: 'leading';
  readonly bal: number;
  /** The last slot that phase 1 has constrained. Reads wait until it is executed. */
  readonly ready: number;
  /** The next free slot. */
  next: number;
  readonly flights: Map<number, Flight>;
  readonly members: ReadonlyMap<NodeId, Member>;
  /** Those that are asked for votes and confirmations: see `asked`. Undefined: all. */
  near: ReadonlySet<NodeId> | undefined;
  /** The number of times that it has looked for late answers, and the tick of the last reminder that did not come yet. */
  looks: number;
  remindedAt: number;
  /** The bytes of batches that were chosen since all members were told something. */
  untold: number;
  /** The latest question whether this member still leads, and the number of looks when readers asked it. */
  round: number;
  roundLooks: number;
  /** Clients that wait for a barrier, each with the question whose answer it needs, in their order. */
  barriers: { readonly request: Request; readonly round: number; readonly since: number }[];
  /** Whether a batch is named that ends the log. No read is answered then: others may go on already. */
  isEnding: boolean;
  /** The tick at which it had another member begin a ballot. */
  handedAt: number;
  /** For each life of each other node, the last request that was taken from it in this ballot. */
  readonly taken: Map<NodeId, Map<number, number>>;
}

export class ReplicaState {
  maxBal = -1;
  /** The ballot of the last promise, as long as the member has not voted since. */
  promised = -1;
  /** The last votes, for slots above `base`. */
  readonly votes: Map<number, Vote> = new Map();
  base = 0;
  /** The bytes of votes for slots that are not executed yet. */
  aheadBytes = 0;
  /** Chosen batches: those to be executed, and those above `gone` that were. */
  readonly decided: Map<number, Batch> = new Map();
  gone = 0;
  /** The number of executed slots, and that of their commands. */
  executed = 0;
  index = 0;
  /** Whether a batch was executed that ends the log. */
  hasEnded = false;
  /** The last slot whose execution the trace has. */
  traced = 0;
  /** The slots that the trace has as forgotten. */
  tracedBase = 0;
  role: Role = { type: 'follower' };
  /** The leader that works, as far as this member knows. */
  leader: { readonly id: NodeId; readonly bal: number } | undefined;
  /** The last member that was heard to lead, or to want to. */
  heard: { readonly id: NodeId; readonly bal: number } | undefined;
  /** The ticks since then, and the number of them after which this member wants to lead: drawn at a tick. */
  quiet = 0;
  patience: number | undefined;
  /** The ballots that this member has taken part in since it last heard of a leader that works. */
  attempts = 0;
  /** The node that was asked for chosen batches, the first slot of them, and the ticks since then. */
  fetching: { readonly from: NodeId; readonly first: number; waited: number } | undefined;
  /** The last large answer to each member's `fetch`, and the tick until which it is not sent again. */
  readonly largeAnswers: Map<NodeId, { readonly from: number; readonly until: number }> = new Map();
  /** Commands that wait for a slot, or for a leader; and their bytes. */
  waiting: { readonly request: Request; readonly since: number }[] = [];
  waitingBytes = 0;
  /** The requests whose commands are in a batch that this member has named, by slot. */
  readonly named: Map<
    number,
    { readonly batch: Batch; readonly requests: readonly Request[]; readonly since: number }
  > = new Map();
  /** Requests that were passed on to a leader. */
  readonly passedOn: Map<
    number,
    { readonly to: NodeId; readonly isBarrier: boolean; readonly since: number }
  > = new Map();
  /** The bytes of all records since the start; of those before the last question to the disk; and on disk. */
  written = 0;
  asked = 0;
  synced = 0;
  /** The tick of that question. */
  askedAt = 0;
  /** The tick at which the host last confirmed that it throttles this member, if it does. */
  throttledAt: number | undefined;
  /** The ticks since the start. */
  now = 0;
}

/** A member: its state, and the collected result of the current input. */
export interface Core {
  readonly id: NodeId;
  readonly life: number;
  readonly cluster: Cluster;
  readonly others: readonly NodeId[];
  readonly quorums: QuorumSystem;
  readonly timing: ReplicaTiming;
  readonly limits: ReplicaLimits;
  readonly isLater: boolean;
  readonly state: ReplicaState;
  atOnce: LogEffect[];
  records: LogRecord[];
  afterSync: LogEffect[];
  /** Answers for other nodes. They are sent at the end of the step: see `sendAnswers`. */
  answers: { readonly to: NodeId; readonly message: LogMessage & { readonly type: 'answer' } }[];
}

export function newCore({ id, life, cluster, timing, limits, isLater = false }: ReplicaOptions): Core {
  return {
    id,
    life,
    cluster,
    others: cluster.acceptors.filter((other) => other !== id),
    quorums: quorumSystem(cluster.quorums, cluster.acceptors),
    timing: { ...defaultReplicaTiming, ...timing },
    limits: { ...defaultReplicaLimits, ...limits },
    isLater,
    state: new ReplicaState(),
    atOnce: [],
    records: [],
    afterSync: [],
    answers: [],
  };
}

/** Sends a message now: it says nothing that a crash could make untrue. */
export function send(core: Core, to: NodeId, message: LogMessage): void {
  core.atOnce.push({ type: 'send', to, message });
}

/** Sends a message once all records so far are durable. */
export function sendDurably(core: Core, to: NodeId, message: LogMessage): void {
  core.afterSync.push({ type: 'send', to, message });
}

export function write(core: Core, record: LogRecord): void {
  core.records.push(record);
  core.state.written += record.type === 'promise' ? 1 : bytesOf(record.batch);
}

/**
 * Limits on votes for slots that cannot be executed yet, because an earlier slot is undecided. A promise reports all of them
 * in one frame of at most 64 MiB, and an election needs that promise. The margins leave room for one batch of the largest size.
 */
export const maxAheadBytes = { leader: 31_457_280, follower: 49_283_072 } as const;

/** Remembers a vote, which is a promise too. */
export function setVote(state: ReplicaState, slot: number, vote: Vote): void {
  if (slot > state.executed) {
    const before = state.votes.get(slot);
    state.aheadBytes += bytesOf(vote.batch) - (before === undefined ? 0 : bytesOf(before.batch));
  }
  state.votes.set(slot, vote);
  state.maxBal = Math.max(state.maxBal, vote.bal);
  // Only a ledger that is read again has a vote below the last promise.
  if (vote.bal >= state.promised) state.promised = -1;
}

/**
 * Whether this member's disk hangs, and so much waits for it that the member must not take in more. A disk that
 * is only slow gets on with its work, and a leader that stepped down would make it begin anew.
 */
export function isDiskBehind({ state, limits, timing }: Core): boolean {
  const { written, asked, synced, askedAt, throttledAt, now } = state;
  if (throttledAt !== undefined && now - throttledAt >= timing.outcome) return true;
  return asked > synced && now - askedAt >= timing.outcome && written - synced > limits.behindBytes;
}

/**
 * Whether the log must wait for this member's disk. A leader then holds proposals back, and a follower drops batches,
 * which are retransmitted or fetched later. Heartbeats, elections and reads continue.
 */
export function isThrottled({ state, limits }: Core): boolean {
  return state.throttledAt !== undefined || state.written - state.synced > limits.behindBytes;
}
