----------------------------- MODULE HardCoded ------------------------------
(***************************************************************************)
(* The decided value is hard-coded in the program, so the nodes do not     *)
(* need to communicate.                                                    *)
(***************************************************************************)
EXTENDS Study

Decided == {First(Value)}

(* A client queries and gets the hard-coded value v.                       *)
Query(v) == v \in Decided /\ Answer(v) /\ UNCHANGED crashed

(* Node n crashes.                                                         *)
Crash(n) == Fail(n) /\ UNCHANGED answers

Init == Start

Next == \/ \E v \in Value : Query(v)
        \/ \E n \in Node : Crash(n)

Spec == /\ Init /\ [][Next]_common
        /\ WF_common(\E v \in Value : Query(v))
=============================================================================
