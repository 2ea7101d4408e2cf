-------------------------- MODULE MCFlexiblePaxos ---------------------------
(* FlexiblePaxos with three acceptors. Phase 1 requires all of them, so a  *)
(* single vote chooses a value. Two values and ballots 0..1; the constants *)
(* are in MCFlexiblePaxos.cfg.                                             *)
EXTENDS FlexiblePaxos

(* The refinements of FlexibleVoting and, by transitivity, of Consensus    *)
(* (the Implementation theorems), named for use in a cfg file.             *)
ImplementsVoting == V!Spec
ImplementsConsensus == V!C!Spec
=============================================================================
