---------------------------- MODULE ObservedLog -----------------------------
(***************************************************************************)
(* Any log that is replicated to majorities (Multi-Paxos, Sequence Paxos,  *)
(* Raft), as seen from the servers' disks. It knows nothing of ballots or  *)
(* terms, so it notices a bug only once a decided value is in danger. Each *)
(* action is one log line of one server, and determines the next state.    *)
(***************************************************************************)
EXTENDS ObservedStateMachine

CONSTANTS Voters,      \* the initial voters
          Value        \* the values of slots, digests, and ids of requests and reads

ASSUME VotersAssumption == Voters \subseteq Server

Batch == Seq(Value)

VARIABLES disk,     \* disk[s][i]: what s stores in slot i; there may be gaps
          snapshot, \* snapshot[s]: the last slot that its snapshot covers
          decided,  \* decided[i]: what some server has decided in slot i
          members   \* members[i]: the voters from slot i on

logVars == <<disk, snapshot, decided, members>>
vars == <<logVars, machine>>

Init == /\ disk = [s \in Server |-> <<>>]
        /\ decided = <<>>
        /\ members = <<>>
        /\ snapshot = [s \in Server |-> Origin]
        /\ MachineInit

(* The last slot before the first undecided one.                           *)
LastCommitted ==
   Origin + Cardinality({i \in DOMAIN decided :
                           i >= FirstIndex /\ FirstIndex..i \subseteq DOMAIN decided})

VotersOf(i) ==
   LET J == {j \in DOMAIN members : j <= i}
   IN IF J = {} THEN Voters ELSE members[CHOOSE j \in J : \A k \in J : k <= j]

OnMajority(d, i, v) ==
   HasQuorum({s \in Server : i \in DOMAIN d[s] /\ d[s][i] = v}, VotersOf(i), "commit")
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

Replace(s, slots) == Save(s, slots) /\ UNCHANGED <<snapshot, machine>>

(* The slots of s up to n. No write removes those that its snapshot        *)
(* covers.                                                                 *)
UpTo(s, n) ==
   [i \in {j \in DOMAIN disk[s] : j <= n \/ j \in FirstIndex..snapshot[s]} |-> disk[s][i]]

(* The server writes one slot.                                             *)
Write(server, index, value) == Replace(server, (index :> value) @@ disk[server])

(* The server replaces all slots from `index` on, in one atomic write.     *)
WriteBatch(server, index, values) ==
   Replace(server, [i \in index..(index + Len(values) - 1) |-> values[i - index + 1]]
                   @@ UpTo(server, index - 1))

(* The server removes the slots after `index`.                             *)
Truncate(server, index) == Replace(server, UpTo(server, index))

(* The server saves or installs a snapshot of the slots up to `index`.     *)
Snapshot(server, index) ==
   /\ SnapshotIsDecided(index)
   /\ Save(server, [i \in (FirstIndex..index) \cap DOMAIN decided |-> decided[i]]
                   @@ disk[server])
   /\ snapshot' = [snapshot EXCEPT ![server] = Max(@, index)]
   /\ OnSnapshot(server, index)

(* The server regards a slot as decided.                                   *)
Decide(server, index, value) ==
   /\ Agreement(index, value)
   /\ DecidedOnMajority(index, value)
   /\ decided' = (index :> value) @@ decided
   /\ UNCHANGED <<disk, snapshot, members, machine>>

(* The server learns who votes on the slots from `index` on.               *)
Configure(server, index, voters) ==
   /\ ConfigurationAgreement(index, voters)
   /\ members' = (index :> voters) @@ members
   /\ UNCHANGED <<disk, snapshot, decided, machine>>

(* The server regards all slots up to `index` as decided.                  *)
Commit(server, index) ==
   /\ UsesOnlyCommitted(index, LastCommitted)
   /\ OnCommit(server, index)
   /\ UNCHANGED logVars

(* The server applies a slot to its state machine.                         *)
Apply(server, index, value) ==
   /\ UsesOnlyCommitted(index, LastCommitted)
   /\ Agreement(index, value)
   /\ OnApply(server, index, FALSE)
   /\ UNCHANGED logVars

(* The server restarts.                                                    *)
Restart(server) == OnRestart(server) /\ UNCHANGED logVars
-----------------------------------------------------------------------------
(* The state of the server after the entries up to `index`.                *)
Digest(server, index, digest) == OnDigest(index, digest) /\ UNCHANGED logVars

(* A request takes effect in the entry at `index`.                         *)
Execute(server, index, request) ==
   OnExecute(server, index, request, LastCommitted) /\ UNCHANGED logVars

(* The client is told that its request has succeeded.                      *)
Acknowledge(server, request) == OnAcknowledge(request) /\ UNCHANGED logVars

(* A linearizable read arrives.                                            *)
StartRead(server, read) == OnStartRead(server, read) /\ UNCHANGED logVars

(* It is answered from the state after the entry at `index`.               *)
Read(server, read, index) ==
   OnRead(server, read, index, LastCommitted) /\ UNCHANGED logVars

Next == \E s \in Server :
   \/ \E i \in Index, v \in Value :
         \/ Write(s, i, v) \/ Decide(s, i, v) \/ Apply(s, i, v)
         \/ Digest(s, i, v) \/ Execute(s, i, v) \/ Read(s, v, i)
   \/ \E i \in Index, b \in Batch : WriteBatch(s, i, b)
   \/ \E i \in Index : Truncate(s, i) \/ Snapshot(s, i) \/ Commit(s, i)
   \/ \E i \in Index, V \in SUBSET Server : Configure(s, i, V)
   \/ \E v \in Value : Acknowledge(s, v) \/ StartRead(s, v)
   \/ Restart(s)

Spec == Init /\ [][Next]_vars
=============================================================================
