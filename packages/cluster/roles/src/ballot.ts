import type { Cluster } from './cluster.js';
import type { NodeId } from './message.js';

/**
 * The proposer's lowest ballot above `floor`. Proposer i of N owns the ballots i, i+N, i+2N, …, so no two proposers
 * share a ballot, and no ballot has two values (Paxos!Phase2a).
 *
 * @param floor -1 for the first ballot
 * @returns undefined if the cluster has no such proposer or no such ballot; all ballots are below 2^53
 */
export function nextBallot(
  { proposers, lastBallot = Infinity }: Cluster,
  proposer: NodeId,
  floor: number,
): number | undefined {
  const offset = proposers.indexOf(proposer);
  if (offset === -1) return undefined;
  const rounds = Math.floor((floor - offset) / proposers.length) + 1;
  const ballot = offset + rounds * proposers.length;
  return ballot <= lastBallot && Number.isSafeInteger(ballot) ? ballot : undefined;
}

/** The maximum plausible jump between ballots. A node misses far fewer ballots than this while it is down. */
export const maxBallotJump: number = 2 ** 20;

/**
 * Whether `ballot` is implausibly far above `floor`. If nodes accepted such a jump, one message could exhaust the
 * ballot numbers, and nothing could be chosen afterwards. If the ballot is legitimate, its proposer raises the
 * acceptor's ballot step by step, through intermediate ballots.
 */
export function exceedsMaxJump(ballot: number, floor: number): boolean {
  return ballot - Math.max(floor, 0) > maxBallotJump;
}
