---- MODULE Unmoved ----
(* The module says how it moves, and the cfg file does not ask for it. *)
EXTENDS Naturals
CONSTANT Start
VARIABLE n
Init == n = Start
Next == n' = n + 1
ASSUME Start < 5
====
