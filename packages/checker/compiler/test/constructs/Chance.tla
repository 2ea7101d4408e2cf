---- MODULE Chance ----
(* Chosen by chance, and yet the figures are certain. *)
EXTENDS Naturals, FiniteSets, Randomization
VARIABLE hand
Init == hand = RandomSubset(3, 1..20)
Next == hand # {} /\ hand' = hand \ {CHOOSE card \in hand : TRUE}
Few == Cardinality(hand) <= 3
None == hand = {}
====
