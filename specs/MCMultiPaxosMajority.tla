------------------------ MODULE MCMultiPaxosMajority ------------------------
(* MultiPaxos with three acceptors, any two of which form a quorum, one    *)
(* command, two slots and ballots 0..1; the constants are in               *)
(* MCMultiPaxosMajority.cfg. MCMultiPaxosThree also checks the properties  *)
(* that take TLC longer.                                                   *)
EXTENDS MultiPaxos
=============================================================================
