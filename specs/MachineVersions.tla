--------------------------- MODULE MachineVersions ---------------------------
(***************************************************************************)
(* A replicated state machine switches from version 1 to version 2 at one  *)
(* index of its log.  One member pauses commands, polls all members, and   *)
(* proposes the switch once all of them have rehearsed the migration and   *)
(* answered the same poll.  Meanwhile members restart with either version  *)
(* of the code, take and install snapshots, and join.  The new code may    *)
(* be faulty, and a member that doubts its state does not answer.          *)
(* The doubt is stored in snapshots and backups, and so reaches copies.    *)
(* Consensus is abstracted to one log.                                     *)
(***************************************************************************)
EXTENDS Naturals, Sequences

CONSTANTS Node, Founder, MaxEntries

VARIABLES log,       \* the chosen entries: "command" or "switch"
          members,
          code,      \* the highest version that each node's code supports
          fault,     \* the wrong method in the code of version 2, or a harmless "format"
          state,     \* each node's state machine
          snapshot,  \* each node's latest snapshot
          recovery,  \* each node's recovery point: a snapshot whose log it keeps
          doubt,     \* the nodes whose state is unconfirmed
          backups,   \* the nightly `file`, and whether a confirmed one is `kept` beside it
          spent,     \* history: the nodes that last compacted or installed a damaged state
          phase,     \* of the switch: "idle", "polling" or "proposed"
          answers,   \* the members that have answered the poll with version 2
          blocking,  \* history: the members that have been in doubt throughout the poll
          capable    \* history: the nodes that ran version 2 in the poll, or joined with it
disk == <<snapshot, recovery, doubt, backups, spent>>
poll == <<phase, answers, blocking, capable>>
vars == <<log, members, code, fault, state, disk, poll>>

(* `under` has the version under which each entry was applied.             *)
(* A snapshot's `mark` is "doubt" if its writer was unconfirmed.  It is    *)
(* "settled" if the holder's journal says that the doubt has ended since.  *)
Empty == [version |-> 1, under |-> <<>>, intact |-> TRUE, mark |-> "none"]
Applied(s) == Len(s.under)
VersionAt(i) == IF \E j \in 1..i : log[j] = "switch" THEN 2 ELSE 1

(* The faults depend on the data: none shows on an empty state.            *)
HasData(i) == \E j \in 1..i : log[j] = "command"
Migrates(i) == ~(fault = "migrate" /\ HasData(i))
Changes(n) == fault \in {"restore", "format"} /\ code[n] = 2 /\ HasData(Applied(snapshot[n]))
Misreads(n) == fault = "restore" /\ Changes(n)

(* The rules, which the seeded bugs below replace.                         *)
Supports(n, version) == version <= code[n]
InForce(n) == state[n].version
Saved(n) == state[n]
KeptAnswers == {}
Agreed == members \subseteq answers
Rehearsed(n) == Applied(state[n]) = Len(log) /\ Migrates(Applied(state[n]))
Paused == phase # "idle" /\ VersionAt(Len(log)) = 1
Required == IF phase = "idle" THEN 1 ELSE 2
KeptByStop(n) == recovery[n]
RolledBackTo(n) == recovery[n]
Confirmed(n) == n \notin doubt
Marked(n, s) == [s EXCEPT !.mark = IF n \in doubt THEN "doubt" ELSE "none"]
Sent(s) == [s EXCEPT !.mark = IF @ = "none" THEN @ ELSE "doubt"]
Settled(s) == [s EXCEPT !.mark = IF @ = "none" THEN @ ELSE "settled"]
BackupIsConfirmed(n) == n \notin doubt
KeptBackup == backups.kept \/ backups.file.confirmed
RestoreIsConfirmed(file, changes) == file.confirmed /\ ~changes

Init == /\ log = <<>>
        /\ members = Founder
        /\ code = [n \in Node |-> 1]
        /\ fault \in {"none", "restore", "format", "migrate"}
        /\ state = [n \in Node |-> Empty]
        /\ snapshot = [n \in Node |-> Empty]
        /\ recovery = [n \in Node |-> Empty]
        /\ doubt = {}
        /\ backups = [file |-> [intact |-> TRUE, confirmed |-> TRUE], kept |-> FALSE]
        /\ spent = {}
        /\ phase = "idle"
        /\ answers = {}
        /\ blocking = {}
        /\ capable = {}

Choose(entry) ==
  /\ Len(log) < MaxEntries
  /\ IF entry = "switch" THEN phase = "proposed" ELSE ~Paused
  /\ log' = Append(log, entry)
  /\ UNCHANGED <<members, code, fault, state, disk, poll>>

Poll == /\ phase # "proposed" /\ phase' = "polling"
        /\ answers' = KeptAnswers
        /\ blocking' = doubt
        /\ capable' = {n \in members : code[n] = 2}
        /\ UNCHANGED <<log, members, code, fault, state, disk>>

Answer(n) == /\ phase = "polling" /\ n \in members /\ code[n] = 2
             /\ Confirmed(n) /\ Rehearsed(n)
             /\ answers' = answers \cup {n}
             /\ UNCHANGED <<log, members, code, fault, state, disk, phase, blocking, capable>>

Cancel == /\ phase = "polling" /\ phase' = "idle"
          /\ answers' = {} /\ blocking' = {} /\ capable' = {}
          /\ UNCHANGED <<log, members, code, fault, state, disk>>

Propose == /\ phase = "polling" /\ Agreed
           /\ phase' = "proposed" /\ answers' = {}
           /\ UNCHANGED <<log, members, code, fault, state, disk, blocking, capable>>

(* A member whose code is too old stops here, or in Restore.               *)
Apply(n) ==
  /\ n \in members
  /\ Applied(snapshot[n]) <= Applied(state[n]) /\ Applied(state[n]) < Len(log)
  /\ LET version == IF log[Applied(state[n]) + 1] = "switch" THEN 2 ELSE InForce(n)
     IN /\ Supports(n, version)
        /\ state' = [state EXCEPT ![n].version = version, ![n].under = Append(@, version)]
  /\ UNCHANGED <<log, members, code, fault, disk, poll>>

(* A member cannot tell a misread from a new format, so it serves both.    *)
(* Only the mark gives away a snapshot that is already damaged.            *)
Restore(n) == /\ Applied(state[n]) < Applied(snapshot[n])
              /\ Supports(n, snapshot[n].version)
              /\ state' = [state EXCEPT ![n] = [snapshot[n] EXCEPT !.intact = @ /\ ~Misreads(n), !.mark = "none"]]
              /\ doubt' = IF snapshot[n].mark = "doubt" \/ (Changes(n) /\ snapshot[n].intact)
                          THEN doubt \cup {n} ELSE doubt
              /\ UNCHANGED <<log, members, code, fault, snapshot, recovery, backups, spent, poll>>

EndDoubt(n) == /\ doubt' = doubt \ {n}
               /\ blocking' = blocking \ {n}

(* The guard is an assumption: the operator has checked the data.          *)
Confirm(n) == /\ n \in doubt /\ Applied(snapshot[n]) <= Applied(state[n]) /\ state[n].intact
              /\ EndDoubt(n)
              /\ snapshot' = [snapshot EXCEPT ![n] = Settled(@)]
              /\ UNCHANGED <<log, members, code, fault, state, recovery, backups, spent, phase, answers, capable>>

(* A graceful stop saves the state, whether or not it is intact.           *)
Stop(n) == /\ Applied(snapshot[n]) <= Applied(state[n])
           /\ snapshot' = [snapshot EXCEPT ![n] = Marked(n, Saved(n))]
           /\ recovery' = [recovery EXCEPT ![n] = KeptByStop(n)]
           /\ UNCHANGED <<log, members, code, fault, state, doubt, backups, spent, poll>>

(* Compaction ends the recovery point, even if the state is damaged.       *)
Store(n, s) == /\ spent' = IF s.intact THEN spent \ {n} ELSE spent \cup {n}
               /\ snapshot' = [snapshot EXCEPT ![n] = s]
               /\ recovery' = [recovery EXCEPT ![n] = IF s.intact THEN [s EXCEPT !.mark = "none"] ELSE s]
               /\ UNCHANGED <<doubt, backups>>

Compact(n) == /\ Applied(snapshot[n]) < Applied(state[n])
              /\ Store(n, Marked(n, Saved(n)))
              /\ UNCHANGED <<log, members, code, fault, state, poll>>

Install(n, from) == /\ {n, from} \subseteq members
                    /\ Applied(snapshot[n]) < Applied(snapshot[from])
                    /\ Applied(state[n]) < Applied(snapshot[from])
                    /\ Store(n, Sent(snapshot[from]))
                    /\ UNCHANGED <<log, members, code, fault, state, poll>>

(* A backup changes nothing else, so only those of a damaged state are     *)
(* explored.                                                               *)
BackUp(n) == /\ ~state[n].intact
             /\ backups' = [file |-> [intact |-> FALSE, confirmed |-> BackupIsConfirmed(n)],
                            kept |-> IF BackupIsConfirmed(n) THEN backups.kept ELSE KeptBackup]
             /\ UNCHANGED <<log, members, code, fault, state, snapshot, recovery, doubt, spent, poll>>

Join(n) == /\ n \notin members /\ code[n] >= Required
           /\ members' = members \cup {n}
           /\ capable' = IF code[n] = 2 /\ phase # "idle" THEN capable \cup {n} ELSE capable
           /\ UNCHANGED <<log, code, fault, state, disk, phase, answers, blocking>>

Start(n, version) ==
  /\ code' = [code EXCEPT ![n] = version]
  /\ state' = [state EXCEPT ![n] = Empty]
  /\ capable' = IF version = 2 /\ phase = "polling" /\ n \in members THEN capable \cup {n} ELSE capable
  /\ UNCHANGED <<log, members, fault, recovery, backups, spent, phase, answers>>

(* A crash or a deployment.                                                *)
Restart(n, version) == /\ version >= code[n] /\ Start(n, version)
                       /\ UNCHANGED <<snapshot, doubt, blocking>>

RollBack(n) == /\ code[n] = 2 /\ Start(n, 1)
               /\ IF n \in spent THEN UNCHANGED <<doubt, blocking>> ELSE EndDoubt(n)
               /\ snapshot' = [snapshot EXCEPT ![n] = IF @.intact THEN Settled(@) ELSE RolledBackTo(n)]

Next == \/ \E entry \in {"command", "switch"} : Choose(entry)
        \/ Poll \/ Cancel \/ Propose
        \/ \E n \in Node : \/ Answer(n) \/ Apply(n) \/ Restore(n) \/ Stop(n) \/ Compact(n)
                           \/ Join(n) \/ RollBack(n) \/ Confirm(n) \/ BackUp(n)
                           \/ \E from \in Node : Install(n, from)
                           \/ \E version \in 1..2 : Restart(n, version)

Spec == Init /\ [][Next]_vars
-----------------------------------------------------------------------------
(* Every member applies each entry under the same version.                 *)
SameVersion == \A n \in Node : \A i \in 1..Applied(state[n]) : state[n].under[i] = VersionAt(i)

(* No code holds a state of a version that it does not know.               *)
CodeSuffices == \A n \in Node : state[n].version <= code[n]

(* Until the switch, the old code can read every snapshot.                 *)
CanRollBack == VersionAt(Len(log)) = 1 => \A n \in Node : snapshot[n].version = 1

(* A member that was rolled back before the poll prevents the switch, and  *)
(* old code does not join once the switch is on its way.                   *)
AllSupport == Agreed \/ phase = "proposed" => members \subseteq capable

(* The switch is chosen only for a state that can be migrated.             *)
MigrationSucceeds == \A i \in 1..Len(log) : VersionAt(i) > VersionAt(i - 1) => Migrates(i)

Serves(n) == Applied(snapshot[n]) <= Applied(state[n])

(* After any number of stops, the old code brings everything back.         *)
Recoverable == \A n \in Node \ spent : recovery[n].intact /\ (code[n] = 1 /\ Serves(n) => state[n].intact)

(* A damaged state is unconfirmed, after any number of restarts and copies.*)
DamageIsDoubted == \A n \in Node : ~state[n].intact => n \in doubt

(* So is a damaged cluster that either version restores from the backup.   *)
RestoredIsDoubted ==
  \A version \in 1..2 :
    LET misreads == version = 2 /\ fault = "restore"
    IN RestoreIsConfirmed(backups.file, misreads /\ backups.file.intact) => backups.file.intact /\ ~misreads

(* No number of backups destroys the last good one.                        *)
GoodBackupStays == backups.file.intact \/ backups.kept

(* A restart does not bring back a doubt that has ended.                   *)
ConfirmationLasts == \A n \in Node \ doubt : Serves(n) => snapshot[n].mark # "doubt"

(* A doubt from before the poll prevents the switch.                       *)
NoSwitchInDoubt == phase = "proposed" => blocking = {}
-----------------------------------------------------------------------------
(* Seeded bugs.                                                            *)
OwnVersion(n) == code[n]
WithoutVersion(n) == [state[n] EXCEPT !.version = 1]
InNewestFormat(n) == [state[n] EXCEPT !.version = code[n]]
Anything(n, version) == TRUE
OldAnswers == answers
FoundersAgreed == Founder \subseteq answers
OnEmptyState(n) == Migrates(0)
Never == FALSE
FirstVersion == 1
ChosenVersion == VersionAt(Len(log))
CurrentState(n) == state[n]
LatestSnapshot(n) == snapshot[n]
Always(n) == TRUE
Unmarked(s) == [s EXCEPT !.mark = "none"]
AsItIs(s) == s
PreviousFile == backups.file.confirmed
TrustsCode(file, changes) == file.confirmed
TrustsFile(file, changes) == ~changes
=============================================================================
