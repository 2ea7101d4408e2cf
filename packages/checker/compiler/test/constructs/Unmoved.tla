---- MODULE Unmoved ----
(* The module has a behaviour, but the cfg file does not name it. *)
EXTENDS Naturals
CONSTANT Start
VARIABLE n
Init == n = Start
Next == n' = n + 1
ASSUME Start < 5
====
