---- MODULE Counter ----
EXTENDS Naturals
VARIABLE n
Up == n < 110000 /\ n' = n + 1
Spec == n = 0 /\ [][Up]_n /\ WF_n(Up)
Arrives == <>(n = 110000)
====
