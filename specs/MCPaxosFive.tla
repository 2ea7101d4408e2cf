----------------------------- MODULE MCPaxosFive ----------------------------
(* Paxos with five acceptors, any three of which are a quorum, two values  *)
(* and ballots 0..1; the constants are in MCPaxosFive.cfg.                 *)
EXTENDS Paxos

(* The refinements of Voting and, by transitivity, of Consensus (the       *)
(* Implementation theorems), named for use in a cfg file.                  *)
ImplementsVoting == V!Spec
ImplementsConsensus == V!C!Spec
=============================================================================
