----------------------------- MODULE Deliveries -----------------------------
(* Paxos, with each step of an acceptor named by the message it receives.  *)
(* A duplicate that changes nothing is a stuttering step, and is left out. *)
EXTENDS Paxos

Receive1a(a, b) == Phase1b(a) /\ maxBal'[a] = b

Receive2a(a, b, v) == Phase2b(a) /\ maxVBal'[a] = b /\ maxVal'[a] = v /\ msgs' # msgs

Delivery == \E b \in Ballot :
               \/ Phase1a(b)
               \/ \E v \in Value : Phase2a(b, v)
               \/ \E a \in Acceptor : Receive1a(a, b)
               \/ \E a \in Acceptor, v \in Value : Receive2a(a, b, v)
=============================================================================
