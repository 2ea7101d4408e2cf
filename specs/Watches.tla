------------------------------ MODULE Watches -------------------------------
(***************************************************************************)
(* One watch on the key-value store. It is sent exactly the revisions that *)
(* change its keys, from its start revision on, in order and once. The     *)
(* store queues nothing for a slow client: the watch falls behind, and     *)
(* later catches up from the history, unless that has been compacted.      *)
(*                                                                         *)
(* A model-based test checks that the store in packages/cluster/services   *)
(* implements exactly these transitions, and `synod validate' checks the   *)
(* invariants for the watches that a running store samples.                *)
(***************************************************************************)
EXTENDS Naturals, Sequences

CONSTANTS MaxRevision,  \* a bound on revisions, so that the model is finite
          Window        \* the most revisions that the client leaves unread

VARIABLES revision,     \* the store's current revision
          oldest,       \* the oldest revision in its history
          matching,     \* the revisions that changed a watched key
          status,       \* "none", "synced", "behind" or "compacted"
          start,        \* the watch's start revision
          next,         \* the revision at which it would resume
          sent,         \* the revisions sent to the client, in order
          unread        \* how many of them the client has not read

store == <<revision, oldest, matching>>
watch == <<status, start, next, sent, unread>>

Init == /\ revision = 1 /\ oldest = 1 /\ matching = {}
        /\ status = "none" /\ start = 0 /\ next = 0 /\ sent = <<>> /\ unread = 0

Max(a, b) == IF a > b THEN a ELSE b

(* The matching revisions from n on that are still in the history.         *)
History(n) == SelectSeq([r \in 1..revision |-> r],
                        LAMBDA r : r \in matching /\ r >= Max(n, oldest))
-----------------------------------------------------------------------------
(***************************************************************************)
(* Sends as many of the revisions as fit in the window. If all of them     *)
(* fit, the watch is synced and would resume at `after'. Otherwise it is   *)
(* behind, and resumes after the last revision that was sent.              *)
(***************************************************************************)
ResumeAfter(r) == r + 1

Overflow == "behind"

Send(revisions, from, after) ==
   LET room == Window - unread
       fits == Len(revisions) <= room
       part == IF fits THEN revisions ELSE SubSeq(revisions, 1, room)
   IN  /\ sent' = sent \o part
       /\ unread' = unread + Len(part)
       /\ status' = IF fits THEN "synced" ELSE Overflow
       /\ next' = IF fits THEN after
                  ELSE IF room = 0 THEN from ELSE ResumeAfter(part[room])

(***************************************************************************)
(* A watch subscribes by catching up from revision n, which may be in the  *)
(* future. If n has been compacted, the watch is cancelled instead, and    *)
(* its client must read the keys again.                                    *)
(***************************************************************************)
IsCompacted(n) == n < oldest

Subscribe(n) ==
   IF IsCompacted(n)
   THEN status' = "compacted" /\ next' = n /\ UNCHANGED <<sent, unread>>
   ELSE Send(History(n), n, Max(n, revision + 1))

Create(n) == /\ status = "none"
             /\ start' = n
             /\ Subscribe(n)
             /\ UNCHANGED store

Resume == /\ status = "behind" /\ unread < Window
          /\ Subscribe(next)
          /\ UNCHANGED <<store, start>>

(***************************************************************************)
(* A new revision is sent at once to a synced watch that it matches.       *)
(***************************************************************************)
IsDue(r) == status = "synced" /\ r >= next

Write(matches) ==
   /\ revision < MaxRevision
   /\ revision' = revision + 1
   /\ matching' = IF matches THEN matching \cup {revision'} ELSE matching
   /\ IF matches /\ IsDue(revision')
      THEN Send(<<revision'>>, next, revision' + 1) /\ UNCHANGED start
      ELSE UNCHANGED watch
   /\ UNCHANGED oldest

Compact(n) == /\ n \in (oldest + 1)..revision
              /\ oldest' = n
              /\ UNCHANGED <<revision, matching, watch>>

(* The client reads everything that it has been sent.                      *)
Read == /\ unread > 0
        /\ unread' = 0
        /\ UNCHANGED <<store, status, start, next, sent>>

(* The member installs a snapshot, which ends all subscriptions.           *)
Install == /\ status = "synced"
           /\ status' = "behind"
           /\ UNCHANGED <<store, start, next, sent, unread>>

Next == \/ \E matches \in BOOLEAN : Write(matches)
        \/ \E n \in 1..MaxRevision : Create(n) \/ Compact(n)
        \/ Resume \/ Read \/ Install

Spec == Init /\ [][Next]_<<store, watch>>
-----------------------------------------------------------------------------
Sent == {sent[i] : i \in 1..Len(sent)}

(***************************************************************************)
(* A watch has been sent every matching revision before the one at which   *)
(* it would resume, and a synced watch has been sent the later ones too.   *)
(***************************************************************************)
NoSkip == \A r \in matching :
             r >= start /\ (r < next \/ status = "synced") => r \in Sent

NoRepeat == \A i \in 2..Len(sent) : sent[i - 1] < sent[i]

OnlyMatching == \A r \in Sent : r \in matching /\ r >= start

THEOREM Spec => [](NoSkip /\ NoRepeat /\ OnlyMatching)
-----------------------------------------------------------------------------
(* Seeded bugs. Each overrides one definition: Overflow <- StaysSynced.    *)

(* Revisions that do not fit in the window are dropped.                    *)
StaysSynced == "synced"

(* A watch resumes at the last revision that it was sent.                  *)
ResumeAtSame(r) == r

(* A watch catches up from whatever is left of the history.                *)
NeverCompacted(n) == FALSE

(* A new revision is sent to a watch that is still behind.                 *)
DueWhileBehind(r) == status \in {"synced", "behind"} /\ r >= next

(* A start revision in the future is ignored.                              *)
DueBeforeStart(r) == status = "synced"
=============================================================================
