---- MODULE Stuck ----
EXTENDS Naturals, TLC
VARIABLE n
Init == n = 0
Next == TLCGet("level") < 3 /\ n' = n + 1
====
