---- MODULE Count ----
EXTENDS Naturals
VARIABLE n
Next == n' = (n + 1) % 3
Spec == n = 0 /\ [][Next]_n /\ WF_n(Next)
Reaches == <>(n = 2)
Done == FALSE
====
