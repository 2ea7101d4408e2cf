------------------------- MODULE ObservedRaftQueue --------------------------
(***************************************************************************)
(* ObservedRaft for a disk with a queue of writes, so that a crash may     *)
(* leave a buffered write that a later one has replaced. The validator     *)
(* checks a line A against QueuedA.                                        *)
(*                                                                         *)
(* This is a module of its own, because a new variable in ObservedRaft     *)
(* would break every INSTANCE of it.                                       *)
(***************************************************************************)
EXTENDS ObservedRaft

VARIABLE queued  \* queued[s]: log[s] before and after each buffered truncation

QueuedInit == Init /\ queued = [s \in Server |-> {}]

(* A crash may leave a prefix of any of the logs in Q on the disk of s.    *)
Queue(s, Q) == queued' = [queued EXCEPT ![s] = Q]

(* Writes reach the disk in order, so it keeps the durable entries l.      *)
Settle(s, l) == Queue(s, {q \in queued[s] : IsPrefix(l, q)})

(* The logs that the disk of s passes through on its way to l.             *)
Between(s, l) ==
   IF IsPrefix(log[s], l) THEN {}
   ELSE {Prefix(l, CommonLength(log[s], l))} \cup
        (IF IsPrefix(log[s], disk[s]) THEN {} ELSE {log[s]})

QueuedStore(s, i, t, c) == Store(s, i, t, c) /\ Queue(s, {})
QueuedStoreBatch(s, i, b) == StoreBatch(s, i, b) /\ Queue(s, {})
QueuedBuffer(s, i, b) == Buffer(s, i, b) /\ Queue(s, queued[s] \cup Between(s, log'[s]))
QueuedFlush(s, i) == Flush(s, i) /\ Settle(s, Prefix(log[s], Slot(i)))
QueuedSnapshot(s, i, t) == Snapshot(s, i, t) /\ Settle(s, LogUpTo(Slot(i), t))

QueuedTruncate(s, i) ==
   /\ Truncate(s, i)
   /\ IF Slot(i) >= Len(log[s]) THEN UNCHANGED queued
      ELSE Queue(s, {Prefix(q, Len(log'[s])) : q \in queued[s]})
-----------------------------------------------------------------------------
(* Server s restarts with term t, vote v and log l. An entry that a queued *)
(* write removes is not lost.                                              *)
Recover(s, t, v, l) ==
   LET kept == CommonLength(log[s], l)
       removed == \E q \in queued[s] : ~ IsPrefix(Prefix(log[s], kept + 1), q)
   IN /\ PersistentState(s, t, v, IF removed THEN Len(log[s]) ELSE kept)
      /\ SaveVote(s, v, t)
      /\ Save(s, l, l, {}, 0)
      /\ Queue(s, {})
      /\ configs' = ConfigsUpTo(s, kept)
      /\ OnRestart(s)
      /\ UNCHANGED <<committed, commitTerm>>

QueuedRestart(s, t, v, i) ==
   LET m == IF Slot(i) > Len(disk[s]) THEN log[s] ELSE disk[s]
   IN Slot(i) <= Len(m) /\ Recover(s, t, v, Prefix(m, Slot(i)))

(* A Restart line with a fifth parameter. The term of the last entry tells *)
(* which of the buffered writes have survived.                             *)
QueuedRestartWith(s, t, v, i, lastTerm) ==
   LET l == LogUpTo(Slot(i), lastTerm)
   IN /\ Len(l) = Slot(i)
      /\ {m \in {disk[s], log[s]} \cup queued[s] : IsPrefix(l, m)} # {}
      /\ Recover(s, t, v, l)
-----------------------------------------------------------------------------
QueuedEnter(s, t) == Enter(s, t) /\ UNCHANGED queued
QueuedVote(s, c, t) == Vote(s, c, t) /\ UNCHANGED queued
QueuedLead(s, t) == Lead(s, t) /\ UNCHANGED queued
QueuedCommit(s, i) == Commit(s, i) /\ UNCHANGED queued
QueuedApply(s, i, t, c) == Apply(s, i, t, c) /\ UNCHANGED queued
QueuedConfigure(s, i, V, W) == Configure(s, i, V, W) /\ UNCHANGED queued
QueuedDigest(s, i, c) == Digest(s, i, c) /\ UNCHANGED queued
QueuedExecute(s, i, c) == Execute(s, i, c) /\ UNCHANGED queued
QueuedAcknowledge(s, c) == Acknowledge(s, c) /\ UNCHANGED queued
QueuedStartRead(s, c) == StartRead(s, c) /\ UNCHANGED queued
QueuedRead(s, c, i) == Read(s, c, i) /\ UNCHANGED queued

QueuedNext == \E s \in Server :
   \/ \E t \in Term : QueuedEnter(s, t) \/ QueuedLead(s, t)
   \/ \E c \in Server \cup {None}, t \in Term : QueuedVote(s, c, t)
   \/ \E i \in Index : QueuedTruncate(s, i) \/ QueuedFlush(s, i) \/ QueuedCommit(s, i)
   \/ \E i \in Index, t \in Term, c \in Command :
         QueuedStore(s, i, t, c) \/ QueuedApply(s, i, t, c)
   \/ \E i \in Index, b \in Batch : QueuedStoreBatch(s, i, b) \/ QueuedBuffer(s, i, b)
   \/ \E i \in Index, t \in Term : QueuedSnapshot(s, i, t)
   \/ \E i \in Index, V \in SUBSET Server, W \in SUBSET Server :
         QueuedConfigure(s, i, V, W)
   \/ \E t \in Term, v \in Server \cup {None}, i \in Index :
         QueuedRestart(s, t, v, i) \/ \E u \in Term : QueuedRestartWith(s, t, v, i, u)
   \/ \E i \in Index, c \in Command :
         QueuedDigest(s, i, c) \/ QueuedExecute(s, i, c) \/ QueuedRead(s, c, i)
   \/ \E c \in Command : QueuedAcknowledge(s, c) \/ QueuedStartRead(s, c)

QueuedSpec == QueuedInit /\ [][QueuedNext]_<<vars, queued>>
=============================================================================
