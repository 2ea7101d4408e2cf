---- MODULE BagsTheorems ----
EXTENDS Bags
LOCAL INSTANCE Integers
LOCAL INSTANCE SequencesExt

Scaling(n, B) == IF n > 0 THEN [x \in DOMAIN B |-> n * B[x]] ELSE EmptyBag

SeqToBag(s) == ToBag(s)
====
