--------------------------- MODULE PlainVariable ----------------------------
(***************************************************************************)
(* One node stores the value in a variable. Each proposal overwrites it.   *)
(***************************************************************************)
EXTENDS Study

VARIABLE value          \* the value that the node stores

vars == <<value, common>>

Keeper == First(Node)

Decided == IF Keeper \in Up THEN {value} \ {None} ELSE {}

(* Node n receives proposal v and overwrites its value.                    *)
Propose(n, v) == /\ n = Keeper /\ n \in Up
                 /\ v \in proposed
                 /\ value' = v
                 /\ UNCHANGED common

(* A client queries the node and gets v.                                   *)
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
