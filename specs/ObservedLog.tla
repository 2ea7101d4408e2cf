---------------------------- MODULE ObservedLog -----------------------------
(***************************************************************************)
(* Any log that is replicated to majorities (Multi-Paxos, Sequence Paxos,  *)
(* Raft), as seen from the servers' disks. It knows nothing of ballots or  *)
(* terms, so it notices a bug only once a decided value is in danger. Each *)
(* action is one log line of one server, and determines the next state.    *)
(***************************************************************************)
EXTENDS Integers, Sequences, FiniteSets, TLC

CONSTANTS Server,      \* all servers, including learners and later members
          Voters,      \* the initial voters
          FirstIndex,  \* the first slot of the log
          Value        \* the values that a slot can hold

ASSUME VotersAssumption == Voters \subseteq Server

Index == Int
Batch == Seq(Value)

VARIABLES disk,     \* disk[s][i]: what s stores in slot i; there may be gaps
          decided,  \* decided[i]: what some server has decided in slot i
          members   \* members[i]: the voters from slot i on

vars == <<disk, decided, members>>

Init == /\ disk = [s \in Server |-> <<>>]
        /\ decided = <<>>
        /\ members = <<>>

VotersOf(i) ==
   LET J == {j \in DOMAIN members : j <= i}
   IN IF J = {} THEN Voters ELSE members[CHOOSE j \in J : \A k \in J : k <= j]

OnMajority(d, i, v) ==
   LET V == VotersOf(i)
   IN 2 * Cardinality({s \in V : i \in DOMAIN d[s] /\ d[s][i] = v}) > Cardinality(V)
-----------------------------------------------------------------------------
(* No two servers decide different values in a slot.                       *)
Agreement(i, v) == i \in DOMAIN decided => decided[i] = v

(* A value is decided only when a majority stores it.                      *)
DecidedOnMajority(i, v) == OnMajority(disk, i, v)

(* A majority keeps each decided value, so that every later quorum has it. *)
DecidedEntrySurvives(d) == \A i \in DOMAIN decided : OnMajority(d, i, decided[i])

(* A snapshot covers only decided slots.                                   *)
SnapshotIsDecided(n) == \A i \in FirstIndex..n : i \in DOMAIN decided

(* The servers agree on the voters of a slot before it is decided.         *)
ConfigurationAgreement(i, V) ==
   IF i \in DOMAIN members THEN members[i] = V
   ELSE VotersOf(i) = V \/ \A j \in DOMAIN decided : j < i
-----------------------------------------------------------------------------
Save(s, slots) == /\ disk' = [disk EXCEPT ![s] = slots]
                  /\ DecidedEntrySurvives(disk')
                  /\ UNCHANGED <<decided, members>>

UpTo(s, n) == [i \in {j \in DOMAIN disk[s] : j <= n} |-> disk[s][i]]

(* The server writes one slot.                                             *)
Write(server, index, value) == Save(server, (index :> value) @@ disk[server])

(* The server replaces all slots from `index` on, in one atomic write.     *)
WriteBatch(server, index, values) ==
   Save(server, [i \in index..(index + Len(values) - 1) |-> values[i - index + 1]]
                @@ UpTo(server, index - 1))

(* The server removes the slots after `index`.                             *)
Truncate(server, index) == Save(server, UpTo(server, index))

(* The server saves or installs a snapshot of the slots up to `index`.     *)
Snapshot(server, index) ==
   /\ SnapshotIsDecided(index)
   /\ Save(server, [i \in (FirstIndex..index) \cap DOMAIN decided |-> decided[i]]
                   @@ disk[server])

(* The server regards a slot as decided.                                   *)
Decide(server, index, value) ==
   /\ Agreement(index, value)
   /\ DecidedOnMajority(index, value)
   /\ decided' = (index :> value) @@ decided
   /\ UNCHANGED <<disk, members>>

(* The server learns who votes on the slots from `index` on.               *)
Configure(server, index, voters) ==
   /\ ConfigurationAgreement(index, voters)
   /\ members' = (index :> voters) @@ members
   /\ UNCHANGED <<disk, decided>>

Next == \E s \in Server, i \in Index :
   \/ \E v \in Value : Write(s, i, v) \/ Decide(s, i, v)
   \/ \E b \in Batch : WriteBatch(s, i, b)
   \/ Truncate(s, i) \/ Snapshot(s, i)
   \/ \E V \in SUBSET Server : Configure(s, i, V)

Spec == Init /\ [][Next]_vars
=============================================================================
