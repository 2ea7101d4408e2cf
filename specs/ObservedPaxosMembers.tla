----------------------- MODULE ObservedPaxosMembers -------------------------
(***************************************************************************)
(* Paxos and Multi-Paxos as the logs of their nodes show them. This module *)
(* defines the quorums, and ObservedPaxosRules has the actions. Single-    *)
(* decree Paxos has one slot. Each group of a trace is an instance of this *)
(* module, and the instances share only their requests.                    *)
(*                                                                         *)
(* ObservedPaxosProof shows that each slot implements Consensus. Trace     *)
(* validation runs the rules through ObservedPaxosTrace.                   *)
(***************************************************************************)
EXTENDS Integers, FiniteSets

CONSTANTS Node,         \* the proposers, learners and clients
          Acceptor,     \* those of all configurations
          Quorum1,      \* the initial quorums of promises
          Quorum2,      \* those of votes; usually the same
          Slot,
          Ballot,
          FirstBallot,  \* the ballot that skips phase 1, or NoBallot
          Value,
          NoOp,         \* the values that need no request
          Waived        \* the names of the rules that are not enforced

ASSUME QuorumAssumption ==
       /\ \A Q \in Quorum1 \cup Quorum2 : Q \subseteq Acceptor /\ Q # {}
       /\ \A Q1 \in Quorum1, Q2 \in Quorum2 : Q1 \cap Q2 # {}

\* A configuration is a set of acceptors, whose quorums are its majorities,
\* or Initial, whose quorums are the constants.
Configuration == SUBSET Acceptor
Initial == {}

Majorities(M) == {Q \in SUBSET M : 2 * Cardinality(Q) > Cardinality(M)}

\* Half of an even number is enough.
Blockers(M) == {B \in SUBSET M : \A Q \in Majorities(M) : B \cap Q # {}}

Electing == [M \in Configuration |-> IF M = Initial THEN Quorum1 ELSE Majorities(M)]
Choosing == [M \in Configuration |-> IF M = Initial THEN Quorum2 ELSE Majorities(M)]
Blocking == [M \in Configuration |-> IF M = Initial THEN Quorum1 ELSE Blockers(M)]

VARIABLES slots, floor, promisedAll, requested, configured, members

INSTANCE ObservedPaxosRules
=============================================================================
