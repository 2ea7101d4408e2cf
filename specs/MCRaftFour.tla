----------------------------- MODULE MCRaftFour -----------------------------
(* Raft with three servers, four terms and one slot, which is enough to    *)
(* reproduce Figure 8 of the paper if Counts is omitted. The constants are *)
(* in MCRaftFour.cfg.                                                      *)
EXTENDS Raft

(* The refinement of Log, named for use in a cfg file.                     *)
ImplementsLog == L!Spec
=============================================================================
