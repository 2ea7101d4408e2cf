------------------------------- MODULE Reads --------------------------------
(***************************************************************************)
(* Linearizable reads from a replicated log that do not use a slot. The    *)
(* leader answers from its executed state once two conditions hold: it has *)
(* executed every slot reported in phase 1, and a quorum has confirmed its *)
(* ballot after the read was invoked. The leader may read its state before *)
(* the quorum confirms, and the quorum may confirm before the leader has   *)
(* completed phase 1. A client can therefore query the leader and another  *)
(* replica in parallel.                                                    *)
(*                                                                         *)
(* A leader is identified by its ballot. This module refines Clients, with *)
(* one read, and one write per slot.                                       *)
(***************************************************************************)
EXTENDS MultiPaxosLeader

VARIABLES run,          \* run[b]: the leader of b has executed slots 1..run[b]
          read          \* the read: its status; the ballot of the leader that
                        \* serves it; the acceptors that confirmed the ballot;
                        \* the executed index at which the leader read its
                        \* state; and `seen', as in Clients

NoRead == [call |-> "new", bal |-> 0, yes |-> {}, ran |-> None, seen |-> 0]

ReadInit == Init /\ run = [b \in Ballot |-> 0] /\ read = NoRead
-----------------------------------------------------------------------------
Leads(b) == \E Q \in Quorum : Answered(b, Q)

(***************************************************************************)
(* The number of slots that some leader has executed. No process knows of  *)
(* later slots: only the leader counts votes, and all other processes,     *)
(* including later leaders, learn from it what is chosen.                  *)
(***************************************************************************)
Known == CHOOSE n \in {0} \cup Slot : /\ \E b \in Ballot : run[b] = n
                                      /\ \A b \in Ballot : run[b] <= n

Counted(b, s) == \E v \in Command : V(s)!ChosenAt(b, v)

(***************************************************************************)
(* A leader may learn what earlier leaders have executed. A leader that    *)
(* learns of a later one steps down.                                       *)
(***************************************************************************)
Learned(b, s) == \E c \in Ballot : c < b /\ s <= run[c]

Execute(b) ==
   /\ Leads(b)
   /\ run[b] < LastSlot
   /\ Counted(b, run[b] + 1) \/ Learned(b, run[b] + 1)
   /\ run' = [run EXCEPT ![b] = @ + 1]
   /\ UNCHANGED <<vars, read>>
-----------------------------------------------------------------------------
(***************************************************************************)
(* The client sends the read to the leader of b, which may not have        *)
(* completed phase 1 yet.                                                  *)
(***************************************************************************)
Ask(b) ==
   /\ read.call = "new"
   /\ read' = [NoRead EXCEPT !.call = "begun", !.bal = b, !.seen = Known]
   /\ UNCHANGED <<vars, run>>

(***************************************************************************)
(* An acceptor confirms a ballot if it has not promised a higher one.      *)
(***************************************************************************)
Confirm(a) ==
   /\ read.call = "begun"
   /\ maxBal[a] <= read.bal
   /\ read' = [read EXCEPT !.yes = @ \cup {a}]
   /\ UNCHANGED <<vars, run>>

Confirmed == \E Q \in Quorum : Q \subseteq read.yes

CaughtUp(b) ==
   \E Q \in Quorum :
      /\ Answered(b, Q)
      /\ \A s \in Slot : Reported(b, Q, s) # {} => s <= run[b]

Look ==
   /\ read.call = "begun"
   /\ read.ran = None
   /\ Leads(read.bal)
   /\ CaughtUp(read.bal)
   /\ read' = [read EXCEPT !.ran = run[read.bal]]
   /\ UNCHANGED <<vars, run>>

Answer ==
   /\ read.call = "begun"
   /\ Confirmed
   /\ read.ran # None
   /\ read' = [NoRead EXCEPT !.call = "answered", !.seen = read.ran]
   /\ UNCHANGED <<vars, run>>

ReadNext == \/ LeaderNext /\ UNCHANGED <<run, read>>
            \/ \E b \in Ballot : Execute(b) \/ Ask(b)
            \/ \E a \in Acceptor : Confirm(a)
            \/ Look
            \/ Answer

ReadSpec == ReadInit /\ [][ReadNext]_<<vars, run, read>>
-----------------------------------------------------------------------------
(***************************************************************************)
(* A write is invoked when a command is proposed for its slot, and takes   *)
(* effect when a leader executes it. Call 0 is the read, as no slot is 0.  *)
(***************************************************************************)
Calls == [c \in {0} \cup Slot |->
             IF c = 0 THEN read.call
             ELSE IF \E b \in Ballot : Named(b, c) THEN "begun" ELSE "new"]

C == INSTANCE Clients WITH Write <- Slot, Read <- {0},
                           done <- [s \in 1..Known |-> s],
                           call <- Calls,
                           seen <- [r \in {0} |-> read.seen]

Linearizable == C!Spec

THEOREM ReadSpec => Linearizable
-----------------------------------------------------------------------------
(* Seeded bugs. Each overrides one definition: Confirmed <- AsItThinks.    *)

(* The leader does not confirm its leadership.                             *)
AsItThinks == TRUE

(* A new leader serves reads immediately.                                  *)
AtOnce(b) == TRUE

(* A new leader serves reads once it has executed a slot chosen in its own *)
(* ballot, as in Raft. But here it proposes the reported commands again,   *)
(* and may have executed the first of them but not the last.               *)
OwnExecuted(b) == \E s \in 1..run[b] : Counted(b, s)

(* Followers also count votes and respond to clients.                      *)
CountedByAnybody(b, s) == Chosen(s) # {}
=============================================================================
