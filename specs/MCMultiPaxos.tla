---------------------------- MODULE MCMultiPaxos ----------------------------
(* MultiPaxos with two acceptors, one command plus the no-op, two slots    *)
(* and ballots 0..1; the constants are in MCMultiPaxos.cfg.                *)
EXTENDS MultiPaxos

(* The refinement of Log, named for use in a cfg file.                     *)
ImplementsLog == L!Spec
=============================================================================
