----------------------------- MODULE Consensus -----------------------------
(***************************************************************************)
(* The consensus problem, specified without an algorithm that solves it.   *)
(*                                                                         *)
(* The only variable is the set of chosen values. It is initially empty,   *)
(* and at most one step changes it, by adding a single proposed value. A   *)
(* system implements consensus if, under a refinement mapping, each of its *)
(* steps is either that step or a stuttering step. Voting and Paxos both   *)
(* implement this specification in that sense.                             *)
(*                                                                         *)
(* The modules Consensus, Voting and Paxos follow the structure and the    *)
(* names of Leslie Lamport's modules for his lecture "The Paxos algorithm, *)
(* or how to win a Turing Award".                                          *)
(***************************************************************************)
EXTENDS Naturals, FiniteSets

CONSTANT Value          \* the values that may be proposed

VARIABLE chosen         \* the set of chosen values

TypeOK == /\ chosen \subseteq Value
          /\ IsFiniteSet(chosen)

Init == chosen = {}

(***************************************************************************)
(* A value is chosen at most once. Next is then disabled forever, so the   *)
(* chosen value is never replaced or removed, and no other is added.       *)
(***************************************************************************)
Next == /\ chosen = {}
        /\ \E v \in Value : chosen' = {v}

Spec == Init /\ [][Next]_chosen
-----------------------------------------------------------------------------
(***************************************************************************)
(* The safety property: at most one value is chosen.                       *)
(***************************************************************************)
Inv == /\ TypeOK
       /\ Cardinality(chosen) <= 1

THEOREM Invariance == Spec => []Inv
-----------------------------------------------------------------------------
(***************************************************************************)
(* Spec allows a behaviour that stutters forever. Weak fairness rules it   *)
(* out: a step that stays enabled is eventually taken.                     *)
(***************************************************************************)
LiveSpec == Spec /\ WF_chosen(Next)

Success == <>(chosen # {})

THEOREM Liveness == Value # {} => (LiveSpec => Success)
=============================================================================
