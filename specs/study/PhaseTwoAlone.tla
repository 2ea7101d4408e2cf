--------------------------- MODULE PhaseTwoAlone ----------------------------
(***************************************************************************)
(* Paxos without phase 1. Each ballot has a leader, which proposes a       *)
(* value. A node votes for the proposal unless it has voted in a higher    *)
(* ballot. A value is decided when a majority votes for it in one ballot.  *)
(***************************************************************************)
EXTENDS Study

CONSTANT Ballot         \* the ballots, from 1; each has its own leader process

VARIABLES named,        \* named[b]: the value that the leader of b proposed
          vote          \* vote[n]: the last vote of n, as <<ballot, value>>

vars == <<named, vote, common>>

Decided == {v \in Value : \E b \in Ballot :
              2 * Cardinality({n \in Up : vote[n] = <<b, v>>})
                > Cardinality(Node)}

(* The leader of ballot b proposes v.                                      *)
Propose(b, v) == /\ v \in proposed
                 /\ named[b] = None
                 /\ named' = [named EXCEPT ![b] = v]
                 /\ UNCHANGED <<vote, common>>

(* Node n receives the proposal of ballot b and votes for it.              *)
Hear(n, b) == /\ n \in Up
              /\ named[b] # None /\ b > vote[n][1]
              /\ vote' = [vote EXCEPT ![n] = <<b, named[b]>>]
              /\ UNCHANGED <<named, common>>

(* A client queries all nodes and finds a majority for v in one ballot.    *)
Query(v) == v \in Decided /\ Answer(v) /\ UNCHANGED <<named, vote>>

(* Node n crashes.                                                         *)
Crash(n) == Fail(n) /\ UNCHANGED <<named, vote>>

Init == /\ Start
        /\ named = [b \in Ballot |-> None]
        /\ vote = [n \in Node |-> <<0, None>>]

Next == \/ \E b \in Ballot, v \in Value : Propose(b, v)
        \/ \E n \in Node, b \in Ballot : Hear(n, b)
        \/ \E v \in Value : Query(v)
        \/ \E n \in Node : Crash(n)

Spec == /\ Init /\ [][Next]_vars
        /\ WF_vars(\E b \in Ballot, v \in Value : Propose(b, v))
        /\ WF_vars(\E n \in Node, b \in Ballot : Hear(n, b))
        /\ WF_vars(\E v \in Value : Query(v))
=============================================================================
