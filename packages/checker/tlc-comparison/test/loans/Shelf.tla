------------------------------- MODULE Shelf -------------------------------
(* Books on a shelf, which are added or removed one at a time.            *)
EXTENDS Naturals
CONSTANT Copies
VARIABLE available

Init == available = Copies
Next == available' \in {available - 1, available + 1} \cap (0..Copies)
Empty == available = 0
=============================================================================
