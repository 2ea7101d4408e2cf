import { type Cluster, clusterOf, type NodeId } from '@synod/roles';

/** The constants of a bounded model of Paxos.tla. */
export interface PaxosModel {
  readonly acceptors: readonly NodeId[];
  readonly quorums: readonly (readonly NodeId[])[];
  /** The model's ballots are 0..lastBallot. */
  readonly lastBallot: number;
}

/**
 * The cluster that implements a model. Each ballot has a dedicated proposer, because the model can start any ballot at
 * any time, whereas a proposer's ballots only increase.
 */
export function clusterOfModel({ acceptors, quorums, lastBallot }: PaxosModel): Cluster {
  const proposers = Array.from({ length: lastBallot + 1 }, (_, ballot) => `proposer of ${ballot}`);
  return clusterOf(acceptors, {
    name: 'driven',
    proposers,
    learners: proposers,
    quorums: { type: 'explicit', quorums },
    // A behaviour may repeat Phase1a any number of times, so the proposer must never give up.
    timing: { retry: 1, tries: Number.MAX_SAFE_INTEGER, backoff: { least: 1, most: 1 } },
    lastBallot,
  });
}

/** Returns all subsets of `items`. Used to try every combination of delivered messages. */
export function subsets<T>(items: readonly T[]): readonly (readonly T[])[] {
  const result: T[][] = [[]];
  for (const item of items) result.push(...result.map((set) => [...set, item]));
  return result;
}
