-------------------------- MODULE MCFlexibleVoting --------------------------
(* FlexibleVoting with four acceptors: any three form a phase 1 quorum,    *)
(* and any two form a phase 2 quorum. Two values and ballots 0..1; the     *)
(* constants are in MCFlexibleVoting.cfg.                                  *)
EXTENDS FlexibleVoting

(* The theorems of FlexibleVoting, named for use in a cfg file.            *)
ChoosableThmHolds == ChoosableThm
ShowsSafetyHolds == ShowsSafety
VotesSafeImpliesConsistencyHolds == VotesSafeImpliesConsistency
ImplementsConsensus == C!Spec
=============================================================================
