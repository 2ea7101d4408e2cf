import type { Cluster } from '../cluster.js';
import type { NodeId } from '../message.js';
import type { QuorumSystem } from '../quorums.js';

/** The last vote that an acceptor reports in its promise. `mbal` is -1 if there is none. */
export interface ReportedVote {
  readonly mbal: number;
  readonly mval: string | undefined;
}

/** What a proposer is currently doing. */
export type Phase =
  /** No ballot is in progress. */
  | { readonly type: 'idle' }
  /** Phase 1: waiting for promises. `asked` counts how many times the request has been sent. */
  | {
      readonly type: 'preparing';
      readonly promises: ReadonlyMap<NodeId, ReportedVote>;
      readonly asked: number;
    }
  /** Phase 2: waiting for votes. */
  | { readonly type: 'proposing'; readonly val: string; readonly asked: number }
  /** Backing off, so that a proposer with a higher ballot can finish. */
  | { readonly type: 'waiting' }
  /** The proposer knows the chosen value. */
  | { readonly type: 'decided'; readonly val: string };

export interface ProposerState {
  /** The last ballot that the proposer has started, or -1. This is the only field that is persisted. */
  readonly ballot: number;
  readonly phase: Phase;
  /** The value of the first client request. */
  readonly value: string | undefined;
  /** The learners with a pending query about whether a value was chosen. */
  readonly askers: readonly NodeId[];
  /** The highest ballot that the proposer has seen, or -1. */
  readonly highest: number;
  /** The number of failed ballots. */
  readonly attempts: number;
  /** The acceptors that have promised a ballot so high that this proposer cannot start a higher one. */
  readonly lost?: ReadonlySet<NodeId>;
  /** The ID of the active timer. Earlier timers are ignored. */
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
