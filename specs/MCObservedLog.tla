--------------------------- MODULE MCObservedLog ----------------------------
(***************************************************************************)
(* The other rules of ObservedLog imply Agreement, even if the membership  *)
(* changes. The cfg file switches that rule off.                           *)
(***************************************************************************)
EXTENDS ObservedLog

CONSTANTS MaxLen,
          Membership   \* the sets of voters that Configure may name

Slots == FirstIndex..MaxLen

MCNext == \E s \in Server, i \in Slots :
   \/ \E v \in Value : Write(s, i, v) \/ Decide(s, i, v)
   \/ \E n \in 1..(MaxLen - i + 1) : \E b \in [1..n -> Value] : WriteBatch(s, i, b)
   \/ Truncate(s, i - 1) \/ Snapshot(s, i)
   \/ \E V \in Membership : Configure(s, i, V)

(* Replaces Track: the state machines do not affect the log.               *)
Untracked(m) == UNCHANGED machine

(* Replacements that switch a rule off, by number of parameters.           *)
Off1(a) == TRUE
Off2(a, b) == TRUE

(* No server decides a slot differently from an earlier decision.          *)
DecisionsAreFinal == [][\A i \in DOMAIN decided : decided'[i] = decided[i]]_vars
=============================================================================
