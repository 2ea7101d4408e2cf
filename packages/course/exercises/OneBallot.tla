------------------------------ MODULE OneBallot -----------------------------
(* Voting with a single ballot. Agreement holds in every reachable state, but
   Inv is not inductive. Replace TRUE with the facts that make it so. Add one
   at a time: each counterexample shows what is still missing.             *)
EXTENDS Naturals, FiniteSets

CONSTANTS Value, Acceptor, Quorum

ASSUME QuorumAssumption ==
       /\ \A Q \in Quorum : Q \subseteq Acceptor
       /\ \A Q1, Q2 \in Quorum : Q1 \cap Q2 # {}

VARIABLES votes,        \* votes[a]: the set of values that a has voted for
          voted,        \* the acceptors that have voted
          decided       \* the values that have been announced as chosen

Init == /\ votes = [a \in Acceptor |-> {}]
        /\ voted = {}
        /\ decided = {}

Vote(a, v) == /\ a \notin voted
              /\ votes' = [votes EXCEPT ![a] = votes[a] \cup {v}]
              /\ voted' = voted \cup {a}
              /\ UNCHANGED decided

Decide(v) == /\ \E Q \in Quorum : \A a \in Q : v \in votes[a]
             /\ decided' = decided \cup {v}
             /\ UNCHANGED <<votes, voted>>

Next == \E v \in Value : Decide(v) \/ \E a \in Acceptor : Vote(a, v)

Spec == Init /\ [][Next]_<<votes, voted, decided>>

TypeOK == /\ votes \in [Acceptor -> SUBSET Value]
          /\ voted \in SUBSET Acceptor
          /\ decided \in SUBSET Value

Agreement == \A v, w \in decided : v = w

\* BEGIN ANSWER
Strengthening == TRUE
\* END ANSWER

Inv == TypeOK /\ Agreement /\ Strengthening
=============================================================================
