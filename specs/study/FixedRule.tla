----------------------------- MODULE FixedRule ------------------------------
(***************************************************************************)
(* There is no leader. Each node broadcasts its value, and all nodes pick  *)
(* one of the values by the same deterministic rule, such as the minimum.  *)
(*                                                                         *)
(* A node answers once it knows the values of Enough nodes. Enough can     *)
(* range from one (the node itself) to all of them.                        *)
(***************************************************************************)
EXTENDS Study

CONSTANT Enough

VARIABLES says,         \* says[n]: the value that n proposes
          heard         \* heard[n]: the nodes whose value n knows

vars == <<says, heard, common>>

Known(n) == {says[m] : m \in heard[n]}

Decided == {First(Known(n)) :
              n \in {m \in Up : Cardinality(heard[m]) >= Enough}}

(* Node n receives its first proposal, v.                                  *)
Propose(n, v) == /\ n \in Up
                 /\ v \in proposed
                 /\ says[n] = None
                 /\ says' = [says EXCEPT ![n] = v]
                 /\ heard' = [heard EXCEPT ![n] = @ \cup {n}]
                 /\ UNCHANGED common

(* Node n receives the value of node m.                                    *)
Hear(n, m) == /\ n \in Up
              /\ says[m] # None /\ m \notin heard[n]
              /\ heard' = [heard EXCEPT ![n] = @ \cup {m}]
              /\ UNCHANGED <<says, common>>

(* A client queries a node that knows enough values, and gets v.           *)
Query(v) == v \in Decided /\ Answer(v) /\ UNCHANGED <<says, heard>>

(* Node n crashes.                                                         *)
Crash(n) == Fail(n) /\ UNCHANGED <<says, heard>>

Init == /\ Start
        /\ says = [n \in Node |-> None]
        /\ heard = [n \in Node |-> {}]

Next == \/ \E n \in Node, v \in Value : Propose(n, v)
        \/ \E n, m \in Node : Hear(n, m)
        \/ \E v \in Value : Query(v)
        \/ \E n \in Node : Crash(n)

Spec == /\ Init /\ [][Next]_vars
        /\ WF_vars(\E n \in Node, v \in Value : Propose(n, v))
        /\ WF_vars(\E n, m \in Node : Hear(n, m))
        /\ WF_vars(\E v \in Value : Query(v))
=============================================================================
