--------------------------- MODULE MCMultiPaxosOne --------------------------
(* MultiPaxos with a single slot, which is equivalent to Paxos.            *)
EXTENDS MultiPaxos
ImplementsLog == L!Spec
=============================================================================
