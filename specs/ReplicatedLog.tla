---------------------------- MODULE ReplicatedLog ---------------------------
(***************************************************************************)
(* MultiPaxos as it is deployed. Replicas execute the log. They compact it *)
(* by discarding their votes for the slots that a snapshot covers, which   *)
(* bounds memory and disk usage. A replica that lags too far installs a    *)
(* snapshot instead. These mechanisms, which Paxos omits, are a common     *)
(* source of bugs. Runtime traces are validated against this module.       *)
(*                                                                         *)
(* The module is self-contained. To MultiPaxos and the leader policy of    *)
(* MultiPaxosLeader, it adds the variables `done' and `base', the leader's *)
(* handling of compacted slots, and the last three actions.                *)
(***************************************************************************)
EXTENDS Integers, Sequences

CONSTANTS Command,      \* the commands that may be proposed
          Noop,         \* the no-op command
          Acceptor,     \* the replicas, which vote and execute
          Quorum,       \* the quorums, each a set of acceptors
          Ballot,       \* the ballot numbers: 0, 1, 2, ...
          Slot,         \* the log positions: 1, 2, 3, ...
          None          \* the command of an acceptor that has not voted

ASSUME QuorumAssumption ==
       /\ \A Q \in Quorum : Q \subseteq Acceptor
       /\ \A Q1, Q2 \in Quorum : Q1 \cap Q2 # {}

ASSUME BallotAssumption ==
       /\ Ballot \subseteq Nat
       /\ \A b \in Ballot : 0..b \subseteq Ballot

ASSUME SlotAssumption ==
       /\ Slot \subseteq Nat \ {0}
       /\ \A s \in Slot : 1..s \subseteq Slot

ASSUME CommandAssumption == Noop \in Command /\ None \notin Command

NoVote == [bal |-> -1, val |-> None]

Vote == [bal : Ballot, val : Command] \cup {NoVote}

(***************************************************************************)
(* The set of all possible log prefixes.                                   *)
(***************************************************************************)
Prefix == UNION {[1..n -> Command] : n \in {0} \cup Slot}

(***************************************************************************)
(* A 1b message also reports that its sender has compacted the slots up to *)
(* base. A snapshot holds the state that results from executing a prefix   *)
(* of the log. Here, that state is modelled as the prefix itself.          *)
(***************************************************************************)
Message ==
        [type : {"1a"}, bal : Ballot]
   \cup [type : {"1b"}, acc : Acceptor, bal : Ballot,
         votes : [Slot -> Vote], base : {0} \cup Slot]
   \cup [type : {"2a"}, bal : Ballot, slot : Slot, val : Command]
   \cup [type : {"2b"}, acc : Acceptor, bal : Ballot, slot : Slot,
         val : Command]
   \cup [type : {"snapshot"}, log : Prefix]
-----------------------------------------------------------------------------
VARIABLES maxBal,       \* maxBal[a]: the highest ballot a promised or voted in
          accepted,     \* accepted[a][s]: a's last vote for slot s
          done,         \* done[a]: the commands a has executed, in order
          base,         \* base[a]: a has compacted the slots 1..base[a]
          msgs          \* all messages sent so far

vars == <<maxBal, accepted, done, base, msgs>>

TypeOK == /\ maxBal \in [Acceptor -> Ballot \cup {-1}]
          /\ accepted \in [Acceptor -> [Slot -> Vote]]
          /\ done \in [Acceptor -> Prefix]
          /\ base \in [Acceptor -> {0} \cup Slot]
          /\ msgs \subseteq Message

Init == /\ maxBal = [a \in Acceptor |-> -1]
        /\ accepted = [a \in Acceptor |-> [s \in Slot |-> NoVote]]
        /\ done = [a \in Acceptor |-> <<>>]
        /\ base = [a \in Acceptor |-> 0]
        /\ msgs = {}
-----------------------------------------------------------------------------
Send(m) == msgs' = msgs \cup {m}

Phase1a(b) ==
   /\ Send([type |-> "1a", bal |-> b])
   /\ UNCHANGED <<maxBal, accepted, done, base>>

Phase1b(a, b) ==
   /\ [type |-> "1a", bal |-> b] \in msgs
   /\ b > maxBal[a]
   /\ maxBal' = [maxBal EXCEPT ![a] = b]
   /\ Send([type |-> "1b", acc |-> a, bal |-> b,
            votes |-> accepted[a], base |-> base[a]])
   /\ UNCHANGED <<accepted, done, base>>

Promises(b, Q) == {m \in msgs : m.type = "1b" /\ m.bal = b /\ m.acc \in Q}

Answered(b, Q) == \A a \in Q : \E m \in Promises(b, Q) : m.acc = a

Reported(b, Q, s) == {m.votes[s] : m \in Promises(b, Q)} \ {NoVote}

(***************************************************************************)
(* A member of Q has compacted slot s, so a command is chosen for it. It   *)
(* is possible that no member of Q can still report that command.          *)
(***************************************************************************)
Forgotten(b, Q, s) == \E m \in Promises(b, Q) : s <= m.base

Gap(b, Q, s) ==
   \E t \in Slot : t > s /\ (Reported(b, Q, t) # {} \/ Forgotten(b, Q, t))
-----------------------------------------------------------------------------
(***************************************************************************)
(* A command is chosen when a quorum has voted for it in one ballot.       *)
(***************************************************************************)
VotesIn(s) ==
   [a \in Acceptor |->
      {<<m.bal, m.val>> : m \in {mm \in msgs : /\ mm.type = "2b"
                                               /\ mm.acc = a
                                               /\ mm.slot = s}}]

V(s) == INSTANCE Voting WITH votes <- VotesIn(s), Value <- Command

Chosen(s) == V(s)!chosen
-----------------------------------------------------------------------------
Named(b, s) == \E m \in msgs : m.type = "2a" /\ m.bal = b /\ m.slot = s

(***************************************************************************)
(* What the leader of b may propose for slot s, given the replies of Q:    *)
(* nothing if a member of Q has compacted the slot; the command of the     *)
(* highest reported vote, if any; the no-op in a gap; and otherwise a      *)
(* client command, provided that every earlier slot is proposed or chosen. *)
(* A leader need not propose again a command that it knows to be chosen.   *)
(***************************************************************************)
Allows(b, Q, s, v) ==
   LET R == Reported(b, Q, s)
   IN  IF Forgotten(b, Q, s) THEN FALSE
       ELSE IF R # {}
               THEN \E r \in R : r.val = v /\ \A q \in R : r.bal >= q.bal
       ELSE IF Gap(b, Q, s) THEN v = Noop
       ELSE /\ v # Noop
            /\ \A t \in 1..(s-1) : Named(b, t) \/ Chosen(t) # {}

Phase2a(b, s, v) ==
   /\ ~ Named(b, s)
   /\ \E Q \in Quorum : Answered(b, Q) /\ Allows(b, Q, s, v)
   /\ Send([type |-> "2a", bal |-> b, slot |-> s, val |-> v])
   /\ UNCHANGED <<maxBal, accepted, done, base>>

(***************************************************************************)
(* An acceptor does not vote in a slot that it has compacted.              *)
(***************************************************************************)
Phase2b(a, b, s, v) ==
   /\ [type |-> "2a", bal |-> b, slot |-> s, val |-> v] \in msgs
   /\ b >= maxBal[a]
   /\ s > base[a]
   /\ maxBal' = [maxBal EXCEPT ![a] = b]
   /\ accepted' = [accepted EXCEPT ![a][s] = [bal |-> b, val |-> v]]
   /\ Send([type |-> "2b", acc |-> a, bal |-> b, slot |-> s, val |-> v])
   /\ UNCHANGED <<done, base>>
-----------------------------------------------------------------------------
(***************************************************************************)
(* A replica executes the slots in order. It executes a slot only after a  *)
(* command has been chosen for it.                                         *)
(***************************************************************************)
Execute(a, s, v) ==
   /\ s = Len(done[a]) + 1
   /\ v \in Chosen(s)
   /\ done' = [done EXCEPT ![a] = Append(done[a], v)]
   /\ UNCHANGED <<maxBal, accepted, base, msgs>>

Forget(f, s) == [t \in Slot |-> IF t <= s THEN NoVote ELSE f[t]]

(***************************************************************************)
(* A replica takes a snapshot of the first s slots, which it has executed, *)
(* and discards its votes for them.                                        *)
(***************************************************************************)
Snapshot(a, s) ==
   /\ s > base[a]
   /\ s <= Len(done[a])
   /\ base' = [base EXCEPT ![a] = s]
   /\ accepted' = [accepted EXCEPT ![a] = Forget(accepted[a], s)]
   /\ Send([type |-> "snapshot", log |-> SubSeq(done[a], 1, s)])
   /\ UNCHANGED <<maxBal, done>>

(***************************************************************************)
(* A replica that has not executed slot s installs a snapshot of the first *)
(* s slots from another replica. It keeps its votes for later slots.       *)
(***************************************************************************)
Install(a, s) ==
   /\ s > Len(done[a])
   /\ \E m \in msgs :
         /\ m.type = "snapshot"
         /\ Len(m.log) = s
         /\ done' = [done EXCEPT ![a] = m.log]
   /\ base' = [base EXCEPT ![a] = s]
   /\ accepted' = [accepted EXCEPT ![a] = Forget(accepted[a], s)]
   /\ UNCHANGED <<maxBal, msgs>>

Next == \/ \E b \in Ballot : Phase1a(b)
        \/ \E a \in Acceptor, b \in Ballot : Phase1b(a, b)
        \/ \E b \in Ballot, s \in Slot, v \in Command : Phase2a(b, s, v)
        \/ \E a \in Acceptor, b \in Ballot, s \in Slot, v \in Command :
              Phase2b(a, b, s, v)
        \/ \E a \in Acceptor, s \in Slot, v \in Command : Execute(a, s, v)
        \/ \E a \in Acceptor, s \in Slot : Snapshot(a, s) \/ Install(a, s)

Spec == Init /\ [][Next]_vars
-----------------------------------------------------------------------------
(***************************************************************************)
(* Refinement of Voting does not detect every bug at this level. If a      *)
(* replica discards its votes for an undecided slot, or skips a gap when   *)
(* it executes, each slot still behaves as Voting allows. The following    *)
(* invariants detect such bugs immediately.                                *)
(***************************************************************************)
Agreement == \A s \in Slot : \A v, w \in Chosen(s) : v = w

OneCommandPerBallot ==
   \A m, n \in msgs :
      /\ m.type = "2a" /\ n.type = "2a"
      /\ m.bal = n.bal /\ m.slot = n.slot
      => m.val = n.val

NamedSafe == \A m \in msgs : m.type = "2a" => V(m.slot)!SafeAt(m.bal, m.val)

ExecutedChosen ==
   \A a \in Acceptor : \A s \in 1..Len(done[a]) : done[a][s] \in Chosen(s)

ForgottenChosen == \A a \in Acceptor : \A s \in 1..base[a] : Chosen(s) # {}

ForgottenExecuted == \A a \in Acceptor : base[a] <= Len(done[a])

(***************************************************************************)
(* An acceptor retains its last vote for every slot it has not compacted.  *)
(***************************************************************************)
VotesKept ==
   \A a \in Acceptor, s \in Slot :
      LET W == VotesIn(s)[a]
          r == accepted[a][s]
      IN  s > base[a] =>
             IF W = {} THEN r = NoVote
             ELSE <<r.bal, r.val>> \in W /\ \A w \in W : w[1] <= r.bal

Inv == /\ TypeOK /\ Agreement /\ OneCommandPerBallot /\ NamedSafe
       /\ ExecutedChosen /\ ForgottenChosen /\ ForgottenExecuted /\ VotesKept
-----------------------------------------------------------------------------
(***************************************************************************)
(* Every slot implements Voting, as in MultiPaxos.                         *)
(***************************************************************************)
VotingStep == \A s \in Slot : \/ UNCHANGED <<VotesIn(s), maxBal>>
                              \/ V(s)!Next

VotingInEachSlot == (\A s \in Slot : V(s)!Init) /\ [][VotingStep]_vars

(***************************************************************************)
(* The chosen log, and the log executed by the most advanced replica. Only *)
(* the latter reveals a replica that skips a gap.                          *)
(***************************************************************************)
Ready == {s \in Slot : \A t \in 1..s : Chosen(t) # {}}

log == [s \in Ready |-> CHOOSE v \in Command : v \in Chosen(s)]

LastSlot == CHOOSE s \in Slot : \A t \in Slot : t <= s

executed ==
   done[CHOOSE a \in Acceptor :
           \A c \in Acceptor : Len(done[c]) <= Len(done[a])]

L == INSTANCE Log WITH MaxLen <- LastSlot

E == INSTANCE Log WITH MaxLen <- LastSlot, log <- executed
-----------------------------------------------------------------------------
(***************************************************************************)
(* The refinement mapping to MultiPaxos, which has no compaction. It       *)
(* reconstructs an acceptor's discarded votes from its 2b messages.        *)
(***************************************************************************)
LastOf(W) ==
   IF W = {} THEN NoVote
   ELSE LET m == CHOOSE w \in W : \A x \in W : x[1] <= w[1]
        IN  [bal |-> m[1], val |-> m[2]]

remembered == [a \in Acceptor |-> [s \in Slot |-> LastOf(VotesIn(s)[a])]]

restored ==
   {IF m.type = "1b"
       THEN [type |-> "1b", acc |-> m.acc, bal |-> m.bal,
             votes |-> [s \in Slot |->
                LastOf({w \in VotesIn(s)[m.acc] : w[1] < m.bal})]]
       ELSE m
    : m \in {x \in msgs : x.type # "snapshot"}}

M == INSTANCE MultiPaxos WITH accepted <- remembered, msgs <- restored

THEOREM Spec => []Inv /\ VotingInEachSlot /\ L!Spec /\ E!SpecOne /\ M!Spec
=============================================================================
