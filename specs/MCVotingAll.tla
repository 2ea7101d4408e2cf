---------------------------- MODULE MCVotingAll -----------------------------
(* Every state of Voting that satisfies TypeOK, reachable or not, and no   *)
(* steps. This checks that the theorems about a single state hold in all   *)
(* type-correct states. Three acceptors, two values, ballots 0..1; the     *)
(* constants are in MCVotingAll.cfg.                                       *)
EXTENDS Voting

NoStep == /\ FALSE
          /\ UNCHANGED <<votes, maxBal>>

(* The theorems of Voting, named for use in a cfg file.                    *)
AllSafeAtZeroHolds == AllSafeAtZero
ChoosableThmHolds == ChoosableThm
ShowsSafetyHolds == ShowsSafety
VotesSafeImpliesConsistencyHolds == VotesSafeImpliesConsistency
=============================================================================
