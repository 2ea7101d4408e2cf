---------------------------- MODULE LockInvariant ---------------------------
(* Write an invariant of Lock.tla that says two things:

   1. No two different threads are "holding" at the same time.
   2. locked is TRUE exactly when some thread is "holding".

   The grader checks that Safe holds for the correct lock with three threads,
   and that it fails for each of three faulty locks.                       *)
EXTENDS Naturals, FiniteSets

CONSTANT Thread

VARIABLES pc,           \* pc[t]: "idle", "waiting" or "holding"
          locked        \* TRUE while the lock is taken

\* BEGIN ANSWER
Safe == TRUE
\* END ANSWER
=============================================================================
