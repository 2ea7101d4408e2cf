---- MODULE Assumed ----
(* No behaviour, only assumptions about constants. *)
EXTENDS Naturals
CONSTANT Limit
ASSUME Limit \in Nat
ASSUME Small == Limit * Limit < 50
====
