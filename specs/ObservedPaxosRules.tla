------------------------- MODULE ObservedPaxosRules -------------------------
(***************************************************************************)
(* The actions and rules of ObservedPaxos, for any configurations and any  *)
(* quorums. ObservedPaxosMembers describes the other constants.            *)
(*                                                                         *)
(* There are no messages: each action is one line of one node, and         *)
(* determines the next state. Any line may be repeated, as a               *)
(* retransmission is.                                                      *)
(***************************************************************************)
EXTENDS Integers

CONSTANTS Node, Acceptor, Slot, Ballot, FirstBallot, Value, NoOp, Waived,
          Configuration,
          Initial,   \* the configuration of a slot until one is logged
          Electing,  \* Electing[M]: the quorums of promises of configuration M
          Choosing,  \* its quorums of votes
          Blocking   \* sets of acceptors without which nothing is chosen

CanElect(A, M) == \E Q \in Electing[M] : Q \subseteq A
CanChoose(A, M) == \E Q \in Choosing[M] : Q \subseteq A
CanBlock(A, M) == \E Q \in Blocking[M] : Q \subseteq A

IsMember(a, M) == \E Q \in Choosing[M] : a \in Q

\* Ballots are only ever compared, so any total order will do.
NoBallot == -1
Below(b, c) == b < c
Higher(b, c) == IF Below(b, c) THEN c ELSE b
-----------------------------------------------------------------------------
VARIABLES slots,        \* slots[s]: a record like EmptySlot
          floor,        \* floor[a]: a's highest promise for all slots
          promisedAll,  \* promisedAll[a]: all its promises for all slots
          requested,    \* the values that clients have requested
          configured,   \* the <<node, slot, configuration>> of each Configure
          members       \* members[s]: the configuration of slot s

vars == <<slots, floor, promisedAll, requested, configured, members>>

EmptySlot ==
   [maxBal   |-> [a \in Acceptor |-> NoBallot],  \* a's highest promise
    promised |-> [a \in Acceptor |-> {}],        \* all its promises
    maxVBal  |-> [a \in Acceptor |-> NoBallot],  \* its highest vote
    voted    |-> [a \in Acceptor |-> {}],        \* <<ballot, value>> pairs
    proposed |-> {},  \* <<ballot, value, the proposer's configuration>>
    chosen   |-> {},  \* values
    behind   |-> {}]  \* always empty; existing refinement mappings set it

At(s) == slots[s]
With(s, record) == [slots EXCEPT ![s] = record]

Init == /\ slots = [s \in Slot |-> EmptySlot]
        /\ floor = [a \in Acceptor |-> NoBallot]
        /\ promisedAll = [a \in Acceptor |-> {}]
        /\ requested = {}
        /\ configured = {}
        /\ members = [s \in Slot |-> Initial]

\* A configuration that starts at a slot lasts until the next of the lines L.
Covers(start, s, L) == start <= s /\ ~\E c \in L : start < c[2] /\ c[2] <= s

\* The configuration that node n uses for slot s, as a set of one element.
\* It differs from members[s] while n has not heard of a change.
View(n, s) ==
   LET own == {c \in configured : c[1] = n /\ c[2] <= s}
   IN  IF own = {} THEN {Initial}
       ELSE {c[3] : c \in {d \in own : Covers(d[2], s, own)}}

MaxBal(a, s) == Higher(floor[a], At(s).maxBal[a])

HasPromised(a, s, b) == b \in promisedAll[a] \/ b \in At(s).promised[a]

HasVoted(a, s, b, v) == <<b, v>> \in At(s).voted[a]

\* With a's vote, a quorum of M has voted for v in ballot b.
Completes(a, s, b, v, M) ==
   CanChoose({c \in Acceptor : c = a \/ HasVoted(c, s, b, v)}, M)

\* A proposal of an outdated configuration is not chosen in the current one.
Chooses(a, s, b, v) ==
   /\ Completes(a, s, b, v, members[s])
   /\ configured # {} => \A p \in At(s).proposed : p[1] = b => p[3] = members[s]

\* Some quorum has not voted between ballots c and b, and never will.
\* The second conjunct follows from the third, and saves scanning the votes.
NothingChosenBetween(s, c, b, M) ==
   LET IsBetween(d) == Below(c, d) /\ Below(d, b)
   IN  CanBlock({a \in Acceptor :
                   /\ ~Below(MaxBal(a, s), b)
                   /\ ~IsBetween(At(s).maxVBal[a])
                   /\ \A vt \in At(s).voted[a] : ~IsBetween(vt[1])}, M)

\* Some quorum has not voted for v in ballot b, and never will.
NeverChosen(s, b, v, M) ==
   CanBlock({a \in Acceptor : Below(b, MaxBal(a, s)) /\ ~HasVoted(a, s, b, v)}, M)

\* The rule of Paxos Made Simple, where one quorum clears all earlier ballots.
\* Unlike in Voting, no member of the quorum need have voted for p.
AdoptsHighestVote(s, b, v, M) ==
   \/ b = FirstBallot
   \/ NothingChosenBetween(s, NoBallot, b, M)
   \/ \E p \in At(s).proposed :
         p[2] = v /\ p[3] = M /\ NothingChosenBetween(s, p[1], b, M)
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

\* A leader that adopts a whole log relies on the quorums of earlier leaders,
\* so each earlier proposal may have its own. All proposals must be known.
KeepsEarlierValue(s, b, v, M) ==
   \/ AdoptsHighestVote(s, b, v, M)
   \/ /\ "WasProposed" \notin Waived
      /\ CanBlock({a \in Acceptor : ~Below(MaxBal(a, s), b)}, M)
      /\ \A p \in At(s).proposed :
            Below(p[1], b) /\ p[2] # v /\ p[3] = M => NeverChosen(s, p[1], p[2], M)

WasProposed(s, b, v) ==
   \/ <<b, v, members[s]>> \in At(s).proposed   \* only saves the scan
   \/ \E p \in At(s).proposed : p[1] = b /\ p[2] = v

KeepsPromise(a, s, b, v) == HasVoted(a, s, b, v) \/ ~Below(b, MaxBal(a, s))

OneConfigurationPerBallot(s, b, M) ==
   \A p \in At(s).proposed : p[1] = b => p[3] = M

KeepsAcceptors(start, M) ==
   \A s \in Slot :
      Covers(start, s, configured) /\ At(s).chosen # {} => members[s] = M

(***************************************************************************)
(* Agreement needs none of these rules, but they expose a bug in runs that *)
(* get away with it. VotingSafe needs VotesIncrease.                       *)
(***************************************************************************)
PromisesIncrease(b, highest, isRepeated) == isRepeated \/ ~Below(b, highest)

PromisedByQuorum(s, b, M) ==
   b = FirstBallot \/ CanElect({a \in Acceptor : HasPromised(a, s, b)}, M)

\* A proposer may be behind, but then it must not get its quorum.
NoOutdatedQuorum(a, s, b, v) ==
   configured # {} => \A p \in At(s).proposed :
      p[1] = b /\ p[3] # members[s] => ~Completes(a, s, b, v, p[3])

\* Nor may it replace the chosen value on a quorum of the slot's acceptors.
NoOverwrite(a, s, b) ==
   LET IsAccepted(p) ==
          CanChoose({c \in Acceptor : (c = a /\ p[1] = b) \/ HasVoted(c, s, p[1], p[2])},
                    members[s])
   IN  configured # {} => \A p \in At(s).proposed :
          p[3] # members[s] /\ IsAccepted(p) => \A q \in At(s).proposed :
             q[3] = members[s] /\ Below(q[1], p[1]) /\ q[2] # p[2] => ~IsAccepted(q)

AgreesOnStart(n, start, M) == \A c \in configured : c[2] = start => c[3] = M

VotesIncrease(a, s, b, v) ==
   HasVoted(a, s, b, v) \/ ~Below(b, At(s).maxVBal[a])

Rule(name, condition) == IF name \in Waived THEN TRUE ELSE condition = TRUE
-----------------------------------------------------------------------------
Request(node, value) ==
   /\ requested' = requested \cup {value}
   /\ UNCHANGED <<slots, floor, promisedAll, configured, members>>

Promise(node, slot, ballot) ==
   /\ Rule("FirstBallotIsLowest", FirstBallotIsLowest(ballot))
   /\ Rule("PromisesIncrease",
           PromisesIncrease(ballot, MaxBal(node, slot),
                            HasPromised(node, slot, ballot)))
   /\ slots' = With(slot, [At(slot) EXCEPT
                             !.maxBal[node] = Higher(@, ballot),
                             !.promised[node] = @ \cup {ballot}])
   /\ UNCHANGED <<floor, promisedAll, requested, configured, members>>

PromiseAll(node, ballot) ==
   /\ Rule("FirstBallotIsLowest", FirstBallotIsLowest(ballot))
   /\ Rule("PromisesIncrease",
           PromisesIncrease(ballot, floor[node], ballot \in promisedAll[node]))
   /\ floor' = [floor EXCEPT ![node] = Higher(@, ballot)]
   /\ promisedAll' = [promisedAll EXCEPT ![node] = @ \cup {ballot}]
   /\ UNCHANGED <<slots, requested, configured, members>>

Propose(node, slot, ballot, value) ==
   /\ Rule("FirstBallotIsLowest", FirstBallotIsLowest(ballot))
   /\ Rule("OneValuePerBallot", OneValuePerBallot(slot, ballot, value))
   /\ \E M \in View(node, slot) :
         /\ Rule("OneConfigurationPerBallot",
                 OneConfigurationPerBallot(slot, ballot, M))
         /\ Rule("PromisedByQuorum", PromisedByQuorum(slot, ballot, M))
         /\ Rule("KeepsEarlierValue", KeepsEarlierValue(slot, ballot, value, M))
         /\ Rule("WasRequested", WasRequested(value))
         /\ Rule("AdoptsHighestVote", "KeepsEarlierValue" \in Waived
                                      \/ AdoptsHighestVote(slot, ballot, value, M))
         /\ slots' = With(slot, [At(slot) EXCEPT
                                   !.proposed = @ \cup {<<ballot, value, M>>}])
   /\ UNCHANGED <<floor, promisedAll, requested, configured, members>>

Accept(node, slot, ballot, value) ==
   /\ Rule("KeepsPromise", KeepsPromise(node, slot, ballot, value))
   /\ Rule("VotesIncrease", VotesIncrease(node, slot, ballot, value))
   /\ Rule("WasProposed", WasProposed(slot, ballot, value))
   /\ Rule("NoOutdatedQuorum", NoOutdatedQuorum(node, slot, ballot, value))
   /\ Rule("Agreement", NoOverwrite(node, slot, ballot))
   /\ Rule("Agreement",
           Chooses(node, slot, ballot, value) => Agreement(slot, value))
   /\ slots' = With(slot, [At(slot) EXCEPT
                             !.maxVBal[node] = Higher(@, ballot),
                             !.voted[node] = @ \cup {<<ballot, value>>},
                             !.chosen = IF Chooses(node, slot, ballot, value)
                                        THEN @ \cup {value} ELSE @])
   /\ UNCHANGED <<floor, promisedAll, requested, configured, members>>

\* Any node may decide a chosen value, however it learned of it.
Decide(node, slot, value) ==
   /\ Rule("ChosenByQuorum", ChosenByQuorum(slot, value))
   /\ Rule("WasRequested", WasRequested(value))
   /\ UNCHANGED vars

\* Only this action needs the slots to be integers.
Configure(node, slot, acceptors) ==
   /\ Rule("ConfigurationAgreement", AgreesOnStart(node, slot, acceptors))
   /\ Rule("KeepsAcceptors", KeepsAcceptors(slot, acceptors))
   /\ configured' = configured \cup {<<node, slot, acceptors>>}
   /\ members' = [s \in Slot |->
                    IF Covers(slot, s, configured) THEN acceptors ELSE members[s]]
   /\ UNCHANGED <<slots, floor, promisedAll, requested>>

Next ==
   \/ \E n \in Node, v \in Value : Request(n, v)
   \/ \E a \in Acceptor, s \in Slot, b \in Ballot : Promise(a, s, b)
   \/ \E a \in Acceptor, b \in Ballot : PromiseAll(a, b)
   \/ \E n \in Node, s \in Slot, b \in Ballot, v \in Value :
         Propose(n, s, b, v)
   \/ \E a \in Acceptor, s \in Slot, b \in Ballot, v \in Value :
         Accept(a, s, b, v)
   \/ \E n \in Node, s \in Slot, v \in Value : Decide(n, s, v)
   \/ \E n \in Node, s \in Slot, M \in Configuration : Configure(n, s, M)

Spec == Init /\ [][Next]_vars
-----------------------------------------------------------------------------
(***************************************************************************)
(* A promise may log the votes that its reply reports. That adds a guard   *)
(* to Promise or PromiseAll, so all theorems about Spec still hold.        *)
(*                                                                         *)
(* R is the set of <<ballot, value>> pairs that a reports for slot s, and  *)
(* D is the set of values for which a itself has logged Decide there.      *)
(***************************************************************************)
ReportsHighestVote(a, s, b, R, D) ==
   LET own == At(s).voted[a]
       Reaches(vt) == \E r \in R : ~Below(r[1], vt[1])
   IN  /\ \A r \in R : r \in own \/ r[2] \in D
       /\ \/ \A vt \in own : Reaches(vt)
          \* A repeated prepare may get the first reply again.
          \/ /\ HasPromised(a, s, b)
             /\ \A vt \in own : Below(vt[1], b) => Reaches(vt)
          \* A decision may replace the vote, and reach the proposer another
          \* way. Then only KeepsEarlierValue protects the slot.
          \/ \E v \in D : R = {} \/ \E r \in R : r[2] = v
-----------------------------------------------------------------------------
\* Deprecated: no rule uses these two, but a module or cfg file may name them.
Disagrees(n, s, N) ==
   \E M \in View(n, s) : /\ M # members[s]
                         /\ IsMember(n, M) \/ (N = members[s] /\ ~IsMember(n, N))

AgreesOnEnd(n, s) ==
   \A c \in configured : c[1] = n /\ c[2] = s + 1 => ~Disagrees(n, s, c[3])
=============================================================================
