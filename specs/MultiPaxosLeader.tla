-------------------------- MODULE MultiPaxosLeader --------------------------
(***************************************************************************)
(* A leader's policy for the slots that MultiPaxos leaves unconstrained.   *)
(* The leader proposes client commands in slot order, so that no command   *)
(* waits for an unused earlier slot. It fills a gap, which is a slot       *)
(* without a reported vote that precedes a slot with one, with a no-op.    *)
(***************************************************************************)
EXTENDS MultiPaxos

CONSTANT Noop           \* the no-op command

ASSUME NoopAssumption == Noop \in Command

(***************************************************************************)
(* A member of Q has reported a vote for a slot after s.                   *)
(***************************************************************************)
Gap(b, Q, s) == \E t \in Slot : t > s /\ Reported(b, Q, t) # {}

InOrder(b, Q, s, v) ==
   IF Reported(b, Q, s) # {} THEN TRUE
   ELSE IF Gap(b, Q, s) THEN v = Noop
   ELSE v # Noop /\ \A t \in 1..(s-1) : Named(b, t)

Propose(b, s, v) ==
   /\ \E Q \in Quorum : /\ Answered(b, Q)
                        /\ Allows(b, Q, s, v)
                        /\ InOrder(b, Q, s, v)
   /\ Phase2a(b, s, v)

LeaderNext ==
   \/ \E b \in Ballot : Phase1a(b)
   \/ \E a \in Acceptor, b \in Ballot : Phase1b(a, b)
   \/ \E b \in Ballot, s \in Slot, v \in Command : Propose(b, s, v)
   \/ \E a \in Acceptor, b \in Ballot, s \in Slot, v \in Command :
         Phase2b(a, b, s, v)

LeaderSpec == Init /\ [][LeaderNext]_vars

THEOREM LeaderSpec => Spec
=============================================================================
