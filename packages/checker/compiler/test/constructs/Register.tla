---- MODULE Register ----
(* A register that is not part of the state, written by an invariant that one thread evaluates in TLC's order. *)
EXTENDS Naturals, TLC
VARIABLE n
ASSUME TLCSet(1, 0)
Init == n = 0
Next == n < 9 /\ n' = n + 1
Counted == TLCSet(1, TLCGet(1) + 1)
Seen == TLCGet(1) <= 10
Ended == TLCGet(1) <= 5
====
