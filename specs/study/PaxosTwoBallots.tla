-------------------------- MODULE PaxosTwoBallots ---------------------------
(***************************************************************************)
(* Paxos.tla in the study's interface, with ballots 0 and 1. It satisfies  *)
(* every property, but only because the leader of the last ballot cannot   *)
(* be preempted. EndlessPaxos shows what happens with unbounded ballots.   *)
(***************************************************************************)
EXTENDS Study

CONSTANT Ballot         \* {0, 1}

VARIABLES maxBal, maxVBal, maxVal, msgs

own == <<maxBal, maxVBal, maxVal, msgs>>

vars == <<own, common>>

Majorities == {S \in SUBSET Node : 2 * Cardinality(S) > Cardinality(Node)}

P == INSTANCE Paxos WITH Acceptor <- Node, Quorum <- Majorities,
                         Ballot <- Ballot

Voted(n, b, v) == [type |-> "2b", acc |-> n, bal |-> b, val |-> v] \in msgs

Decided == {v \in Value : \E b \in Ballot, S \in Majorities :
              S \subseteq Up /\ \A n \in S : Voted(n, b, v)}

(* The leader of ballot b requests promises.                               *)
Phase1a(b) == P!Phase1a(b) /\ UNCHANGED common

(* Node n promises.                                                        *)
Phase1b(n) == n \in Up /\ P!Phase1b(n) /\ UNCHANGED common

(* The leader of ballot b proposes v.                                      *)
Phase2a(b, v) == v \in proposed /\ P!Phase2a(b, v) /\ UNCHANGED common

(* Node n votes.                                                           *)
Phase2b(n) == n \in Up /\ P!Phase2b(n) /\ UNCHANGED common

(* A client queries all nodes and finds that v is decided.                 *)
Query(v) == v \in Decided /\ Answer(v) /\ UNCHANGED own

(* Node n crashes.                                                         *)
Crash(n) == Fail(n) /\ UNCHANGED own

Init == Start /\ P!Init

Next == \/ \E b \in Ballot : Phase1a(b)
        \/ \E n \in Node : Phase1b(n)
        \/ \E b \in Ballot, v \in Value : Phase2a(b, v)
        \/ \E n \in Node : Phase2b(n)
        \/ \E v \in Value : Query(v)
        \/ \E n \in Node : Crash(n)

Spec == /\ Init /\ [][Next]_vars
        /\ WF_vars(\E b \in Ballot : Phase1a(b))
        /\ WF_vars(\E n \in Node : Phase1b(n))
        /\ WF_vars(\E b \in Ballot, v \in Value : Phase2a(b, v))
        /\ WF_vars(\E n \in Node : Phase2b(n))
        /\ WF_vars(\E v \in Value : Query(v))
=============================================================================
