import { type Constants as Assignment, assume, integer, readConstants, scalar, setOf } from '@synod/spec';
import { BallotAssumption, QuorumAssumption } from './assumptions.js';
import { quorumAdvice } from './quorum-advice.js';
import type { Constants } from './state.js';

/**
 * Reads the constants of Voting from the assignments of a cfg file.
 *
 * @throws InputError if a constant is missing or has the wrong type, or an ASSUME of the module does not hold
 */
export function constants(assignment: Assignment): Constants {
  const shapes = {
    Value: setOf(scalar),
    Acceptor: setOf(scalar),
    Quorum: setOf(setOf(scalar)),
    Ballot: setOf(integer),
  };
  const k = readConstants('Voting', shapes, assignment) as Constants;
  assumeVoting('Voting', k);
  return k;
}

/** Checks Voting's assumptions about its constants. Paxos makes the same assumptions. */
export function assumeVoting(module: string, k: Constants): void {
  assume(module, 'QuorumAssumption', QuorumAssumption(k), quorumAdvice(k));
  assume(module, 'BallotAssumption', BallotAssumption(k), 'Ballot must be 0..n for some n, without gaps');
}
