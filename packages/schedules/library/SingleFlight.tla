---------------------------- MODULE SingleFlight ----------------------------
(* One key of a cache. Callers share one load, a failure is not cached, and *)
(* no caller gets a value that was invalidated before its call. Each load   *)
(* is named by the value that it will return.                               *)
EXTENDS Naturals, FiniteSets

Caller == STRING
Value == STRING

VARIABLES current,      \* the load that a new caller joins, if any
          loading, loaded, failed,
          waiting       \* for each waiting caller, the loads that may answer it
vars == <<current, loading, loaded, failed, waiting>>

Init == current = {} /\ loading = {} /\ loaded = {} /\ failed = {} /\ waiting = [c \in {} |-> {}]

callers == DOMAIN waiting
Without(caller) == [c \in callers \ {caller} |-> waiting[c]]

Call(caller) == /\ caller \notin callers
                /\ waiting' = [c \in callers \cup {caller} |-> IF c = caller THEN current ELSE waiting[c]]
                /\ UNCHANGED <<current, loading, loaded, failed>>

Load(value) == /\ current \ failed = {}
               /\ value \notin loading \cup loaded \cup failed
               /\ current' = {value}
               /\ loading' = loading \cup {value}
               /\ waiting' = [c \in callers |-> waiting[c] \cup {value}]
               /\ UNCHANGED <<loaded, failed>>

Loaded(value, ok) == /\ value \in loading
                     /\ loading' = loading \ {value}
                     /\ loaded' = IF ok THEN loaded \cup {value} ELSE loaded
                     /\ failed' = IF ok THEN failed ELSE failed \cup {value}
                     /\ UNCHANGED <<current, waiting>>

Return(caller, value) == /\ caller \in callers
                         /\ value \in waiting[caller] \cap loaded
                         /\ waiting' = Without(caller)
                         /\ UNCHANGED <<current, loading, loaded, failed>>

Reject(caller) == /\ caller \in callers
                  /\ waiting[caller] \cap failed # {}
                  /\ waiting' = Without(caller)
                  /\ UNCHANGED <<current, loading, loaded, failed>>

Invalidate == current' = {} /\ UNCHANGED <<loading, loaded, failed, waiting>>

(* A failure takes some microtasks to reach the cache, so a caller can join *)
(* a failed load until the program is idle.                                 *)
Idle == /\ callers # {} => loading # {}
        /\ current' = current \ failed
        /\ UNCHANGED <<loading, loaded, failed, waiting>>

Next == \/ \E caller \in Caller : Call(caller) \/ Reject(caller)
        \/ \E caller \in Caller, value \in Value : Return(caller, value)
        \/ \E value \in Value : Load(value) \/ \E ok \in BOOLEAN : Loaded(value, ok)
        \/ Invalidate
        \/ Idle

Consistent == /\ Cardinality(current) <= 1
              /\ loaded \cap failed = {} /\ loading \cap (loaded \cup failed) = {}

(* A load that is no longer current never becomes an answer for a caller. *)
Safe == [][\A c \in callers' : waiting'[c] \subseteq current' \cup (IF c \in callers THEN waiting[c] ELSE {})]_vars
=============================================================================
