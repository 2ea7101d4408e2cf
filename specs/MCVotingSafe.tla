---------------------------- MODULE MCVotingSafe ----------------------------
(* VotingSafe with three acceptors, any two of which are a quorum, two     *)
(* values and ballots 0..1; the constants are in MCVotingSafe.cfg.         *)
EXTENDS VotingSafe

(* The refinement of Consensus, named for use in a cfg file.               *)
ImplementsConsensus == C!Spec
=============================================================================
