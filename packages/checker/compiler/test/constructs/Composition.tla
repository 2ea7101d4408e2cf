---- MODULE Composition ----
(* Action composition: the intermediate state, with something on the table, is never visible. *)
EXTENDS Naturals
VARIABLES table, taken
Init == table = 0 /\ taken = 0
Put == table < 3 /\ taken < 4 /\ table' \in {table + 1, table + 2} /\ UNCHANGED taken
Take == table > 0 /\ table' = table - 1 /\ taken' = taken + 1
Next == Put \cdot Take
Few == table <= 3
Empty == table = 0
====
