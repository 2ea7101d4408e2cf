---- MODULE WhilePlus ----
(* A guarantee that holds at least one step longer than its assumption. *)
VARIABLES asked, given
Init == asked = FALSE /\ given = FALSE
Next == asked' = TRUE /\ given' = asked
Promise == ([]~asked) -+-> ([]~given)
====
