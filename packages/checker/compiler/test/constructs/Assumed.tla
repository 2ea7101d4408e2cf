---- MODULE Assumed ----
(* Nothing moves: there are only assumptions about constants. *)
EXTENDS Naturals
CONSTANT Limit
ASSUME Limit \in Nat
ASSUME Small == Limit * Limit < 50
====
