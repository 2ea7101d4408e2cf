--------------------------- MODULE MCReplicatedLog --------------------------
(* ReplicatedLog with two acceptors, one command plus the no-op, two slots *)
(* and ballots 0..1; the constants are in MCReplicatedLog.cfg.             *)
EXTENDS ReplicatedLog

(* The refinements in the theorem about Spec, named for use in a cfg file. *)
ImplementsLog == L!Spec
ImplementsExecutedLog == E!SpecOne
ImplementsMultiPaxos == M!Spec
=============================================================================
