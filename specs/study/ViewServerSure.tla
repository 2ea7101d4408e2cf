--------------------------- MODULE ViewServerSure ---------------------------
(***************************************************************************)
(* The view server never mistakes a slow node for a crashed one, and       *)
(* responses do not depend on it. No real network allows such a detector.  *)
(***************************************************************************)
EXTENDS ViewServer
=============================================================================
