------------------------------- MODULE Leases -------------------------------
(***************************************************************************)
(* When a lease expires. Every member times the lease, the leader proposes *)
(* its expiry, and the log decides between that proposal and a renewal.    *)
(* Leases are independent, so the module has only one, just granted.       *)
(*                                                                         *)
(* Time is counted in ticks. Time without a leader changes no variable: a  *)
(* holder cannot renew then, so it does not count against the TTL.         *)
(*                                                                         *)
(* A model-based test checks that machine.ts and lease-expiry.ts in        *)
(* packages/cluster/services implement exactly these transitions.          *)
(***************************************************************************)
EXTENDS Naturals

CONSTANTS Member,       \* the members: 1, 2, ...
          TTL,          \* the lease's time to live
          Grace         \* how long a new leader waits for the holder

ASSUME Grace <= TTL

None == 0

VARIABLES open,         \* whether the lease exists
          leader,       \* a member, or None
          term,         \* the ticks since the election, up to Grace
          timer,        \* timer[m]: the lease's idle time, as far as m knows
          proposal,     \* the uncommitted expiry: "none", "current", or
                        \* "stale" if a renewal has overtaken it
          idle,         \* history: the true time since the last renewal
          steady        \* history: the members not restarted since then

vars == <<open, leader, term, timer, proposal, idle, steady>>

Max(S) == CHOOSE x \in S : \A y \in S : y <= x
Min(x, y) == IF x < y THEN x ELSE y

(***************************************************************************)
(* One tick to exceed the limit, and one that a checkpoint loses.          *)
(***************************************************************************)
Deadline == TTL + Grace + 2

Later(t) == Min(t + 1, Deadline + 1)    \* capped, so that the model is finite

Init == /\ open = TRUE
        /\ leader = None
        /\ term = 0
        /\ timer = [m \in Member |-> 0]
        /\ proposal = "none"
        /\ idle = 0
        /\ steady = Member
-----------------------------------------------------------------------------
(***************************************************************************)
(* The grace period ends for good once the lease is overdue by that much,  *)
(* so successive leaders cannot prolong it.                                *)
(***************************************************************************)
Overdue == timer[leader] > TTL
InGrace == term < Grace /\ timer[leader] <= TTL + Grace
Due == leader # None /\ proposal = "none" /\ Overdue /\ ~InGrace

Propose == /\ open /\ Due
           /\ proposal' = "current"
           /\ UNCHANGED <<open, leader, term, timer, idle, steady>>

Applies == proposal = "current"

Commit == /\ leader # None /\ proposal # "none"
          /\ open' = ~Applies
          /\ proposal' = "none"
          /\ timer' = IF Applies THEN [m \in Member |-> 0] ELSE timer
          /\ UNCHANGED <<leader, term, idle, steady>>

Renew == /\ open /\ leader # None
         /\ timer' = [m \in Member |-> 0]
         /\ proposal' = IF proposal = "none" THEN "none" ELSE "stale"
         /\ idle' = 0
         /\ steady' = Member
         /\ UNCHANGED <<open, leader, term>>
-----------------------------------------------------------------------------
(***************************************************************************)
(* The timing assumption: a leader proposes as soon as the expiry is due,  *)
(* before anything else can fail, and a commit takes less than a tick.     *)
(***************************************************************************)
Settled == open /\ ~Due

(***************************************************************************)
(* The leader writes its timer to the log in a checkpoint, and after an    *)
(* election every member does. A reader counts it from its own next tick.  *)
(***************************************************************************)
Writers == IF term = 0 THEN Member ELSE {leader}

Tick == /\ Settled /\ leader # None /\ proposal = "none"
        /\ timer' = [m \in Member |->
                       Max({Later(timer[m])} \cup {timer[w] : w \in Writers})]
        /\ term' = Min(term + 1, Grace)
        /\ idle' = Later(idle)
        /\ UNCHANGED <<open, leader, proposal, steady>>

Inherited == timer

Elect(m) == /\ Settled /\ leader = None
            /\ leader' = m
            /\ timer' = Inherited
            /\ UNCHANGED <<open, term, proposal, idle, steady>>

StepDown == /\ Settled /\ leader # None
            /\ leader' = None
            /\ term' = 0
            /\ UNCHANGED <<open, timer, proposal, idle, steady>>

(***************************************************************************)
(* A member restarts from a snapshot, which has no timers, or is replaced. *)
(***************************************************************************)
Restart(m) == /\ Settled /\ leader = None
              /\ timer' = [timer EXCEPT ![m] = 0]
              /\ steady' = steady \ {m}
              /\ UNCHANGED <<open, leader, term, proposal, idle>>

Next == \/ Propose \/ Commit \/ Renew \/ Tick \/ StepDown
        \/ \E m \in Member : Elect(m) \/ Restart(m)

Spec == Init /\ [][Next]_vars
-----------------------------------------------------------------------------
(***************************************************************************)
(* A lease expires only after its TTL has passed since its last renewal.   *)
(***************************************************************************)
NeverEarly == ~open => idle > TTL

(***************************************************************************)
(* Any number of elections and restarts together add one grace period, as  *)
(* long as one member keeps its timer.                                     *)
(***************************************************************************)
BoundedLateness == steady # {} => idle <= Deadline

THEOREM Spec => [](NeverEarly /\ BoundedLateness)
-----------------------------------------------------------------------------
(***************************************************************************)
(* Seeded bugs. Each overrides one definition: Applies <- Unconditionally. *)
(***************************************************************************)
Unconditionally == TRUE
AtTheTTL == timer[leader] >= TTL
Restarted == [m \in Member |-> 0]
InEveryGrace == term < Grace
OnlyTheLeader == {leader}
=============================================================================
