------------------------- MODULE MCVotingInductive --------------------------
(* Checks that Voting's Inv is inductive: every step from a state that     *)
(* satisfies Inv, reachable or not, leads to a state that satisfies it.    *)
(* Three acceptors, two values, ballots 0..1; the constants are in         *)
(* MCVotingInductive.cfg.                                                  *)
EXTENDS Voting

(* The theorems of Voting, named for use in a cfg file.                    *)
AllSafeAtZeroHolds == AllSafeAtZero
ChoosableThmHolds == ChoosableThm
ShowsSafetyHolds == ShowsSafety
VotesSafeImpliesConsistencyHolds == VotesSafeImpliesConsistency
=============================================================================
