------------------------------- MODULE MyPaxos ------------------------------
(* Add the guards of Phase2a. The leader of ballot b may propose v if:

   1. no 2a message for ballot b has been sent;

   and there is a quorum Q such that

   2. every member of Q has sent a 1b message for ballot b; and
   3. either none of those messages reports a vote, or v is the value (mval)
      of a reported vote whose ballot (mbal) is the highest among them.    *)
EXTENDS Integers, FiniteSets

CONSTANTS Value, Acceptor, Quorum, Ballot, None

VARIABLES maxBal, maxVBal, maxVal, msgs

vars == <<maxBal, maxVBal, maxVal, msgs>>

Send(m) == msgs' = msgs \cup {m}

(* The 1b messages for ballot b from the members of Q.                     *)
Promises(Q, b) == {m \in msgs : m.type = "1b" /\ m.acc \in Q /\ m.bal = b}

(* Those that report a vote.                                               *)
Reports(Q, b) == {m \in Promises(Q, b) : m.mbal >= 0}

\* BEGIN ANSWER
Phase2a(b, v) ==
   /\ TRUE
   /\ Send([type |-> "2a", bal |-> b, val |-> v])
   /\ UNCHANGED <<maxBal, maxVBal, maxVal>>
\* END ANSWER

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

Phase2b(a) ==
   \E m \in msgs :
      /\ m.type = "2a"
      /\ m.bal >= maxBal[a]
      /\ maxBal' = [maxBal EXCEPT ![a] = m.bal]
      /\ maxVBal' = [maxVBal EXCEPT ![a] = m.bal]
      /\ maxVal' = [maxVal EXCEPT ![a] = m.val]
      /\ Send([type |-> "2b", acc |-> a, bal |-> m.bal, val |-> m.val])

Init == /\ maxBal = [a \in Acceptor |-> -1]
        /\ maxVBal = [a \in Acceptor |-> -1]
        /\ maxVal = [a \in Acceptor |-> None]
        /\ msgs = {}

Next == \/ \E b \in Ballot : \/ Phase1a(b)
                             \/ \E v \in Value : Phase2a(b, v)
        \/ \E a \in Acceptor : Phase1b(a) \/ Phase2b(a)
=============================================================================
