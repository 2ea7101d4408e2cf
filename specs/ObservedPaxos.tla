--------------------------- MODULE ObservedPaxos ----------------------------
(***************************************************************************)
(* Paxos and Multi-Paxos as the logs of their nodes show them. There are   *)
(* no messages: each action is one line of one node, and determines the    *)
(* next state. Any line may be repeated, as a retransmission is.           *)
(* Single-decree Paxos has one slot.                                       *)
(*                                                                         *)
(* Its acceptors are fixed. It refines ObservedPaxosMembers, which lets    *)
(* them change, and which the proof and trace validation use.              *)
(***************************************************************************)
EXTENDS Integers

CONSTANTS Node,         \* the proposers, learners and clients
          Acceptor,
          Quorum1,      \* the quorums of promises
          Quorum2,      \* the quorums of votes; usually the same
          Slot,
          Ballot,
          FirstBallot,  \* the ballot that skips phase 1, or NoBallot
          Value,
          NoOp,         \* the values that need no request
          Waived        \* the names of the rules that are not enforced

ASSUME QuorumAssumption ==
       /\ \A Q \in Quorum1 \cup Quorum2 : Q \subseteq Acceptor /\ Q # {}
       /\ \A Q1 \in Quorum1, Q2 \in Quorum2 : Q1 \cap Q2 # {}

HasQuorum1(A) == \E Q \in Quorum1 : Q \subseteq A
HasQuorum2(A) == \E Q \in Quorum2 : Q \subseteq A

\* Ballots are only ever compared, so any total order will do.
NoBallot == -1
Below(b, c) == b < c
Higher(b, c) == IF Below(b, c) THEN c ELSE b
-----------------------------------------------------------------------------
VARIABLES slots,        \* slots[s]: a record like EmptySlot
          floor,        \* floor[a]: a's highest promise for all slots
          promisedAll,  \* promisedAll[a]: all its promises for all slots
          requested     \* the values that clients have requested

vars == <<slots, floor, promisedAll, requested>>

EmptySlot ==
   [maxBal   |-> [a \in Acceptor |-> NoBallot],  \* a's highest promise
    promised |-> [a \in Acceptor |-> {}],        \* all its promises
    maxVBal  |-> [a \in Acceptor |-> NoBallot],  \* its highest vote
    voted    |-> [a \in Acceptor |-> {}],        \* <<ballot, value>> pairs
    proposed |-> {},                             \* <<ballot, value>> pairs
    chosen   |-> {}]                             \* values

NoSlots == [s \in Slot |-> EmptySlot]
At(s) == slots[s]
With(s, record) == [slots EXCEPT ![s] = record]

Init == /\ slots = NoSlots
        /\ floor = [a \in Acceptor |-> NoBallot]
        /\ promisedAll = [a \in Acceptor |-> {}]
        /\ requested = {}

MaxBal(a, s) == Higher(floor[a], At(s).maxBal[a])

HasPromised(a, s, b) == b \in promisedAll[a] \/ b \in At(s).promised[a]

HasVoted(a, s, b, v) == <<b, v>> \in At(s).voted[a]

\* With a's vote, a quorum has voted for v in ballot b.
Chooses(a, s, b, v) ==
   HasQuorum2({c \in Acceptor : c = a \/ HasVoted(c, s, b, v)})

\* Some quorum has not voted between ballots c and b, and never will.
\* The second conjunct follows from the third, and saves scanning the votes.
NothingChosenBetween(s, c, b) ==
   LET IsBetween(d) == Below(c, d) /\ Below(d, b)
   IN  HasQuorum1({a \in Acceptor :
                     /\ ~Below(MaxBal(a, s), b)
                     /\ ~IsBetween(At(s).maxVBal[a])
                     /\ \A vt \in At(s).voted[a] : ~IsBetween(vt[1])})
-----------------------------------------------------------------------------
(***************************************************************************)
(* The rules that state the problem.                                       *)
(***************************************************************************)
Agreement(s, v) == At(s).chosen \subseteq {v}

ChosenByQuorum(s, v) == v \in At(s).chosen

WasRequested(v) == v \in NoOp \/ v \in requested

(***************************************************************************)
(* The rules from which Agreement follows.                                 *)
(***************************************************************************)
FirstBallotIsLowest(b) == ~Below(b, FirstBallot)

OneValuePerBallot(s, b, v) == \A p \in At(s).proposed : p[1] = b => p[2] = v

\* Unlike in Voting, no member of the quorum need have voted for p.
KeepsEarlierValue(s, b, v) ==
   \/ b = FirstBallot
   \/ NothingChosenBetween(s, NoBallot, b)
   \/ \E p \in At(s).proposed : p[2] = v /\ NothingChosenBetween(s, p[1], b)

WasProposed(s, b, v) == <<b, v>> \in At(s).proposed

KeepsPromise(a, s, b, v) == HasVoted(a, s, b, v) \/ ~Below(b, MaxBal(a, s))

(***************************************************************************)
(* Agreement needs none of these rules, but they expose a bug in runs that *)
(* get away with it. VotingSafe needs VotesIncrease.                       *)
(***************************************************************************)
PromisesIncrease(b, highest, isRepeated) == isRepeated \/ ~Below(b, highest)

PromisedByQuorum(s, b) ==
   b = FirstBallot \/ HasQuorum1({a \in Acceptor : HasPromised(a, s, b)})

VotesIncrease(a, s, b, v) ==
   HasVoted(a, s, b, v) \/ ~Below(b, At(s).maxVBal[a])

Rule(name, condition) == IF name \in Waived THEN TRUE ELSE condition = TRUE
-----------------------------------------------------------------------------
Request(node, value) ==
   /\ requested' = requested \cup {value}
   /\ UNCHANGED <<slots, floor, promisedAll>>

Promise(node, slot, ballot) ==
   /\ Rule("FirstBallotIsLowest", FirstBallotIsLowest(ballot))
   /\ Rule("PromisesIncrease",
           PromisesIncrease(ballot, MaxBal(node, slot),
                            HasPromised(node, slot, ballot)))
   /\ slots' = With(slot, [At(slot) EXCEPT
                             !.maxBal[node] = Higher(@, ballot),
                             !.promised[node] = @ \cup {ballot}])
   /\ UNCHANGED <<floor, promisedAll, requested>>

PromiseAll(node, ballot) ==
   /\ Rule("FirstBallotIsLowest", FirstBallotIsLowest(ballot))
   /\ Rule("PromisesIncrease",
           PromisesIncrease(ballot, floor[node], ballot \in promisedAll[node]))
   /\ floor' = [floor EXCEPT ![node] = Higher(@, ballot)]
   /\ promisedAll' = [promisedAll EXCEPT ![node] = @ \cup {ballot}]
   /\ UNCHANGED <<slots, requested>>

Propose(node, slot, ballot, value) ==
   /\ Rule("FirstBallotIsLowest", FirstBallotIsLowest(ballot))
   /\ Rule("OneValuePerBallot", OneValuePerBallot(slot, ballot, value))
   /\ Rule("PromisedByQuorum", PromisedByQuorum(slot, ballot))
   /\ Rule("KeepsEarlierValue", KeepsEarlierValue(slot, ballot, value))
   /\ Rule("WasRequested", WasRequested(value))
   /\ slots' = With(slot, [At(slot) EXCEPT
                             !.proposed = @ \cup {<<ballot, value>>}])
   /\ UNCHANGED <<floor, promisedAll, requested>>

Accept(node, slot, ballot, value) ==
   /\ Rule("KeepsPromise", KeepsPromise(node, slot, ballot, value))
   /\ Rule("VotesIncrease", VotesIncrease(node, slot, ballot, value))
   /\ Rule("WasProposed", WasProposed(slot, ballot, value))
   /\ Rule("Agreement",
           Chooses(node, slot, ballot, value) => Agreement(slot, value))
   /\ slots' = With(slot, [At(slot) EXCEPT
                             !.maxVBal[node] = Higher(@, ballot),
                             !.voted[node] = @ \cup {<<ballot, value>>},
                             !.chosen = IF Chooses(node, slot, ballot, value)
                                        THEN @ \cup {value} ELSE @])
   /\ UNCHANGED <<floor, promisedAll, requested>>

\* Any node may decide a chosen value, however it learned of it.
Decide(node, slot, value) ==
   /\ Rule("ChosenByQuorum", ChosenByQuorum(slot, value))
   /\ Rule("WasRequested", WasRequested(value))
   /\ UNCHANGED vars

Next ==
   \/ \E n \in Node, v \in Value : Request(n, v)
   \/ \E a \in Acceptor, s \in Slot, b \in Ballot : Promise(a, s, b)
   \/ \E a \in Acceptor, b \in Ballot : PromiseAll(a, b)
   \/ \E n \in Node, s \in Slot, b \in Ballot, v \in Value :
         Propose(n, s, b, v)
   \/ \E a \in Acceptor, s \in Slot, b \in Ballot, v \in Value :
         Accept(a, s, b, v)
   \/ \E n \in Node, s \in Slot, v \in Value : Decide(n, s, v)

Spec == Init /\ [][Next]_vars
=============================================================================
