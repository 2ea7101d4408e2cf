------------------------------ MODULE Majority ------------------------------
(***************************************************************************)
(* Each node votes for the first value that it receives. A value is        *)
(* decided when a majority of the nodes has voted for it.                  *)
(***************************************************************************)
EXTENDS Study

VARIABLE vote           \* vote[n]: the value that n voted for

vars == <<vote, common>>

(* The number of votes for v that a client can see on the live nodes.      *)
For(v) == Cardinality({n \in Up : vote[n] = v})

Decided == {v \in Value : 2 * For(v) > Cardinality(Node)}

(* Node n receives its first proposal, v, and votes for it.                *)
Propose(n, v) == /\ n \in Up
                 /\ v \in proposed
                 /\ vote[n] = None
                 /\ vote' = [vote EXCEPT ![n] = v]
                 /\ UNCHANGED common

(* A client queries all nodes and finds a majority for v.                  *)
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
