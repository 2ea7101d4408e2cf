---- MODULE Fields ----
EXTENDS Naturals, TLC
VARIABLES mail, clock
Init == mail = {} /\ clock = 0
\* Actions are memoized only in searches of more than 300 states.
Tick == clock < 400 /\ clock' = clock + 1 /\ UNCHANGED mail
Post == clock = 400 /\ mail' = mail \cup {[kind |-> "note"]} /\ UNCHANGED clock
Read == \E m \in mail : /\ m.stamp <= clock
                        /\ m.kind = "reset"
                        /\ clock' = 0
                        /\ UNCHANGED mail
Next == Tick \/ Post \/ Read
====
