import type { Cluster } from '../paxos-cluster.js';
import type { NodeId } from '../paxos-message.js';
import type { QuorumSystem } from '../quorum/quorums.js';

/** The last vote that an acceptor reports with its promise: `mbal` is -1 if there is none. */
export interface Reported {
  readonly mbal: number;
  readonly mval: string | undefined;
}

/** The current activity of a proposer. */
export type Phase =
  /** Nobody has asked for a value. */
  | { readonly type: 'idle' }
  /** The proposer has asked for promises. */
  | { readonly type: 'preparing'; readonly promises: ReadonlyMap<NodeId, Reported>; readonly asked: number }
  /** The proposer has asked for votes. */
  | { readonly type: 'proposing'; readonly val: string; readonly asked: number }
  /** Another proposer has a higher ballot, and gets time to finish it. */
  | { readonly type: 'waiting' }
  /** The proposer knows the chosen value. */
  | { readonly type: 'decided'; readonly val: string };

export interface ProposerState {
  /** The last ballot that the proposer has begun, or -1. Only this field is in the ledger. */
  readonly ballot: number;
  readonly phase: Phase;
  /** The value that the first client wants. */
  readonly value: string | undefined;
  /** Learners that want to know whether anything was chosen. */
  readonly askers: readonly NodeId[];
  /** The highest ballot that the proposer has heard of, or -1. */
  readonly highest: number;
  /** The number of ballots that have failed. */
  readonly attempts: number;
  /** The acceptors that have promised a ballot so high that this proposer has none above it. */
  readonly lost?: ReadonlySet<NodeId>;
  /** The timer that the proposer waits for. It ignores earlier ones. */
  readonly timer: number;
}

export const newProposer: ProposerState = {
  ballot: -1,
  phase: { type: 'idle' },
  value: undefined,
  askers: [],
  highest: -1,
  attempts: 0,
  timer: 0,
};

export interface ProposerContext {
  readonly id: NodeId;
  readonly cluster: Cluster;
  readonly quorums: QuorumSystem;
}
