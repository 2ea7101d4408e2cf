----------------------------- MODULE Deliveries -----------------------------
(* Paxos as one acceptor sees it. The others can form a quorum without it, *)
(* so any ballot may start, and may propose any value. A step is named by  *)
(* the message received. A duplicate is a stuttering step, and is left out. *)
EXTENDS Paxos

Requests == [type : {"1a"}, bal : Ballot] \cup [type : {"2a"}, bal : Ballot, val : Value]

Start == /\ maxBal = [a \in Acceptor |-> -1]
         /\ maxVBal = [a \in Acceptor |-> -1]
         /\ maxVal = [a \in Acceptor |-> None]
         /\ msgs = Requests

Receive1a(a, b) == Phase1b(a) /\ maxBal'[a] = b

Receive2a(a, b, v) == maxVBal[a] # b /\ Phase2b(a) /\ maxVBal'[a] = b /\ maxVal'[a] = v

Delivery == \E a \in Acceptor, b \in Ballot :
               \/ Receive1a(a, b)
               \/ \E v \in Value : Receive2a(a, b, v)
=============================================================================
