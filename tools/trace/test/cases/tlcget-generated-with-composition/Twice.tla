---- MODULE Twice ----
EXTENDS Naturals, TLC
VARIABLE n
Init == n = 0
Step == n' = (n + 1) % 4
Next == Step \cdot Step
Some == TLCGet("distinct") = 2 /\ TLCGet("generated") > 0
====
