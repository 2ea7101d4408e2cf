---- MODULE Kinds ----
EXTENDS Integers
ASSUME \E S \in {Nat, Int} : -1 \in S
====
