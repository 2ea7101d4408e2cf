---- MODULE Steps ----
(* An action constraint that excludes long jumps. *)
EXTENDS Naturals
VARIABLE n
Init == n = 0
Next == n' \in 0..9
Short == n' <= n + 2 /\ n' < 7
Inside == n <= 9
Near == n < 4
====
