---- MODULE Steps ----
\* Allows Ok always and Bad never. Set can break the invariant and the property.
EXTENDS Naturals
VARIABLE x
Init == x = [a |-> 0, b |-> 0]
Ok == UNCHANGED x
Bad == x.a > 9 /\ UNCHANGED x
Set(n) == x' = [x EXCEPT !.a = n]
Next == Ok \/ Bad \/ \E n \in 0..3 : Set(n)
Small == x.a < 3
Grows == [][x'.a >= x.a]_x
====
