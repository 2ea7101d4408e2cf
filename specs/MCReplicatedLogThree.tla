------------------------ MODULE MCReplicatedLogThree ------------------------
(* ReplicatedLog with three acceptors, any two of which form a quorum, one *)
(* slot, two commands and ballots 0..1; the constants are in               *)
(* MCReplicatedLogThree.cfg. With only two acceptors, one that has         *)
(* compacted a slot is in every quorum, which masks bugs in the leader.    *)
EXTENDS ReplicatedLog

(* The refinements in the theorem about Spec, named for use in a cfg file. *)
ImplementsLog == L!Spec
ImplementsExecutedLog == E!SpecOne
=============================================================================
