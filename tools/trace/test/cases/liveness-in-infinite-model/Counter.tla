---- MODULE Counter ----
EXTENDS Naturals
VARIABLE n
Up == n' = n + 1
Reset == n = 2 /\ n' = 0
Spec == n = 0 /\ [][Up \/ Reset]_n /\ WF_n(Up)
Grows == <>(n = 5)
====
