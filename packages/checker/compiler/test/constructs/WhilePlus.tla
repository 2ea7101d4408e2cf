---- MODULE WhilePlus ----
(* A promise that holds at least one step longer than what it relies on. *)
VARIABLES asked, given
Init == asked = FALSE /\ given = FALSE
Next == asked' = TRUE /\ given' = asked
Promise == ([]~asked) -+-> ([]~given)
====
