----------------------------- MODULE OneLeader ------------------------------
(***************************************************************************)
(* A single node, the leader, stores the first value that it receives.     *)
(***************************************************************************)
EXTENDS Study

VARIABLE value          \* the value that the leader stores

vars == <<value, common>>

Leader == First(Node)

Decided == IF Leader \in Up THEN {value} \ {None} ELSE {}

(* Leader n receives its first proposal, v, and stores it.                 *)
Propose(n, v) == /\ n = Leader /\ n \in Up
                 /\ v \in proposed
                 /\ value = None
                 /\ value' = v
                 /\ UNCHANGED common

(* A client queries the leader and gets v.                                 *)
Query(v) == v \in Decided /\ Answer(v) /\ UNCHANGED value

(* Node n crashes.                                                         *)
Crash(n) == Fail(n) /\ UNCHANGED value

Init == Start /\ value = None

Next == \/ \E n \in Node, v \in Value : Propose(n, v)
        \/ \E v \in Value : Query(v)
        \/ \E n \in Node : Crash(n)

Spec == /\ Init /\ [][Next]_vars
        /\ WF_vars(\E n \in Node, v \in Value : Propose(n, v))
        /\ WF_vars(\E v \in Value : Query(v))
=============================================================================
