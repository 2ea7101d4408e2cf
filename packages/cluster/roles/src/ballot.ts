import type { Cluster } from './paxos-cluster.js';
import type { NodeId } from './paxos-message.js';

/**
 * The lowest ballot of a proposer above another ballot. Proposer i of N has the ballots i, i+N, i+2N, …: two
 * proposers never have the same ballot, so no two values are sent in one (Paxos!Phase2a).
 *
 * @param above -1 to get the first ballot
 * @returns undefined if the cluster has no such proposer, or no ballot that high: the last is below 2^53
 */
export function nextBallot(
  { proposers, lastBallot = Infinity }: Cluster,
  proposer: NodeId,
  above: number,
): number | undefined {
  const slice = proposers.indexOf(proposer);
  if (slice === -1) return undefined;
  const turns = Math.floor((above - slice) / proposers.length) + 1;
  const ballot = slice + turns * proposers.length;
  return ballot <= lastBallot && Number.isSafeInteger(ballot) ? ballot : undefined;
}

/** A node takes a larger jump between ballots for a mistake. While it is away, others begin far fewer. */
export const longestLeap: number = 2 ** 20;

/**
 * Whether a ballot is so far above another that it is taken for a mistake. If nodes followed such a leap, one
 * message could use up all ballots, and nothing could be chosen any more. If the ballot is not a mistake, its
 * proposer brings the acceptor up to it (`lift`).
 */
export function isFar(ballot: number, above: number): boolean {
  return ballot - Math.max(above, 0) > longestLeap;
}
