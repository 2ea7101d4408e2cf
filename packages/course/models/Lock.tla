-------------------------------- MODULE Lock --------------------------------
CONSTANT Thread         \* the set of threads

VARIABLES pc,           \* pc[t]: "idle", "waiting" or "holding"
          locked        \* TRUE while the lock is taken

Init == /\ pc = [t \in Thread |-> "idle"]
        /\ locked = FALSE

Request(t) == /\ pc[t] = "idle"
              /\ pc' = [pc EXCEPT ![t] = "waiting"]
              /\ UNCHANGED locked

Acquire(t) == /\ pc[t] = "waiting"
              /\ ~ locked
              /\ pc' = [pc EXCEPT ![t] = "holding"]
              /\ locked' = TRUE

Release(t) == /\ pc[t] = "holding"
              /\ pc' = [pc EXCEPT ![t] = "idle"]
              /\ locked' = FALSE

Next == \E t \in Thread : Request(t) \/ Acquire(t) \/ Release(t)

Spec == Init /\ [][Next]_<<pc, locked>>
=============================================================================
