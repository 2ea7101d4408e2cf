---- MODULE Level ----
(* TLCGet in a model that is bounded by its depth. *)
EXTENDS Naturals, TLC
VARIABLES left, right
Init == left = 0 /\ right = 0
Next == \/ left' = left + 1 /\ UNCHANGED right
        \/ right' = right + 1 /\ UNCHANGED left
Near == TLCGet("level") < 5
Levelled == left + right < TLCGet("level")
Behind == TLCGet("level") < 4
====
