---------------------------- MODULE MCPaxosLarge ----------------------------
(* Paxos with three acceptors, any two of which are a quorum, two values   *)
(* and ballots 0..3; the constants are in MCPaxosLarge.cfg.                *)
EXTENDS Paxos

(* The refinements of Voting and, by transitivity, of Consensus (the       *)
(* Implementation theorems), named for use in a cfg file.                  *)
ImplementsVoting == V!Spec
ImplementsConsensus == V!C!Spec
=============================================================================
