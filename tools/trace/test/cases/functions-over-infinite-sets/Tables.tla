---- MODULE Tables ----
EXTENDS Integers
VARIABLE n
Sum == [i \in Nat |-> [j \in Nat |-> i + j]]
Patched == [Sum EXCEPT ![1][2] = @ * 10, ![1][2] = @ + n, ![-1] = 0]
Table == [size |-> n, inner |-> [double |-> [i \in Int |-> 2 * i]]]
Init == n = 0
Next == n' = 1 - n
Inv == /\ Patched[1][2] = 30 + n
       /\ Patched[1][3] = 4
       /\ Patched[2][2] = 4
       /\ Sum[1][2] = 3
       /\ -1 \notin DOMAIN Patched
       /\ Table.size = n
       /\ Table.inner.double[n - 4] = 2 * n - 8
====
