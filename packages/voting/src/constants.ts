import { assume } from '@synod/spec';
import { BallotAssumption, QuorumAssumption } from './assumptions.js';
import { quorumAdvice } from './quorum-advice.js';
import type { Constants } from './state.js';

/** Checks Voting's assumptions about its constants. Paxos makes the same assumptions. */
export function assumeVoting(module: string, k: Constants): void {
  assume(module, 'QuorumAssumption', QuorumAssumption(k), quorumAdvice(k));
  assume(module, 'BallotAssumption', BallotAssumption(k), 'Ballot must be 0..n for some n, without gaps');
}
