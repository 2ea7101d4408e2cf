---- MODULE View ----
(* A VIEW that hides the number of requests. *)
EXTENDS Naturals
VARIABLES door, asked
Init == door = "shut" /\ asked = 0
Next == /\ door' \in {"shut", "open", "locked"} \ {door}
        /\ asked' = asked + 1
Matters == door
Seldom == asked < 5
Once == asked < 1
====
