------------------------ MODULE MCReplicatedLogBehind -----------------------
(* Two replicas and one ballot. The first is a quorum by itself. The       *)
(* second lags, and catches up by executing slots or from a snapshot.      *)
EXTENDS ReplicatedLog
ImplementsLog == L!Spec
ImplementsExecutedLog == E!SpecOne
ImplementsMultiPaxos == M!Spec
=============================================================================
