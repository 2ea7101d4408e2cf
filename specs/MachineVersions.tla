--------------------------- MODULE MachineVersions ---------------------------
(***************************************************************************)
(* A replicated state machine switches from version 1 to version 2 at one  *)
(* index of its log.  One member pauses commands, polls all members, and   *)
(* proposes the switch once all of them have rehearsed the migration and   *)
(* answered the same poll.  Meanwhile members restart with either version  *)
(* of the code, take and install snapshots, and join.  The new code may    *)
(* be faulty, and a member that doubts its state does not answer.          *)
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
          phase,     \* of the switch: "idle", "polling" or "proposed"
          answers,   \* the members that have answered the poll with version 2
          blocking,  \* history: the members that have been in doubt throughout the poll
          capable    \* history: the nodes that ran version 2 in the poll, or joined with it
disk == <<snapshot, recovery, doubt>>
poll == <<phase, answers, blocking, capable>>
vars == <<log, members, code, fault, state, disk, poll>>

(* `under` has the version under which each entry was applied.             *)
Empty == [version |-> 1, under |-> <<>>, intact |-> TRUE]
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
KeptDoubt(n) == doubt

Init == /\ log = <<>>
        /\ members = Founder
        /\ code = [n \in Node |-> 1]
        /\ fault \in {"none", "restore", "format", "migrate"}
        /\ state = [n \in Node |-> Empty]
        /\ snapshot = [n \in Node |-> Empty]
        /\ recovery = [n \in Node |-> Empty]
        /\ doubt = {}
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
(* It notices nothing in a snapshot that is already damaged.               *)
Restore(n) == /\ Applied(state[n]) < Applied(snapshot[n])
              /\ Supports(n, snapshot[n].version)
              /\ state' = [state EXCEPT ![n] = [snapshot[n] EXCEPT !.intact = @ /\ ~Misreads(n)]]
              /\ doubt' = IF Changes(n) /\ snapshot[n].intact THEN doubt \cup {n} ELSE doubt
              /\ UNCHANGED <<log, members, code, fault, snapshot, recovery, poll>>

EndDoubt(n) == /\ doubt' = doubt \ {n}
               /\ blocking' = blocking \ {n}

(* The guard is an assumption: the operator has checked the data.          *)
Confirm(n) == /\ n \in doubt /\ Applied(snapshot[n]) <= Applied(state[n]) /\ state[n].intact
              /\ EndDoubt(n)
              /\ UNCHANGED <<log, members, code, fault, state, snapshot, recovery, phase, answers, capable>>

(* A graceful stop saves the state, whether or not it is intact.           *)
Stop(n) == /\ Applied(snapshot[n]) <= Applied(state[n])
           /\ snapshot' = [snapshot EXCEPT ![n] = Saved(n)]
           /\ recovery' = [recovery EXCEPT ![n] = KeptByStop(n)]
           /\ UNCHANGED <<log, members, code, fault, state, doubt, poll>>

(* Compaction ends the recovery point.  The guard is an assumption: the    *)
(* operator rolls back before a damaged state is compacted or copied.      *)
Store(n, s) == /\ s.intact
               /\ snapshot' = [snapshot EXCEPT ![n] = s]
               /\ recovery' = [recovery EXCEPT ![n] = s]
               /\ UNCHANGED doubt

Compact(n) == /\ Applied(snapshot[n]) < Applied(state[n])
              /\ Store(n, Saved(n))
              /\ UNCHANGED <<log, members, code, fault, state, poll>>

Install(n, from) == /\ {n, from} \subseteq members
                    /\ Applied(snapshot[n]) < Applied(snapshot[from])
                    /\ Store(n, snapshot[from])
                    /\ UNCHANGED <<log, members, code, fault, state, poll>>

Join(n) == /\ n \notin members /\ code[n] >= Required
           /\ members' = members \cup {n}
           /\ capable' = IF code[n] = 2 /\ phase # "idle" THEN capable \cup {n} ELSE capable
           /\ UNCHANGED <<log, code, fault, state, disk, phase, answers, blocking>>

Start(n, version) ==
  /\ code' = [code EXCEPT ![n] = version]
  /\ state' = [state EXCEPT ![n] = Empty]
  /\ capable' = IF version = 2 /\ phase = "polling" /\ n \in members THEN capable \cup {n} ELSE capable
  /\ UNCHANGED <<log, members, fault, recovery, phase, answers>>

(* A crash or a deployment.                                                *)
Restart(n, version) == /\ version >= code[n] /\ Start(n, version)
                       /\ doubt' = KeptDoubt(n)
                       /\ UNCHANGED <<snapshot, blocking>>

RollBack(n) == /\ code[n] = 2 /\ Start(n, 1) /\ EndDoubt(n)
               /\ snapshot' = [snapshot EXCEPT ![n] = IF @.intact THEN @ ELSE RolledBackTo(n)]

Next == \/ \E entry \in {"command", "switch"} : Choose(entry)
        \/ Poll \/ Cancel \/ Propose
        \/ \E n \in Node : \/ Answer(n) \/ Apply(n) \/ Restore(n) \/ Stop(n) \/ Compact(n)
                           \/ Join(n) \/ RollBack(n) \/ Confirm(n)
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

(* After any number of stops, the old code brings everything back.         *)
Recoverable == \A n \in Node : recovery[n].intact /\ (code[n] = 1 => state[n].intact)

(* A damaged state is unconfirmed, after any number of restarts.           *)
DamageIsDoubted == \A n \in Node : ~state[n].intact => n \in doubt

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
Forgotten(n) == doubt \ {n}
=============================================================================
