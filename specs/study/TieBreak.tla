------------------------------ MODULE TieBreak ------------------------------
(***************************************************************************)
(* Like Majority, but if no value has a majority and at most Missing votes *)
(* are outstanding, a deterministic rule picks one of the values with the  *)
(* most votes.                                                             *)
(***************************************************************************)
EXTENDS Study

CONSTANT Missing

VARIABLE vote           \* vote[n]: the value that n votes for

vars == <<vote, common>>

(* The number of votes for v that a client can see on the live nodes.      *)
For(v) == Cardinality({n \in Up : vote[n] = v})

Votes == Cardinality({n \in Up : vote[n] # None})

Majority == {v \in Value : 2 * For(v) > Cardinality(Node)}

Leading == {v \in Value : \A w \in Value : For(v) >= For(w)}

Decided == IF Majority = {} /\ Votes + Missing >= Cardinality(Node)
              THEN {First(Leading)} ELSE Majority

(* Node n receives its first proposal, v, and votes for it.                *)
Propose(n, v) == /\ n \in Up
                 /\ v \in proposed
                 /\ vote[n] = None
                 /\ vote' = [vote EXCEPT ![n] = v]
                 /\ UNCHANGED common

(* A client queries all nodes and gets v, by majority or by tie-break.     *)
Query(v) == v \in Decided /\ Answer(v) /\ UNCHANGED vote

(* Node n crashes.                                                         *)
Crash(n) == Fail(n) /\ UNCHANGED vote

Init == Start /\ vote = [n \in Node |-> None]

Next == \/ \E n \in Node, v \in Value : Propose(n, v)
        \/ \E v \in Value : Query(v)
        \/ \E n \in Node : Crash(n)

Spec == /\ Init /\ [][Next]_vars
        /\ WF_vars(\E n \in Node, v \in Value : Propose(n, v))
        /\ WF_vars(\E v \in Value : Query(v))
=============================================================================
