------------------------------- MODULE Study --------------------------------
(***************************************************************************)
(* Definitions shared by the algorithms of this study. Clients propose     *)
(* values and then query the decided value. All queries should return the  *)
(* same value.                                                             *)
(*                                                                         *)
(* Nodes may crash. A crashed node takes no further steps, and is          *)
(* indistinguishable from a slow one.                                      *)
(*                                                                         *)
(* Each algorithm adds its variables, its actions and the operator         *)
(* Decided. The algorithms use the same action names: Propose, Hear,       *)
(* TimeOut, Query and Crash.                                               *)
(***************************************************************************)
EXTENDS Naturals, FiniteSets

CONSTANTS Value,        \* the values that clients may propose
          Node,         \* the set of nodes
          Faults,       \* the maximum number of nodes that may crash
          Favourite,    \* the value and the node that a fixed rule prefers
          None          \* represents "no value"

VARIABLES proposed,     \* the values that clients have proposed
          answers,      \* the values that have been returned to clients
          crashed       \* the nodes that have crashed

common == <<proposed, answers, crashed>>

Up == Node \ crashed

Proposed == proposed

Answers == answers

(* A deterministic rule known to all nodes. From a set of values or        *)
(* nodes, it picks a member of Favourite if the set contains one.          *)
First(S) == CHOOSE x \in S : Favourite \cap S # {} => x \in Favourite

(* Initially, the proposals are fixed, but no node has received any.       *)
Start == /\ proposed \in (SUBSET Value) \ {{}}
         /\ answers = {}
         /\ crashed = {}

(* A client receives the answer v.                                         *)
Answer(v) == /\ answers' = answers \cup {v}
             /\ UNCHANGED <<proposed, crashed>>

(* Node n crashes, provided that fewer than Faults nodes have crashed.     *)
Fail(n) == /\ n \in Up
           /\ Cardinality(crashed) < Faults
           /\ crashed' = crashed \cup {n}
           /\ UNCHANGED <<proposed, answers>>
-----------------------------------------------------------------------------
(* Two clients never get different answers.                                *)
Agreement == Cardinality(Answers) <= 1

(* Every answer is a value that some client proposed.                      *)
Validity == Answers \subseteq Proposed

(* If no node crashes, some client eventually gets an answer.              *)
DecidesWhenNobodyFails == [](crashed = {}) => <>(Answers # {})

(* Some client eventually gets an answer despite a crash (Faults = 1).     *)
DecidesAlthoughOneFails == <>(Answers # {})
=============================================================================
