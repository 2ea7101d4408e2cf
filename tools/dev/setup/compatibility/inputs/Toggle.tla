---- MODULE Toggle ----
\* Violates both an invariant and a liveness property, so that `synod explore` prints each kind of counterexample.
EXTENDS Naturals
VARIABLE x
Init == x = 0
Next == x' = 1 - x
Spec == Init /\ [][Next]_x /\ WF_x(Next)
StaysZero == x = 0
ReachesTwo == <>(x = 2)
====
