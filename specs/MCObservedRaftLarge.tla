------------------------ MODULE MCObservedRaftLarge -------------------------
(* ObservedRaft with five terms, two slots and two commands. It has too    *)
(* many states for an exhaustive search, so use --simulate. The constants  *)
(* are in MCObservedRaftLarge.cfg.                                         *)
EXTENDS MCObservedRaft
=============================================================================
