--------------------------- MODULE FlexiblePaxos ----------------------------
(***************************************************************************)
(* Paxos with a separate quorum system for each phase. The acceptors and   *)
(* messages are those of Paxos. There are two differences: a leader        *)
(* proposes a value once a phase 1 quorum has replied, and a value is      *)
(* chosen once a phase 2 quorum has voted for it.                          *)
(*                                                                         *)
(* The second difference affects no action. It appears only in ChosenAt of *)
(* FlexibleVoting, which this module refines as Paxos refines Voting.      *)
(***************************************************************************)
EXTENDS Integers

CONSTANTS Value,        \* the values that may be proposed
          Acceptor,     \* the set of acceptors
          Quorum1,      \* the phase 1 quorums, which show that a value is safe
          Quorum2,      \* the phase 2 quorums, which choose a value
          Ballot,       \* the ballot numbers: 0, 1, 2, ...
          None          \* the value of an acceptor that has not voted

ASSUME QuorumAssumption ==
       /\ \A Q \in Quorum1 \cup Quorum2 : Q \subseteq Acceptor /\ Q # {}
       /\ \A Q1 \in Quorum1, Q2 \in Quorum2 : Q1 \cap Q2 # {}

ASSUME BallotAssumption ==
       /\ Ballot \subseteq Nat
       /\ \A b \in Ballot : 0..b \subseteq Ballot

ASSUME NoneAssumption == None \notin Value

Message ==
        [type : {"1a"}, bal : Ballot]
   \cup [type : {"1b"}, acc : Acceptor, bal : Ballot,
         mbal : Ballot \cup {-1}, mval : Value \cup {None}]
   \cup [type : {"2a"}, bal : Ballot, val : Value]
   \cup [type : {"2b"}, acc : Acceptor, bal : Ballot, val : Value]
-----------------------------------------------------------------------------
VARIABLES maxBal,       \* maxBal[a]: the highest ballot a promised or voted in
          maxVBal,      \* maxVBal[a]: the ballot of a's last vote, or -1
          maxVal,       \* maxVal[a]: the value of that vote, or None
          msgs          \* all messages sent so far

vars == <<maxBal, maxVBal, maxVal, msgs>>

TypeOK == /\ maxBal \in [Acceptor -> Ballot \cup {-1}]
          /\ maxVBal \in [Acceptor -> Ballot \cup {-1}]
          /\ maxVal \in [Acceptor -> Value \cup {None}]
          /\ msgs \subseteq Message

Init == /\ maxBal = [a \in Acceptor |-> -1]
        /\ maxVBal = [a \in Acceptor |-> -1]
        /\ maxVal = [a \in Acceptor |-> None]
        /\ msgs = {}
-----------------------------------------------------------------------------
Send(m) == msgs' = msgs \cup {m}

Phase1a(b) ==
   /\ Send([type |-> "1a", bal |-> b])
   /\ UNCHANGED <<maxBal, maxVBal, maxVal>>

Phase1b(a) ==
   /\ \E m \in msgs :
         /\ m.type = "1a"
         /\ m.bal > maxBal[a]
         /\ maxBal' = [maxBal EXCEPT ![a] = m.bal]
         /\ Send([type |-> "1b", acc |-> a, bal |-> m.bal,
                  mbal |-> maxVBal[a], mval |-> maxVal[a]])
   /\ UNCHANGED <<maxVBal, maxVal>>

(***************************************************************************)
(* Every member of some phase 1 quorum Q must have replied. The highest    *)
(* reported vote determines the value even if only one acceptor reports    *)
(* it, because Q may share just one acceptor with a phase 2 quorum.        *)
(***************************************************************************)
Phase2a(b, v) ==
   /\ ~ \E m \in msgs : m.type = "2a" /\ m.bal = b
   /\ \E Q \in Quorum1 :
         LET Q1b == {m \in msgs : /\ m.type = "1b"
                                  /\ m.acc \in Q
                                  /\ m.bal = b}
             Q1bv == {m \in Q1b : m.mbal >= 0}
         IN  /\ \A a \in Q : \E m \in Q1b : m.acc = a
             /\ \/ Q1bv = {}
                \/ \E m \in Q1bv :
                      /\ m.mval = v
                      /\ \A mm \in Q1bv : m.mbal >= mm.mbal
   /\ Send([type |-> "2a", bal |-> b, val |-> v])
   /\ UNCHANGED <<maxBal, maxVBal, maxVal>>

Phase2b(a) ==
   \E m \in msgs :
      /\ m.type = "2a"
      /\ m.bal >= maxBal[a]
      /\ maxBal' = [maxBal EXCEPT ![a] = m.bal]
      /\ maxVBal' = [maxVBal EXCEPT ![a] = m.bal]
      /\ maxVal' = [maxVal EXCEPT ![a] = m.val]
      /\ Send([type |-> "2b", acc |-> a, bal |-> m.bal, val |-> m.val])

Next == \/ \E b \in Ballot : \/ Phase1a(b)
                             \/ \E v \in Value : Phase2a(b, v)
        \/ \E a \in Acceptor : Phase1b(a) \/ Phase2b(a)

Spec == Init /\ [][Next]_vars
-----------------------------------------------------------------------------
(***************************************************************************)
(* The refinement mapping is the same as the one from Paxos to Voting.     *)
(***************************************************************************)
votes ==
   [a \in Acceptor |->
      {<<m.bal, m.val>> : m \in {mm \in msgs : /\ mm.type = "2b"
                                               /\ mm.acc = a}}]

V == INSTANCE FlexibleVoting

Inv ==
   /\ TypeOK
   /\ \A a \in Acceptor : maxBal[a] >= maxVBal[a]
   /\ \A a \in Acceptor : IF maxVBal[a] = -1
                             THEN maxVal[a] = None
                             ELSE <<maxVBal[a], maxVal[a]>> \in votes[a]
   /\ \A m \in msgs :
         /\ (m.type = "1b") => /\ maxBal[m.acc] >= m.bal
                               /\ (m.mbal >= 0) =>
                                     <<m.mbal, m.mval>> \in votes[m.acc]
         /\ (m.type = "2a") => /\ \E Q \in Quorum1 :
                                     V!ShowsSafeAt(Q, m.bal, m.val)
                               /\ \A mm \in msgs : /\ mm.type = "2a"
                                                   /\ mm.bal = m.bal
                                                   => mm.val = m.val
         /\ (m.type = "2b") => /\ maxVBal[m.acc] >= m.bal
                               /\ \E mm \in msgs : /\ mm.type = "2a"
                                                   /\ mm.bal = m.bal
                                                   /\ mm.val = m.val

(***************************************************************************)
(* Inv is invariant but not inductive. It also needs the fact that a 1b    *)
(* message reports the sender's last vote below the message's ballot.      *)
(***************************************************************************)
LastVote ==
   \A m \in msgs :
      m.type = "1b" =>
         /\ m.mbal < m.bal
         /\ \A c \in (m.mbal+1)..(m.bal-1) : V!DidNotVoteAt(m.acc, c)

InductiveInv == Inv /\ LastVote

THEOREM Induction == Spec => []InductiveInv

THEOREM Invariance == Spec => []Inv

THEOREM Implementation == Spec => V!Spec
=============================================================================
