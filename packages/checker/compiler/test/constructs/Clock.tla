---- MODULE Clock ----
EXTENDS Naturals
VARIABLE hour
Init == hour \in 0..3
Tick == hour' = (hour + 1) % 4
Spec == Init /\ [][Tick]_hour /\ WF_hour(Tick)
====
