---- MODULE Chance ----
(* Random choices whose state counts are nevertheless deterministic. *)
EXTENDS Naturals, FiniteSets, Randomization
VARIABLE hand
Init == hand = RandomSubset(3, 1..20)
Next == hand # {} /\ hand' = hand \ {CHOOSE card \in hand : TRUE}
Few == Cardinality(hand) <= 3
None == hand = {}
====
