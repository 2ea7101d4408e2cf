---- MODULE Enabled ----
(* A lift. ENABLED is a state predicate. *)
EXTENDS Naturals
VARIABLE floor
Up == floor < 3 /\ floor' = floor + 1
Down == floor > 0 /\ floor' \in {n \in 0..2 : n < floor}
Init == floor = 0
Next == Up \/ Down
UpBelowTheTop == (ENABLED Up) <=> floor < 3
AlwaysDown == ENABLED Down
====
