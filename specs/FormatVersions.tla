--------------------------- MODULE FormatVersions ---------------------------
(***************************************************************************)
(* A cluster switches from format 1 to format 2 with one entry of its log. *)
(* Release 1 ignores that entry, and so gets wrong results for all later   *)
(* ones.  Members crash at any time, and start again with either release.  *)
(* Release 1 cannot be changed.  It refuses only a directory in which a    *)
(* segment header or the snapshot has a later format.                      *)
(* Consensus is abstracted to one log, of which each member has a prefix.  *)
(***************************************************************************)
EXTENDS Naturals, Sequences

CONSTANTS Node, MaxEntries

VARIABLES log,       \* the entries: "write" or "switch"
          release,   \* the release that each member runs, or Down
          stored,    \* the number of entries in each member's directory
          snapshot,  \* how many of them its snapshot covers
          header,    \* the format in its segment header
          known,     \* known[n][m]: the release that m has announced to n, or Down
          queued     \* queued[n][m]: how many entries n's send queue for m reaches
disk == <<stored, snapshot, header>>
vars == <<log, release, disk, known, queued>>

Down == 0
FormatAt(i) == IF \E j \in 1..i : log[j] = "switch" THEN 2 ELSE 1
Opens(n, r) == header[n] <= r /\ FormatAt(snapshot[n]) <= r

(* The rules, which the seeded bugs below replace.                         *)
Guarded(n) == ~Opens(n, 1)
MaySend(n, m) == FormatAt(stored[n]) = 1 \/ known[n][m] = 2
Announcement(old) == Down
Queue(old) == 0
HeaderAfterSnapshot(n) == IF FormatAt(stored[n]) >= header[n] THEN 1 ELSE header[n]
AllAnnounced(n) == \A m \in Node \ {n} : known[n][m] = 2
NeedsHeader(n) == \/ stored[n] = Len(log) /\ AllAnnounced(n)
                  \/ \E m \in Node : FormatAt(queued[m][n]) = 2

Init == /\ log = <<>>
        /\ release = [n \in Node |-> Down]
        /\ stored = [n \in Node |-> 0]
        /\ snapshot = [n \in Node |-> 0]
        /\ header = [n \in Node |-> 1]
        /\ known = [n \in Node |-> [m \in Node |-> Down]]
        /\ queued = [n \in Node |-> [m \in Node |-> 0]]

Start(n, r) == /\ release[n] = Down /\ Opens(n, r)
               /\ release' = [release EXCEPT ![n] = r]
               /\ UNCHANGED <<log, disk, known, queued>>

(* A crash or a graceful stop.  Either closes the member's connections.    *)
Stop(n) ==
  /\ release[n] # Down
  /\ release' = [release EXCEPT ![n] = Down]
  /\ known' = [a \in Node |-> [b \in Node |->
                IF a = n THEN Down ELSE IF b = n THEN Announcement(known[a][b]) ELSE known[a][b]]]
  /\ queued' = [a \in Node |-> [b \in Node |->
                IF a = n THEN 0 ELSE IF b = n THEN Queue(queued[a][b]) ELSE queued[a][b]]]
  /\ UNCHANGED <<log, disk>>

Announce(m, n) == /\ m # n /\ release[m] # Down /\ release[n] = 2
                  /\ known' = [known EXCEPT ![n][m] = release[m]]
                  /\ UNCHANGED <<log, release, disk, queued>>

(* The small durable write.  The code makes it together with the entry.    *)
RaiseHeader(n) == /\ release[n] = 2 /\ NeedsHeader(n) /\ Opens(n, 1)
                  /\ header' = [header EXCEPT ![n] = 2]
                  /\ UNCHANGED <<log, release, stored, snapshot, known, queued>>

(* A member may stop and be downgraded just after its announcement.        *)
Propose(n, entry) ==
  /\ release[n] # Down /\ stored[n] = Len(log) /\ Len(log) < MaxEntries
  /\ entry = "switch" => release[n] = 2 /\ AllAnnounced(n) /\ Guarded(n)
  /\ log' = Append(log, entry)
  /\ stored' = [stored EXCEPT ![n] = @ + 1]
  /\ UNCHANGED <<release, snapshot, header, known, queued>>

Send(n, m) == /\ release[n] # Down /\ stored[m] < stored[n]
              /\ release[n] = 2 => MaySend(n, m)
              /\ queued' = [queued EXCEPT ![n][m] = stored[n]]
              /\ UNCHANGED <<log, release, disk, known>>

Receive(m, n) == /\ release[m] # Down /\ stored[m] < queued[n][m]
                 /\ release[m] = 2 /\ FormatAt(queued[n][m]) = 2 => Guarded(m)
                 /\ stored' = [stored EXCEPT ![m] = queued[n][m]]
                 /\ queued' = [queued EXCEPT ![n][m] = 0]
                 /\ UNCHANGED <<log, release, snapshot, header, known>>

(* A snapshot in the new format refuses release 1 by itself.  The header   *)
(* then goes back to 1, for the releases that know the format but not the  *)
(* header.                                                                 *)
Snapshot(n) == /\ release[n] # Down /\ snapshot[n] < stored[n]
               /\ snapshot' = [snapshot EXCEPT ![n] = stored[n]]
               /\ header' = [header EXCEPT ![n] = HeaderAfterSnapshot(n)]
               /\ UNCHANGED <<log, release, stored, known, queued>>

Next == \E n \in Node : \/ \E r \in 1..2 : Start(n, r)
                        \/ Stop(n) \/ RaiseHeader(n) \/ Snapshot(n)
                        \/ \E entry \in {"write", "switch"} : Propose(n, entry)
                        \/ \E m \in Node : Announce(m, n) \/ Send(n, m) \/ Receive(m, n)

Spec == Init /\ [][Next]_vars
-----------------------------------------------------------------------------
(* No member runs a release that would misread an entry that it has.       *)
NoMisread == \A n \in Node : release[n] # Down => FormatAt(stored[n]) <= release[n]

(* A directory that has refused the old release always will.               *)
OnlyRises == [][\A n \in Node : ~Opens(n, 1) => ~Opens(n, 1)']_vars

(* Before the switch, only a member that may propose it refuses release 1. *)
AsLateAsPossible ==
  [][\A n \in Node : FormatAt(Len(log)) = 1 /\ Opens(n, 1) /\ ~Opens(n, 1)' => AllAnnounced(n)]_vars
-----------------------------------------------------------------------------
(* Seeded bugs.                                                            *)
ToAnybody(n, m) == TRUE
Never(n) == FALSE
Always(n) == TRUE
Kept(old) == old
FirstFormat(n) == 1
=============================================================================
