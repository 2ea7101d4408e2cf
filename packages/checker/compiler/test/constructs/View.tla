---- MODULE View ----
(* How often somebody has asked is no part of what matters. *)
EXTENDS Naturals
VARIABLES door, asked
Init == door = "shut" /\ asked = 0
Next == /\ door' \in {"shut", "open", "locked"} \ {door}
        /\ asked' = asked + 1
Matters == door
Seldom == asked < 5
Once == asked < 1
====
