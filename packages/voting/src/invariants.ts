// biome-ignore-all format: the TLA+ text is aligned next to the code
import { hasDomain } from '@synod/spec';
import { forAll, implies, isFunctionOn, type TlaSet } from '@synod/tla';
import { define } from './module.js';
import { SafeAt } from './safety.js';
import type { Constants, Predicate, Vote } from './state.js';
import { VotedFor } from './votes.js';

/** `votes \in SUBSET (Ballot \X Value)` */
const areVotes = (k: Constants, votes: TlaSet<Vote>): boolean =>
  forAll(votes, (vt) => hasDomain(vt, 1, 2) && k.Ballot.has(vt[0]) && k.Value.has(vt[1]));

/** The type invariant: each acceptor has a set of votes, and a ballot or -1. @spec Voting!TypeOK */
export const TypeOK: Predicate = define.operator('TypeOK(k, s)', (k, s) => {
  return isFunctionOn(s.votes, k.Acceptor, (votes) =>                       // /\ votes \in [Acceptor ->
      areVotes(k, votes))                                                   //       SUBSET (Ballot \X Value)]
    && isFunctionOn(s.maxBal, k.Acceptor, (b) =>                            // /\ maxBal \in [Acceptor ->
      k.Ballot.has(b) || b === -1);                                         //       Ballot \cup {-1}]
});

/** Every vote is for a value that is safe at the vote's ballot. @spec Voting!VotesSafe */
export const VotesSafe: Predicate = define.operator('VotesSafe(k, s)', (k, s) => {
  return forAll(k.Acceptor, (a) => forAll(k.Ballot, (b) => forAll(k.Value, (v) =>  // \A a \in Acceptor, b \in Ballot, v \in Value :
    implies(VotedFor(s, a, b, v), () => SafeAt(k, s, b, v)))));             //    VotedFor(a, b, v) => SafeAt(b, v)
});

/** Each acceptor votes for at most one value in a ballot. @spec Voting!OneVote */
export const OneVote: Predicate = define.operator('OneVote(k, s)', (k, s) => {
  return forAll(k.Acceptor, (a) => forAll(k.Ballot, (b) =>                  // \A a \in Acceptor, b \in Ballot,
    forAll(k.Value, (v) => forAll(k.Value, (w) =>                           //    v, w \in Value :
      implies(VotedFor(s, a, b, v) && VotedFor(s, a, b, w),                 //       VotedFor(a, b, v) /\ VotedFor(a, b, w)
        () => v === w)))));                                                 //          => (v = w)
});

/** All votes in a ballot are for the same value. @spec Voting!OneValuePerBallot */
export const OneValuePerBallot: Predicate = define.operator('OneValuePerBallot(k, s)', (k, s) => {
  return forAll(k.Acceptor, (a1) => forAll(k.Acceptor, (a2) =>              // \A a1, a2 \in Acceptor,
    forAll(k.Ballot, (b) =>                                                 //    b \in Ballot,
      forAll(k.Value, (v1) => forAll(k.Value, (v2) =>                       //    v1, v2 \in Value :
        implies(VotedFor(s, a1, b, v1) && VotedFor(s, a2, b, v2),           //       VotedFor(a1, b, v1) /\ VotedFor(a2, b, v2)
          () => v1 === v2))))));                                            //          => (v1 = v2)
});

/** The inductive invariant, which implies that at most one value is chosen. @spec Voting!Inv */
export const Inv: Predicate = define.operator('Inv(k, s)', (k, s) => {
  return TypeOK(k, s) && VotesSafe(k, s) && OneValuePerBallot(k, s);        // TypeOK /\ VotesSafe /\ OneValuePerBallot
});
