------------------------------- MODULE Shelf -------------------------------
(* Books that stand on a shelf, of which one at a time comes or goes.     *)
EXTENDS Naturals
CONSTANT Copies
VARIABLE there

Init == there = Copies
Next == there' \in {there - 1, there + 1} \cap (0..Copies)
Empty == there = 0
=============================================================================
