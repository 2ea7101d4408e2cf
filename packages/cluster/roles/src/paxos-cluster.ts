import type { NodeId } from './paxos-message.js';
import type { Quorums } from './quorum/quorums.js';

/** The way in which votes reach the learners. */
export type Learning =
  /** Every acceptor tells every learner. This saves a message delay, and costs a message for each pair. */
  | { readonly type: 'all' }
  /**
   * Every acceptor tells one learner, which tells the others. While that one is down, the others find out by
   * asking.
   */
  | { readonly type: 'distinguished'; readonly learner: NodeId }
  /** Every acceptor tells some learners, each of which tells the others. */
  | { readonly type: 'set'; readonly learners: readonly NodeId[] };

/** Waiting times in milliseconds, and numbers of attempts. */
export interface Timing {
  /** The time after which a proposer or a learner without an answer asks again. */
  readonly retry: number;
  /**
   * The number of times that a proposer asks in its first ballot, and a learner asks everybody, before they
   * try something else. A proposer asks twice as often in its second ballot, three times as often in its
   * third, and so on: answers may take longer than it thought.
   */
  readonly tries: number;
  /**
   * The time that a proposer waits after it was told of a higher ballot: by chance, at least `least`, and at
   * most `least` doubled with every attempt, but never more than `most`. If both are equal, nothing is left
   * to chance, and two proposers may duel for ever.
   */
  readonly backoff: { readonly least: number; readonly most: number };
}

/**
 * The members of a cluster and its rules. All nodes need the same ones: otherwise they could choose two
 * values.
 */
export interface Cluster {
  readonly name: string;
  readonly acceptors: readonly NodeId[];
  /**
   * Proposer i of N has the ballots i, i+N, i+2N, …, so the order matters. Each proposer must be a learner
   * too.
   */
  readonly proposers: readonly NodeId[];
  readonly learners: readonly NodeId[];
  readonly quorums: Quorums;
  readonly learning: Learning;
  readonly timing: Timing;
  /** The last ballot that proposers may begin (default: none). It bounds a model. */
  readonly lastBallot?: number;
}

export const defaultTiming: Timing = { retry: 200, tries: 3, backoff: { least: 50, most: 2000 } };

/**
 * A cluster in which every node is proposer, acceptor and learner. A majority is a quorum, and all acceptors
 * tell all learners.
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
