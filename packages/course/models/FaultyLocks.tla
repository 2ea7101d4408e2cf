----------------------------- MODULE FaultyLocks ----------------------------
EXTENDS Lock

Move(t, from, to) == pc[t] = from /\ pc' = [pc EXCEPT ![t] = to]

(* The only bad states are those with two holders.                         *)
NextWithoutTest ==
   \E t \in Thread :
      \/ Request(t)
      \/ Move(t, "waiting", "holding") /\ locked' = TRUE
      \/ Move(t, "holding", "idle") /\ locked' = \E s \in Thread \ {t} : pc[s] = "holding"

NextWithoutUnlock ==
   \E t \in Thread :
      \/ Request(t) \/ Acquire(t)
      \/ Move(t, "holding", "idle") /\ UNCHANGED locked

NextWithoutLock ==
   \E t \in Thread :
      \/ Request(t) \/ Release(t)
      \/ /\ \A s \in Thread : pc[s] # "holding"
         /\ Move(t, "waiting", "holding")
         /\ UNCHANGED locked

(* The states that the task rules out. The locks above reach only some.    *)
Forbidden ==
   /\ pc \in [Thread -> {"idle", "waiting", "holding"}]
   /\ locked \in BOOLEAN
   /\ \/ \E s, t \in Thread : s # t /\ pc[s] = "holding" /\ pc[t] = "holding"
      \/ locked # \E t \in Thread : pc[t] = "holding"

Stay == UNCHANGED <<pc, locked>>
=============================================================================
