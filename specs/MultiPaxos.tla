----------------------------- MODULE MultiPaxos -----------------------------
(***************************************************************************)
(* Multi-Paxos chooses a log of commands, with one instance of Paxos per   *)
(* slot. All slots share the same ballots, so a leader runs phase 1 only   *)
(* once, for all present and future slots. After that, each command needs  *)
(* only phase 2. See section 3 of "Paxos Made Simple".                     *)
(*                                                                         *)
(* Here, a leader may propose any command for a slot that phase 1 leaves   *)
(* unconstrained. MultiPaxosLeader specifies a practical policy.           *)
(***************************************************************************)
EXTENDS Integers, Sequences

CONSTANTS Command,      \* the commands that may be proposed
          Acceptor,     \* the set of acceptors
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

ASSUME NoneAssumption == None \notin Command

(***************************************************************************)
(* An acceptor's last vote for a slot, or NoVote.                          *)
(***************************************************************************)
NoVote == [bal |-> -1, val |-> None]

Vote == [bal : Ballot, val : Command] \cup {NoVote}

(***************************************************************************)
(* A 1a or 1b message applies to all slots. A 2a or 2b message applies to  *)
(* the single slot that it specifies.                                      *)
(***************************************************************************)
Message ==
        [type : {"1a"}, bal : Ballot]
   \cup [type : {"1b"}, acc : Acceptor, bal : Ballot, votes : [Slot -> Vote]]
   \cup [type : {"2a"}, bal : Ballot, slot : Slot, val : Command]
   \cup [type : {"2b"}, acc : Acceptor, bal : Ballot, slot : Slot,
         val : Command]
-----------------------------------------------------------------------------
VARIABLES maxBal,       \* maxBal[a]: the highest ballot a promised or voted in
          accepted,     \* accepted[a][s]: a's last vote for slot s
          msgs          \* all messages sent so far

vars == <<maxBal, accepted, msgs>>

TypeOK == /\ maxBal \in [Acceptor -> Ballot \cup {-1}]
          /\ accepted \in [Acceptor -> [Slot -> Vote]]
          /\ msgs \subseteq Message

Init == /\ maxBal = [a \in Acceptor |-> -1]
        /\ accepted = [a \in Acceptor |-> [s \in Slot |-> NoVote]]
        /\ msgs = {}
-----------------------------------------------------------------------------
Send(m) == msgs' = msgs \cup {m}

(***************************************************************************)
(* The leader starts ballot b for all slots.                               *)
(***************************************************************************)
Phase1a(b) ==
   /\ Send([type |-> "1a", bal |-> b])
   /\ UNCHANGED <<maxBal, accepted>>

(***************************************************************************)
(* An acceptor promises not to vote in a lower ballot in any slot, and     *)
(* reports its last vote for each slot.                                    *)
(***************************************************************************)
Phase1b(a, b) ==
   /\ [type |-> "1a", bal |-> b] \in msgs
   /\ b > maxBal[a]
   /\ maxBal' = [maxBal EXCEPT ![a] = b]
   /\ Send([type |-> "1b", acc |-> a, bal |-> b, votes |-> accepted[a]])
   /\ UNCHANGED accepted

(***************************************************************************)
(* The 1b messages for ballot b from quorum Q, whether every member of Q   *)
(* has sent one, and the votes that these messages report for slot s.      *)
(***************************************************************************)
Promises(b, Q) == {m \in msgs : m.type = "1b" /\ m.bal = b /\ m.acc \in Q}

Answered(b, Q) == \A a \in Q : \E m \in Promises(b, Q) : m.acc = a

Reported(b, Q, s) == {m.votes[s] : m \in Promises(b, Q)} \ {NoVote}

(***************************************************************************)
(* The leader may propose v for slot s if the replies of a quorum show     *)
(* that v is safe in that slot: either they report no vote for s, or v is  *)
(* the command of the highest vote that they report.                       *)
(***************************************************************************)
Allows(b, Q, s, v) ==
   LET R == Reported(b, Q, s)
   IN  R = {} \/ \E r \in R : r.val = v /\ \A q \in R : r.bal >= q.bal

(***************************************************************************)
(* A leader proposes at most one command per slot in each ballot.          *)
(***************************************************************************)
Named(b, s) == \E m \in msgs : m.type = "2a" /\ m.bal = b /\ m.slot = s

Phase2a(b, s, v) ==
   /\ ~ Named(b, s)
   /\ \E Q \in Quorum : Answered(b, Q) /\ Allows(b, Q, s, v)
   /\ Send([type |-> "2a", bal |-> b, slot |-> s, val |-> v])
   /\ UNCHANGED <<maxBal, accepted>>

(***************************************************************************)
(* An acceptor votes for the command proposed for a slot, unless it has    *)
(* promised or voted in a higher ballot in any slot.                       *)
(***************************************************************************)
Phase2b(a, b, s, v) ==
   /\ [type |-> "2a", bal |-> b, slot |-> s, val |-> v] \in msgs
   /\ b >= maxBal[a]
   /\ maxBal' = [maxBal EXCEPT ![a] = b]
   /\ accepted' = [accepted EXCEPT ![a][s] = [bal |-> b, val |-> v]]
   /\ Send([type |-> "2b", acc |-> a, bal |-> b, slot |-> s, val |-> v])

Next == \/ \E b \in Ballot : Phase1a(b)
        \/ \E a \in Acceptor, b \in Ballot : Phase1b(a, b)
        \/ \E b \in Ballot, s \in Slot, v \in Command : Phase2a(b, s, v)
        \/ \E a \in Acceptor, b \in Ballot, s \in Slot, v \in Command :
              Phase2b(a, b, s, v)

Spec == Init /\ [][Next]_vars
-----------------------------------------------------------------------------
(***************************************************************************)
(* Each slot implements Voting. Its votes are those in the 2b messages for *)
(* that slot, and all slots share maxBal.                                  *)
(***************************************************************************)
VotesIn(s) ==
   [a \in Acceptor |->
      {<<m.bal, m.val>> : m \in {mm \in msgs : /\ mm.type = "2b"
                                               /\ mm.acc = a
                                               /\ mm.slot = s}}]

V(s) == INSTANCE Voting WITH votes <- VotesIn(s), Value <- Command

Chosen(s) == V(s)!chosen

(***************************************************************************)
(* The log consists of the commands in the longest prefix of chosen slots. *)
(* In a finite model, the last slot bounds its length.                     *)
(***************************************************************************)
Ready == {s \in Slot : \A t \in 1..s : Chosen(t) # {}}

log == [s \in Ready |-> CHOOSE v \in Command : v \in Chosen(s)]

LastSlot == CHOOSE s \in Slot : \A t \in Slot : t <= s

L == INSTANCE Log WITH MaxLen <- LastSlot
-----------------------------------------------------------------------------
Agreement == \A s \in Slot : \A v, w \in Chosen(s) : v = w

(***************************************************************************)
(* Every proposal is safe in the sense of Voting. A bug in phase 1         *)
(* violates this invariant long before two commands are chosen for a slot. *)
(***************************************************************************)
NamedSafe == \A m \in msgs : m.type = "2a" => V(m.slot)!SafeAt(m.bal, m.val)

OneCommandPerBallot ==
   \A m, n \in msgs :
      /\ m.type = "2a" /\ n.type = "2a"
      /\ m.bal = n.bal /\ m.slot = n.slot
      => m.val = n.val

Inv == TypeOK /\ Agreement /\ NamedSafe /\ OneCommandPerBallot

(***************************************************************************)
(* TLC cannot check a property that quantifies over an instance's Spec, so *)
(* this single formula asserts that every slot implements Voting.          *)
(***************************************************************************)
VotingStep == \A s \in Slot : \/ UNCHANGED <<VotesIn(s), maxBal>>
                              \/ V(s)!Next

VotingInEachSlot == (\A s \in Slot : V(s)!Init) /\ [][VotingStep]_vars
-----------------------------------------------------------------------------
(***************************************************************************)
(* Inv is invariant but not inductive. The rest of the inductive invariant *)
(* relates the acceptors' variables and the messages to the votes cast.    *)
(* IsVote(a, s, r) holds iff r is NoVote or a vote that a cast in slot s.  *)
(***************************************************************************)
Voted(a, b, s, v) ==
   [type |-> "2b", acc |-> a, bal |-> b, slot |-> s, val |-> v] \in msgs

IsVote(a, s, r) == r = NoVote \/ Voted(a, r.bal, s, r.val)

(***************************************************************************)
(* An acceptor records only votes that it cast, and none above its maxBal. *)
(***************************************************************************)
AcceptorInv ==
   \A a \in Acceptor, s \in Slot :
      /\ accepted[a][s].bal <= maxBal[a]
      /\ IsVote(a, s, accepted[a][s])

(***************************************************************************)
(* The sender of a 1b message has raised its maxBal, and reports for each  *)
(* slot its last vote below the message's ballot.                          *)
(***************************************************************************)
Phase1bInv ==
   \A m \in msgs :
      m.type = "1b" =>
         /\ m.bal <= maxBal[m.acc]
         /\ \A s \in Slot :
               m.votes[s].bal < m.bal /\ IsVote(m.acc, s, m.votes[s])
         /\ \A n \in msgs :
               n.type = "2b" /\ n.acc = m.acc /\ n.bal < m.bal
                  => n.bal <= m.votes[n.slot].bal

(***************************************************************************)
(* Some quorum shows that each proposal is safe. Voting's VoteFor requires *)
(* this, and NamedSafe does not imply it.                                  *)
(***************************************************************************)
Phase2aInv ==
   \A m \in msgs :
      m.type = "2a" => \E Q \in Quorum : V(m.slot)!ShowsSafeAt(Q, m.bal, m.val)

(***************************************************************************)
(* Every vote is for a proposed command, and its ballot is no higher than  *)
(* that of the acceptor's recorded vote for the slot.                      *)
(***************************************************************************)
Phase2bInv ==
   \A m \in msgs :
      m.type = "2b" =>
         /\ m.bal <= accepted[m.acc][m.slot].bal
         /\ [type |-> "2a", bal |-> m.bal, slot |-> m.slot, val |-> m.val] \in msgs

InductiveInv ==
   /\ TypeOK
   /\ OneCommandPerBallot
   /\ AcceptorInv
   /\ Phase2bInv
   /\ Phase1bInv
   /\ Phase2aInv
   /\ NamedSafe

THEOREM Induction == Spec => []InductiveInv

THEOREM Invariance == Spec => []Inv

THEOREM Refinement == Spec => VotingInEachSlot

(***************************************************************************)
(* L!Spec depends on LastSlot, which is undefined if Slot is empty or      *)
(* infinite. The hypothesis excludes both cases.                           *)
(***************************************************************************)
THEOREM Implementation ==
           (\E s \in Slot : \A t \in Slot : t <= s) => (Spec => L!Spec)
-----------------------------------------------------------------------------
(***************************************************************************)
(* A command is eventually chosen in every slot if one leader runs without *)
(* interference: it starts some ballot b and proposes a command for each   *)
(* slot, the members of some quorum Q reply and vote, and no ballot above  *)
(* b is started. Fairness is required for each slot separately, so that    *)
(* progress in other slots cannot starve it.                               *)
(***************************************************************************)
LiveSpec(b, Q) ==
   /\ Spec
   /\ WF_vars(Phase1a(b))
   /\ \A a \in Q : WF_vars(Phase1b(a, b))
   /\ \A s \in Slot : WF_vars(\E v \in Command : Phase2a(b, s, v))
   /\ \A a \in Q, s \in Slot :
         WF_vars(\E v \in Command : Phase2b(a, b, s, v))
   /\ [][\A c \in Ballot : c > b => ~ Phase1a(c)]_vars

Success == <>(\A s \in Slot : Chosen(s) # {})

THEOREM Liveness ==
           Command # {} => \A b \in Ballot, Q \in Quorum :
                              LiveSpec(b, Q) => Success
=============================================================================
