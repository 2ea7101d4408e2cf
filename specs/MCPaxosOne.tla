----------------------------- MODULE MCPaxosOne -----------------------------
(* Paxos with one acceptor, which is a quorum by itself, one value and     *)
(* ballots 0..1; the constants are in MCPaxosOne.cfg.                      *)
EXTENDS Paxos

(* The refinements of Voting and, by transitivity, of Consensus (the       *)
(* Implementation theorems), named for use in a cfg file.                  *)
ImplementsVoting == V!Spec
ImplementsConsensus == V!C!Spec
=============================================================================
