---- MODULE Late ----
EXTENDS Naturals, TLC
VARIABLE n
Spec == n = 0 /\ [][PrintT("explored") /\ n' = 1]_n
Deep == <>[](n >= 0 /\ TLCGet("diameter") > 0)
====
