------------------------- MODULE MCMultiPaxosThree --------------------------
(* MultiPaxos with three acceptors, any two of which form a quorum, one    *)
(* command plus the no-op, two slots and ballots 0..1; the constants are   *)
(* in MCMultiPaxosThree.cfg.                                               *)
EXTENDS MultiPaxos

(* The refinement of Log, named for use in a cfg file.                     *)
ImplementsLog == L!Spec
=============================================================================
