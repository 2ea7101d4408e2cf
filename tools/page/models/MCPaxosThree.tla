---------------------------- MODULE MCPaxosThree ----------------------------
(* Paxos with ballots 0..2, so that a quorum can report two different      *)
(* votes. It stays small because there are two acceptors, of which a1 is   *)
(* in every quorum. The constants are in MCPaxosThree.cfg.                 *)
EXTENDS Paxos

ImplementsVoting == V!Spec
ImplementsConsensus == V!C!Spec
=============================================================================
