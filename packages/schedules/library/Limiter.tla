------------------------------ MODULE Limiter ------------------------------
(* A mutex, a semaphore or a job queue: at most `limit` jobs run at a time, *)
(* in any order, and no job waits while a slot is free.                     *)
EXTENDS Naturals, FiniteSets

Job == STRING
Size == Nat

VARIABLES limit, waiting, running,
          cancelled,    \* may be rejected, and may give up their slots
          aborted,      \* must also stop waiting immediately
          submitted
vars == <<limit, waiting, running, cancelled, aborted, submitted>>

Init == limit = 1 /\ waiting = {} /\ running = {} /\ cancelled = {} /\ aborted = {} /\ submitted = {}

SetLimit(size) == limit' = size /\ UNCHANGED <<waiting, running, cancelled, aborted, submitted>>

(* A job can be cancelled before its first attempt, but a retry starts afresh. *)
Submit(job) == /\ job \notin waiting \cup running
               /\ waiting' = waiting \cup {job}
               /\ submitted' = submitted \cup {job}
               /\ cancelled' = IF job \in submitted THEN cancelled \ {job} ELSE cancelled
               /\ aborted' = aborted \cap cancelled'
               /\ UNCHANGED <<limit, running>>

Start(job) == /\ job \in waiting
              /\ Cardinality(running \ cancelled) < limit
              /\ waiting' = waiting \ {job}
              /\ running' = running \cup {job}
              /\ UNCHANGED <<limit, cancelled, aborted, submitted>>

Finish(job) == /\ job \in running
               /\ running' = running \ {job}
               /\ UNCHANGED <<limit, waiting, cancelled, aborted, submitted>>

Cancel(job) == /\ cancelled' = cancelled \cup {job}
               /\ UNCHANGED <<limit, waiting, running, aborted, submitted>>

Abort(job) == /\ cancelled' = cancelled \cup {job}
              /\ aborted' = aborted \cup {job}
              /\ UNCHANGED <<limit, waiting, running, submitted>>

Reject(job) == /\ job \in cancelled
               /\ waiting' = waiting \ {job}
               /\ UNCHANGED <<limit, running, cancelled, aborted, submitted>>

Idle == /\ waiting # {} => Cardinality(running) >= limit
        /\ waiting \cap aborted = {}
        /\ UNCHANGED vars

Next == \/ \E size \in Size : SetLimit(size)
        \/ \E job \in Job : \/ Submit(job) \/ Start(job) \/ Finish(job)
                            \/ Cancel(job) \/ Abort(job) \/ Reject(job)
        \/ Idle

Consistent == waiting \cap running = {} /\ aborted \subseteq cancelled

(* Only lowering the limit can leave too many jobs running. *)
WithinLimit == Cardinality(running \ cancelled) <= limit
Safe == [][WithinLimit /\ limit' >= limit => WithinLimit']_vars
=============================================================================
