---------------------------- MODULE RaftFigure8 -----------------------------
(***************************************************************************)
(* Raft without its commit restriction: a leader also commits entries from *)
(* earlier terms by counting replicas. A committed entry can then be lost, *)
(* as Figure 8 of the Raft paper shows. An entry is shown as the term in   *)
(* which it was created, and the log has one slot.                         *)
(***************************************************************************)
EXTENDS Raft, TLC

(* Servers are symmetric, which reduces the state space.                   *)
Alike == Permutations(Server)
=============================================================================
