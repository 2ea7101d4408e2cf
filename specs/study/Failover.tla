------------------------------ MODULE Failover ------------------------------
(***************************************************************************)
(* The leader replicates its value to the other nodes. A node that times   *)
(* out takes over as leader, using its copy of the value if it has one.    *)
(***************************************************************************)
EXTENDS Study

VARIABLES value,        \* value[n]: the value that n stores
          leads         \* the nodes that consider themselves leader

vars == <<value, leads, common>>

Decided == {value[n] : n \in leads \cap Up} \ {None}

(* Node n, which considers itself leader, receives proposal v. It stores   *)
(* the first proposal that it receives.                                    *)
Propose(n, v) == /\ n \in leads \cap Up
                 /\ v \in proposed
                 /\ value[n] = None
                 /\ value' = [value EXCEPT ![n] = v]
                 /\ UNCHANGED <<leads, common>>

(* Node n receives a copy of the value from leader m.                      *)
Hear(n, m) == /\ n \in Up /\ m \in leads
              /\ value[m] # None /\ value[n] = None
              /\ value' = [value EXCEPT ![n] = value[m]]
              /\ UNCHANGED <<leads, common>>

(* Node n times out and takes over as leader.                              *)
TimeOut(n) == /\ n \in Up \ leads
              /\ leads' = leads \cup {n}
              /\ UNCHANGED <<value, common>>

(* A client queries a leader and gets v.                                   *)
Query(v) == v \in Decided /\ Answer(v) /\ UNCHANGED <<value, leads>>

(* Node n crashes.                                                         *)
Crash(n) == Fail(n) /\ UNCHANGED <<value, leads>>

Init == /\ Start
        /\ value = [n \in Node |-> None]
        /\ leads = {First(Node)}

Next == \/ \E n \in Node, v \in Value : Propose(n, v)
        \/ \E n, m \in Node : Hear(n, m)
        \/ \E n \in Node : TimeOut(n)
        \/ \E v \in Value : Query(v)
        \/ \E n \in Node : Crash(n)

Spec == /\ Init /\ [][Next]_vars
        /\ WF_vars(\E n \in Node, v \in Value : Propose(n, v))
        /\ WF_vars(\E n, m \in Node : Hear(n, m))
        /\ WF_vars(\E n \in Node : TimeOut(n))
        /\ WF_vars(\E v \in Value : Query(v))
=============================================================================
