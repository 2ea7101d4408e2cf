------------------------------ MODULE Members -------------------------------
(***************************************************************************)
(* Reconfiguration of a replicated log, for example to replace a machine.  *)
(* The old and the new configuration each run an unmodified instance of    *)
(* MultiPaxos, with its own slots, ballots and votes. A stop command ends  *)
(* the old configuration's log, and the new configuration starts from the  *)
(* state at that point.                                                    *)
(*                                                                         *)
(* This module specifies a single membership change. It refines            *)
(* Configurations, which allows any number of them.                        *)
(***************************************************************************)
EXTENDS Integers, Sequences

CONSTANTS Value,        \* the client commands
          None,         \* represents "no command" and "no state"
          Old, OldQuorum, OldBallot, OldSlot,   \* as in MultiPaxos, for the
          New, NewQuorum, NewBallot, NewSlot    \* old and the new members

VARIABLES oldBal, oldVotes, oldMsgs,    \* maxBal, accepted and msgs of the
          newBal, newVotes, newMsgs,    \* old and of the new configuration
          state,        \* state[a]: the state at the stop, if a has it,
                        \* modelled as the old log up to the stop
          closed        \* TRUE once the old configuration has ended and the
                        \* departing members are shut down

old == <<oldBal, oldVotes, oldMsgs>>
new == <<newBal, newVotes, newMsgs>>
vars == <<old, new, state, closed>>

Machine == Old \cup New

(***************************************************************************)
(* The stop command specifies the next configuration.                      *)
(***************************************************************************)
Stop == [number |-> 2, members |-> New]

O == INSTANCE MultiPaxos WITH
        Command <- Value \cup {Stop}, Acceptor <- Old, Quorum <- OldQuorum,
        Ballot <- OldBallot, Slot <- OldSlot,
        maxBal <- oldBal, accepted <- oldVotes, msgs <- oldMsgs

N == INSTANCE MultiPaxos WITH
        Command <- Value, Acceptor <- New, Quorum <- NewQuorum,
        Ballot <- NewBallot, Slot <- NewSlot,
        maxBal <- newBal, accepted <- newVotes, msgs <- newMsgs

ASSUME QuorumAssumption == O!QuorumAssumption /\ N!QuorumAssumption

Init == /\ O!Init
        /\ N!Init
        /\ state = [a \in Machine |-> None]
        /\ closed = FALSE
-----------------------------------------------------------------------------
(***************************************************************************)
(* The first stop command in the log takes effect. A stop after a gap      *)
(* is not yet in the log, because another may be chosen before it.         *)
(***************************************************************************)
Stops == {s \in O!Ready : O!log[s] = Stop}

Stopped == Stops # {}

FirstStop == CHOOSE s \in Stops : \A t \in Stops : s <= t

UpToStop == IF Stopped THEN SubSeq(O!log, 1, FirstStop) ELSE O!log

(***************************************************************************)
(* The old members may choose further commands after the stop command.     *)
(* Those commands are not executed.                                        *)
(***************************************************************************)
OldNext == O!Next

OldStep == ~ closed /\ OldNext /\ UNCHANGED <<new, state, closed>>

(***************************************************************************)
(* A new member participates only after it has obtained the state.         *)
(***************************************************************************)
MayStart == Stopped

MayVote(a) == state[a] # None

NewStep == /\ MayStart
           /\ N!Next
           /\ \A a \in New : newBal'[a] = newBal[a] \/ MayVote(a)
           /\ UNCHANGED <<old, state, closed>>
-----------------------------------------------------------------------------
(***************************************************************************)
(* An old member executes the log up to the stop command. If it is also a  *)
(* new member, it then has the state without a transfer.                   *)
(***************************************************************************)
Snapshot == UpToStop

Finish(a) ==
   /\ ~ closed
   /\ MayStart
   /\ state[a] = None
   /\ state' = [state EXCEPT ![a] = Snapshot]
   /\ UNCHANGED <<old, new, closed>>

(***************************************************************************)
(* A new member fetches the state from c, which has it and is running.     *)
(***************************************************************************)
Fetch(a, c) ==
   /\ state[a] = None
   /\ state[c] # None
   /\ ~ closed \/ c \in New
   /\ state' = [state EXCEPT ![a] = state[c]]
   /\ UNCHANGED <<old, new, closed>>

(***************************************************************************)
(* A machine that loses its disk takes no further steps in a configuration *)
(* in which it has participated. It can rejoin the next one under the same *)
(* name, because promises apply to a single configuration.                 *)
(***************************************************************************)
LoseDisk(a) ==
   /\ newBal[a] = -1
   /\ state[a] # None
   /\ state' = [state EXCEPT ![a] = None]
   /\ UNCHANGED <<old, new, closed>>

(***************************************************************************)
(* Departing members are shut down once the new configuration has chosen a *)
(* command, which implies that a quorum of its members has the state.      *)
(***************************************************************************)
NewChoice == \E s \in NewSlot : N!Chosen(s) # {}

MayClose == NewChoice

Close ==
   /\ ~ closed
   /\ MayClose
   /\ closed' = TRUE
   /\ UNCHANGED <<old, new, state>>

Next == \/ OldStep
        \/ NewStep
        \/ \E a \in Old : Finish(a)
        \/ \E a \in New, c \in Machine : Fetch(a, c)
        \/ \E a \in New : LoseDisk(a)
        \/ Close

Spec == Init /\ [][Next]_vars
-----------------------------------------------------------------------------
Agreement == O!Agreement /\ N!Agreement

StartedByStop == NewChoice => Stopped

SameStart == \A a \in Machine : state[a] # None => state[a] = UpToStop

StateHeld == closed => \A Q \in NewQuorum : \E a \in Q : state[a] # None

(***************************************************************************)
(* An old leader serves reads from its local state, as in Reads, until it  *)
(* knows of a stop command, either from phase 1 or because it proposed     *)
(* one. Until then, the new configuration has not chosen any command.      *)
(***************************************************************************)
Leads(b) == \E Q \in OldQuorum : /\ O!Answered(b, Q)
                                 /\ \A a \in Q : oldBal[a] <= b

HeardOfStop(b) == \E Q \in OldQuorum, s \in OldSlot :
                     /\ O!Answered(b, Q)
                     /\ \E r \in O!Reported(b, Q, s) : r.val = Stop

NamedStop(b) ==
   \E m \in oldMsgs : m.type = "2a" /\ m.bal = b /\ m.val = Stop

KnowsStop(b) == HeardOfStop(b) \/ NamedStop(b)

ReadsCurrent ==
   \A b \in OldBallot : Leads(b) /\ ~ KnowsStop(b) => ~ NewChoice

Inv == /\ Agreement /\ StartedByStop /\ SameStart /\ StateHeld
       /\ ReadsCurrent
-----------------------------------------------------------------------------
(***************************************************************************)
(* The refinement mapping to Configurations, with two configurations.      *)
(***************************************************************************)
Longest == IF O!LastSlot > N!LastSlot THEN O!LastSlot ELSE N!LastSlot

C == INSTANCE Configurations WITH
        Group <- {Old, New}, First <- Old, LastNumber <- 2,
        MaxLen <- Longest,
        logs <- [c \in [number : {1, 2}, members : {Old, New}] |->
                    IF c = Stop THEN N!log
                    ELSE IF c = [number |-> 1, members |-> Old] THEN O!log
                    ELSE <<>>]

THEOREM Spec => []Inv /\ C!Spec
-----------------------------------------------------------------------------
(* Two non-invariants. Their counterexamples show reachable scenarios.     *)

NothingBehindStop == Stopped => Len(O!log) = Len(UpToStop)

(* A client that did not learn the outcome of a command retries it.        *)
ChosenOnce == \A v \in Value, s \in OldSlot, t \in NewSlot :
                 ~ (v \in O!Chosen(s) /\ v \in N!Chosen(t))

(* Seeded bugs. Each overrides one definition: MayVote <- VotesAtOnce.     *)

(* New members vote before they have the state.                            *)
VotesAtOnce(a) == TRUE

(* Only members that were not in the old configuration wait for the state. *)
(* But an old member may have missed the stop command.                     *)
VotesAsBefore(a) == a \in Old \/ state[a] # None

(* The new members start as soon as a leader proposes the stop command.    *)
StopNamed == \E b \in OldBallot : NamedStop(b)

(* The snapshot includes commands chosen after the stop command.           *)
SnapshotOfAll == O!log

(* A leader ignores the votes reported in phase 1.                         *)
OldNextUnheeded ==
   \/ O!Next
   \/ \E b \in OldBallot, s \in OldSlot, v \in Value \cup {Stop} :
         /\ ~ O!Named(b, s)
         /\ \E Q \in OldQuorum : O!Answered(b, Q)
         /\ O!Send([type |-> "2a", bal |-> b, slot |-> s, val |-> v])
         /\ UNCHANGED <<oldBal, oldVotes>>

(* A member votes again in the same configuration after losing its disk.   *)
OldNextBlank ==
   \/ O!Next
   \/ \E a \in Old :
         /\ oldBal' = [oldBal EXCEPT ![a] = -1]
         /\ oldVotes' = [oldVotes EXCEPT ![a] = [s \in OldSlot |-> O!NoVote]]
         /\ UNCHANGED oldMsgs
=============================================================================
