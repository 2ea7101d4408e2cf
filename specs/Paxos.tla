------------------------------- MODULE Paxos --------------------------------
(***************************************************************************)
(* The Paxos consensus algorithm: an implementation of Voting by processes *)
(* that communicate only by sending messages.                              *)
(*                                                                         *)
(* A ballot has two phases. In phase 1, its leader requests promises (1a), *)
(* and each acceptor replies with a promise and its last vote (1b). The    *)
(* replies of a quorum show that some value is safe, in the sense of       *)
(* Voting's ShowsSafeAt. In phase 2, the leader proposes that value (2a),  *)
(* and the acceptors vote for it (2b).                                     *)
(*                                                                         *)
(* Leaders are not modelled explicitly: the ballot's owner sends its 1a    *)
(* and 2a messages. The guard of Phase2a ensures one proposal per ballot.  *)
(***************************************************************************)
EXTENDS Integers

CONSTANTS Value,        \* the values that may be proposed
          Acceptor,     \* the set of acceptors
          Quorum,       \* the quorums, each a set of acceptors
          Ballot,       \* the ballot numbers: 0, 1, 2, ...
          None          \* the value of an acceptor that has not voted

ASSUME QuorumAssumption ==
       /\ \A Q \in Quorum : Q \subseteq Acceptor
       /\ \A Q1, Q2 \in Quorum : Q1 \cap Q2 # {}

ASSUME BallotAssumption ==
       /\ Ballot \subseteq Nat
       /\ \A b \in Ballot : 0..b \subseteq Ballot

ASSUME NoneAssumption == None \notin Value

(***************************************************************************)
(* The field bal is the message's ballot. A 1b message also reports the    *)
(* sender's last vote: mval in ballot mbal, or None and -1 if it has none. *)
(***************************************************************************)
Message ==
        [type : {"1a"}, bal : Ballot]
   \cup [type : {"1b"}, acc : Acceptor, bal : Ballot,
         mbal : Ballot \cup {-1}, mval : Value \cup {None}]
   \cup [type : {"2a"}, bal : Ballot, val : Value]
   \cup [type : {"2b"}, acc : Acceptor, bal : Ballot, val : Value]
-----------------------------------------------------------------------------
(***************************************************************************)
(* The set msgs contains every message ever sent. Messages are never       *)
(* removed, so they can be delayed, duplicated and received by several     *)
(* processes. Message loss needs no separate action, because Spec does not *)
(* require that a message is ever received.                                *)
(***************************************************************************)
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

(***************************************************************************)
(* The leader starts ballot b. Resending the message is a stuttering step. *)
(***************************************************************************)
Phase1a(b) ==
   /\ Send([type |-> "1a", bal |-> b])
   /\ UNCHANGED <<maxBal, maxVBal, maxVal>>

(***************************************************************************)
(* An acceptor receives a 1a message for a ballot above its maxBal. It     *)
(* promises that ballot by raising maxBal, and reports its last vote.      *)
(***************************************************************************)
Phase1b(a) ==
   /\ \E m \in msgs :
         /\ m.type = "1a"
         /\ m.bal > maxBal[a]
         /\ maxBal' = [maxBal EXCEPT ![a] = m.bal]
         /\ Send([type |-> "1b", acc |-> a, bal |-> m.bal,
                  mbal |-> maxVBal[a], mval |-> maxVal[a]])
   /\ UNCHANGED <<maxVBal, maxVal>>

(***************************************************************************)
(* The leader of ballot b proposes v. It does so at most once, after every *)
(* member of some quorum Q has replied. Q1bv is the set of replies that    *)
(* report a vote. If it is empty, no value can be chosen below b, and v is *)
(* arbitrary. Otherwise, v is the value of the highest reported vote.      *)
(***************************************************************************)
Phase2a(b, v) ==
   /\ ~ \E m \in msgs : m.type = "2a" /\ m.bal = b
   /\ \E Q \in Quorum :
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

(***************************************************************************)
(* An acceptor votes for a proposal unless it has promised a higher        *)
(* ballot. It need not have received the ballot's 1a message.              *)
(***************************************************************************)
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
(* The refinement mapping to Voting. An acceptor's votes are those in the  *)
(* 2b messages that it has sent. Voting's other variable, maxBal, is       *)
(* implemented by the variable of the same name.                           *)
(***************************************************************************)
votes ==
   [a \in Acceptor |->
      {<<m.bal, m.val>> : m \in {mm \in msgs : /\ mm.type = "2b"
                                               /\ mm.acc = a}}]

V == INSTANCE Voting

(***************************************************************************)
(* Inv implies that a Phase2b step is a vote that Voting allows. Each 2a   *)
(* message is the only one for its ballot, and some quorum shows that its  *)
(* value is safe. Every vote reported in a 1b message was actually cast.   *)
(***************************************************************************)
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
         /\ (m.type = "2a") => /\ \E Q \in Quorum :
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
-----------------------------------------------------------------------------
(***************************************************************************)
(* Spec allows every process to stop before a value is chosen. A value is  *)
(* eventually chosen if, for some ballot b and quorum Q, the actions of    *)
(* the leader of b and of the members of Q are weakly fair, and no ballot  *)
(* above b is started. (A higher ballot could make members of Q promise    *)
(* not to vote in b.) All other processes may take any steps that Spec     *)
(* allows, or none at all.                                                 *)
(*                                                                         *)
(* Like the fairness conditions, the last conjunct constrains only         *)
(* nonstuttering steps, so a 1a message that is already in msgs may be     *)
(* sent again. Q is assumed to be finite.                                  *)
(***************************************************************************)
LiveSpec(b, Q) ==
   /\ Spec
   /\ WF_vars(Phase1a(b))
   /\ \A a \in Q : WF_vars(Phase1b(a))
   /\ WF_vars(\E v \in Value : Phase2a(b, v))
   /\ \A a \in Q : WF_vars(Phase2b(a))
   /\ [][\A c \in Ballot : c > b => ~ Phase1a(c)]_vars

Success == <>(V!chosen # {})

THEOREM Liveness ==
           Value # {} => \A b \in Ballot, Q \in Quorum :
                            LiveSpec(b, Q) => Success
=============================================================================
