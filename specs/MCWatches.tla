----------------------------- MODULE MCWatches ------------------------------
(* Three changes, and a client that leaves at most two revisions unread.   *)
EXTENDS Watches
=============================================================================
