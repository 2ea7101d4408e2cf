------------------------ MODULE MCReplicatedLogAlone ------------------------
(* A single replica that leads two successive ballots.                     *)
EXTENDS ReplicatedLog
ImplementsLog == L!Spec
ImplementsExecutedLog == E!SpecOne
ImplementsMultiPaxos == M!Spec
=============================================================================
