------------------------------- MODULE MCRaft -------------------------------
(* Raft with three servers, two terms and two slots; the constants are in  *)
(* MCRaft.cfg. It has no constraint, so it allows every run within them.   *)
EXTENDS Raft

(* The refinement of Log, named for use in a cfg file.                     *)
ImplementsLog == L!Spec

(* An ALIAS for a cfg file, which shortens the states of a counterexample. *)
Short == [logs |-> log, committed |-> committed]
=============================================================================
