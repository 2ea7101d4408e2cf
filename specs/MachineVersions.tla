--------------------------- MODULE MachineVersions ---------------------------
(***************************************************************************)
(* A replicated state machine switches from version 1 to version 2 at one  *)
(* index of its log.  One member polls all members, and proposes the       *)
(* switch once all of them have answered the same poll with version 2.     *)
(* Meanwhile members restart with either version of the code, take and     *)
(* install snapshots, and join.  Consensus is abstracted to one log.       *)
(***************************************************************************)
EXTENDS Naturals, Sequences

CONSTANTS Node, Founder, MaxEntries

VARIABLES log,       \* the chosen entries: "command" or "switch"
          members,
          code,      \* the highest version that each node's code supports
          state,     \* each node's state machine
          snapshot,  \* each node's latest snapshot
          answers,   \* the members that have answered the poll with version 2
          proposed,  \* whether a switch is on its way to the log
          capable    \* history: the nodes that have run version 2 during the poll
vars == <<log, members, code, state, snapshot, answers, proposed, capable>>

(* `under` has the version under which each entry was applied.             *)
Empty == [version |-> 1, under |-> <<>>]
Applied(s) == Len(s.under)
VersionAt(i) == IF \E j \in 1..i : log[j] = "switch" THEN 2 ELSE 1

(* The rules, which the seeded bugs below replace.                         *)
Supports(n, version) == version <= code[n]
InForce(n) == state[n].version
Saved(n) == state[n]
KeptAnswers == {}
Agreed == members \subseteq answers

Init == /\ log = <<>>
        /\ members = Founder
        /\ code = [n \in Node |-> 1]
        /\ state = [n \in Node |-> Empty]
        /\ snapshot = [n \in Node |-> Empty]
        /\ answers = {}
        /\ proposed = FALSE
        /\ capable = {}

Choose(entry) ==
  /\ Len(log) < MaxEntries
  /\ entry = "switch" => proposed
  /\ log' = Append(log, entry)
  /\ UNCHANGED <<members, code, state, snapshot, answers, proposed, capable>>

Poll == /\ ~proposed
        /\ answers' = KeptAnswers
        /\ capable' = {n \in Node : code[n] = 2}
        /\ UNCHANGED <<log, members, code, state, snapshot, proposed>>

Answer(n) == /\ ~proposed /\ n \in members /\ code[n] = 2
             /\ answers' = answers \cup {n}
             /\ UNCHANGED <<log, members, code, state, snapshot, proposed, capable>>

Propose == /\ ~proposed /\ Agreed
           /\ proposed' = TRUE /\ answers' = {} /\ capable' = {}
           /\ UNCHANGED <<log, members, code, state, snapshot>>

(* A member whose code is too old stops here, or in Restore.               *)
Apply(n) ==
  /\ n \in members
  /\ Applied(snapshot[n]) <= Applied(state[n]) /\ Applied(state[n]) < Len(log)
  /\ LET version == IF log[Applied(state[n]) + 1] = "switch" THEN 2 ELSE InForce(n)
     IN /\ Supports(n, version)
        /\ state' = [state EXCEPT ![n] = [version |-> version, under |-> Append(@.under, version)]]
  /\ UNCHANGED <<log, members, code, snapshot, answers, proposed, capable>>

Restore(n) == /\ Applied(state[n]) < Applied(snapshot[n])
              /\ Supports(n, snapshot[n].version)
              /\ state' = [state EXCEPT ![n] = snapshot[n]]
              /\ UNCHANGED <<log, members, code, snapshot, answers, proposed, capable>>

TakeSnapshot(n) == /\ Applied(snapshot[n]) < Applied(state[n])
                   /\ snapshot' = [snapshot EXCEPT ![n] = Saved(n)]
                   /\ UNCHANGED <<log, members, code, state, answers, proposed, capable>>

(* A lagging member, or a node that thereby joins, stores a snapshot.      *)
Install(n, from) == /\ from \in members
                    /\ n \in members => Applied(snapshot[n]) < Applied(snapshot[from])
                    /\ members' = members \cup {n}
                    /\ snapshot' = [snapshot EXCEPT ![n] = snapshot[from]]
                    /\ UNCHANGED <<log, code, state, answers, proposed, capable>>

(* A crash, a deployment or a rollback.                                    *)
Restart(n, version) ==
  /\ code' = [code EXCEPT ![n] = version]
  /\ state' = [state EXCEPT ![n] = Empty]
  /\ capable' = IF version = 2 /\ ~proposed THEN capable \cup {n} ELSE capable
  /\ UNCHANGED <<log, members, snapshot, answers, proposed>>

Next == \/ \E entry \in {"command", "switch"} : Choose(entry)
        \/ Poll
        \/ Propose
        \/ \E n \in Node : \/ Answer(n) \/ Apply(n) \/ Restore(n) \/ TakeSnapshot(n)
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

(* A member that was rolled back before the poll prevents the switch.      *)
AllSupport == Agreed => members \subseteq capable
-----------------------------------------------------------------------------
(* Seeded bugs.                                                            *)
OwnVersion(n) == code[n]
WithoutVersion(n) == [state[n] EXCEPT !.version = 1]
InNewestFormat(n) == [state[n] EXCEPT !.version = code[n]]
Anything(n, version) == TRUE
OldAnswers == answers
FoundersAgreed == Founder \subseteq answers
=============================================================================
