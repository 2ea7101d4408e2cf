-------------------------- MODULE MCPaxosWeighted ---------------------------
(* Paxos with four acceptors, where a1 has twice the weight of each other  *)
(* one. A quorum is a1 plus any other acceptor, or the other three. Two    *)
(* values, ballots 0..1; the constants are in MCPaxosWeighted.cfg.         *)
EXTENDS Paxos

(* The refinements of Voting and, by transitivity, of Consensus (the       *)
(* Implementation theorems), named for use in a cfg file.                  *)
ImplementsVoting == V!Spec
ImplementsConsensus == V!C!Spec
=============================================================================
