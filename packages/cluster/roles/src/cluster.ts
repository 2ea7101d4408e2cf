import type { NodeId } from './message.js';
import type { Quorums } from './quorums.js';

/** How votes reach the learners. */
export type LearningMode =
  /** Every acceptor sends its vote to every learner. This saves a message delay, but costs one message per pair. */
  | { readonly type: 'all' }
  /** Acceptors send their votes to one learner, which notifies the others. If it is down, the other learners poll instead. */
  | { readonly type: 'distinguished'; readonly learner: NodeId }
  /** Acceptors send their votes to a set of learners, each of which notifies the others. */
  | { readonly type: 'set'; readonly learners: readonly NodeId[] };

/** Timeouts in milliseconds, and retry counts. */
export interface Timing {
  /** The interval at which a proposer or learner retransmits an unanswered request. */
  readonly retry: number;
  /**
   * How many times a proposer sends a request in its first ballot before it abandons the ballot, and how many times a
   * learner queries before it asks a proposer to run a ballot. A proposer makes twice as many attempts in its second
   * ballot, three times as many in its third, and so on, because replies may be slower than expected.
   */
  readonly tries: number;
  /**
   * The randomized exponential backoff of a preempted proposer. The delay is at least `least`. Its upper bound starts
   * at `least` and doubles with each failure, up to `most`. If the two are equal there is no jitter, and two proposers
   * may duel forever.
   */
  readonly backoff: { readonly least: number; readonly most: number };
}

/** The configuration of a cluster. All nodes must have the same one, or they could choose two values. */
export interface Cluster {
  readonly name: string;
  readonly acceptors: readonly NodeId[];
  /** Proposer i of N owns the ballots i, i+N, i+2N, …, so the order matters. Each proposer must also be a learner. */
  readonly proposers: readonly NodeId[];
  readonly learners: readonly NodeId[];
  readonly quorums: Quorums;
  readonly learning: LearningMode;
  readonly timing: Timing;
  /** The highest ballot that proposers may start (default: no limit). Used to bound a model. */
  readonly lastBallot?: number;
}

export const defaultTiming: Timing = { retry: 200, tries: 3, backoff: { least: 50, most: 2000 } };

/**
 * A cluster in which every node is proposer, acceptor and learner, with majority quorums and votes sent to all
 * learners.
 */
export function clusterOf(nodes: readonly NodeId[], options: Partial<Cluster> = {}): Cluster {
  return {
    name: 'synod',
    acceptors: nodes,
    proposers: nodes,
    learners: nodes,
    quorums: { type: 'majority' },
    learning: { type: 'all' },
    timing: defaultTiming,
    ...options,
  };
}
