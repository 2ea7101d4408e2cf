------------------------------ MODULE Mistakes ------------------------------
(***************************************************************************)
(* Common bugs in replicated logs. Each is a definition that a cfg file    *)
(* substitutes for the correct one, for example Reported <- ReportIgnored. *)
(* mistakes.json lists the properties of ReplicatedLog that each bug       *)
(* violates, and the length of each counterexample.                        *)
(***************************************************************************)
EXTENDS ReplicatedLog

(* A conjunct of the theorem about Spec, named for use in a cfg file.      *)
ExecutedLog == E!SpecOne

(* The leader ignores the votes reported in phase 1.                       *)
ReportIgnored(b, Q, s) == {}

(* Phase 1 covers only the slots that the new leader knows of: slot 1.     *)
ReportOfFirstSlot(b, Q, s) ==
   IF s > 1 THEN {}
   ELSE {m.votes[s] : m \in Promises(b, Q)} \ {NoVote}

(* The leader adopts the reported vote with the lowest ballot.             *)
AllowsLowest(b, Q, s, v) ==
   LET R == Reported(b, Q, s)
   IN  IF Forgotten(b, Q, s) THEN FALSE
       ELSE IF R # {}
               THEN \E r \in R : r.val = v /\ \A q \in R : r.bal <= q.bal
       ELSE IF Gap(b, Q, s) THEN v = Noop
       ELSE /\ v # Noop
            /\ \A t \in 1..(s-1) : Named(b, t) \/ Chosen(t) # {}

(* The leader fills a gap without first checking for a reported vote.      *)
AllowsNoopFirst(b, Q, s, v) ==
   LET R == Reported(b, Q, s)
   IN  IF Forgotten(b, Q, s) THEN FALSE
       ELSE IF Gap(b, Q, s) THEN v = Noop
       ELSE IF R # {}
               THEN \E r \in R : r.val = v /\ \A q \in R : r.bal >= q.bal
       ELSE /\ v # Noop
            /\ \A t \in 1..(s-1) : Named(b, t) \/ Chosen(t) # {}

(* The leader treats compacted slots as free.                              *)
NeverForgotten(b, Q, s) == FALSE

(* The leader proposes a second command for a slot in the same ballot.     *)
Phase2aAgain(b, s, v) ==
   /\ \E Q \in Quorum : Answered(b, Q) /\ Allows(b, Q, s, v)
   /\ Send([type |-> "2a", bal |-> b, slot |-> s, val |-> v])
   /\ UNCHANGED <<maxBal, accepted, done, base>>

(* A replica executes a chosen command, skipping a gap before it.          *)
ExecuteOverGap(a, s, v) ==
   /\ s > Len(done[a])
   /\ v \in Chosen(s)
   /\ done' = [done EXCEPT ![a] = Append(done[a], v)]
   /\ UNCHANGED <<maxBal, accepted, base, msgs>>

(* A replica compacts slots that are not executed, or not even chosen.     *)
SnapshotEarly(a, s) ==
   /\ s > base[a]
   /\ base' = [base EXCEPT ![a] = s]
   /\ accepted' = [accepted EXCEPT ![a] = Forget(accepted[a], s)]
   /\ UNCHANGED <<maxBal, done, msgs>>

(* A snapshot also discards the replica's votes for later slots.           *)
ForgetAll(f, s) == [t \in Slot |-> NoVote]
=============================================================================
