---- MODULE Ids ----
EXTENDS Integers
VARIABLE ids
Init == ids = {0}
Max(S) == CHOOSE x \in S : \A y \in S : y <= x
New(i) == i > Max(ids) /\ ids' = ids \cup {i}
Next == \E i \in Nat : New(i)
TypeOK == ids \subseteq Nat
====
