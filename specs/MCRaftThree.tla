---------------------------- MODULE MCRaftThree -----------------------------
(* Raft with three servers, three terms and two slots: a server may have a *)
(* longer log than the new leader. The constants are in MCRaftThree.cfg.   *)
EXTENDS Raft

(* The refinement of Log, named for use in a cfg file.                     *)
ImplementsLog == L!Spec
=============================================================================
