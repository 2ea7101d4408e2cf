------------------------ MODULE ObservedStateMachine ------------------------
(***************************************************************************)
(* What ObservedRaft and ObservedLog have in common: the sizes of quorums, *)
(* and the state machines and clients above the log.                       *)
(***************************************************************************)
EXTENDS Integers, Sequences, FiniteSets, TLC

CONSTANTS Server,      \* all servers, including learners and later members
          FirstIndex   \* the index of the first entry that a leader creates

Index == Int
Max(a, b) == IF a > b THEN a ELSE b
Min(a, b) == IF a < b THEN a ELSE b

(* Records [voters, election, commit]: the sizes of the two quorums for a  *)
(* number of voters. A trace's header or a cfg file may override this.     *)
Quorums == {}

ASSUME QuorumsIntersect == \A q \in Quorums : q.election + q.commit > q.voters

(* S has a quorum of the voters V. The purpose is "election" or "commit".  *)
HasQuorum(S, V, purpose) ==
   LET Q == {q \in Quorums : q.voters = Cardinality(V)}
   IN IF Q = {} THEN 2 * Cardinality(S \cap V) > Cardinality(V)
      ELSE \A q \in Q : Cardinality(S \cap V) >= q[purpose]
-----------------------------------------------------------------------------
VARIABLE machine

Origin == FirstIndex - 1

MachineInit == machine = [
   replica |-> [s \in Server |-> [
      commit |-> Origin,     \* its commit index
      last |-> Origin,       \* the entry that it has applied last
      reached |-> Origin,    \* the highest that it has applied or had a snapshot of
      snapshots |-> {},      \* the snapshots that it may yet load
      restarted |-> FALSE,   \* whether it has restarted since its last entry
      executions |-> {},     \* each <<index, request>> that its state must include
      reads |-> <<>>]],      \* reads[r]: the value of `visible` when read r started
   applied |-> {},           \* the entries that some server has applied
   skipped |-> {},           \* those that some server has passed over
   digests |-> <<>>,         \* digests[i]: the state after entry i
   executed |-> <<>>,        \* executed[r]: the entry that executes request r
   visible |-> Origin]       \* the last entry that a client may have seen

(* Models of the log alone override this, so that `machine` is constant.   *)
Track(m) == machine' = m

(* The positions before entry i that the state machine of s may be at. A   *)
(* snapshot may be loaded late, and a state machine may be on disk.        *)
Positions(s, i) ==
   LET r == machine.replica[s]
       recovered == IF r.restarted THEN Origin..r.reached ELSE {}
   IN {p \in {r.last} \cup r.snapshots \cup recovered : p < i}

Gap(s, i) ==
   LET P == Positions(s, i)
   IN {j \in FirstIndex..(i - 1) : P # {} /\ \A p \in P : p < j}
-----------------------------------------------------------------------------
(* A server applies entries in order, and each once.                       *)
AppliesInOrder(s, i) == Positions(s, i) # {}

(* A server skips only entries that no server applies, such as no-ops.     *)
AppliesEveryEntry(s, i) ==
   i \notin machine.skipped /\ Gap(s, i) \cap machine.applied = {}

(* The commit index does not fall while a server runs.                     *)
CommitNeverDecreases(s, i) == i >= machine.replica[s].commit

(* All replicas have the same state after the same entry.                  *)
ReplicasAgree(i, d) == i \in DOMAIN machine.digests => machine.digests[i] = d

(* Requests and reads see only entries up to the last committed one.       *)
UsesOnlyCommitted(i, last) == i <= last

(* A request takes effect in one entry, and once on each server.           *)
ExecutedOnce(s, i, r) ==
   /\ r \in DOMAIN machine.executed => machine.executed[r] = i
   /\ <<i, r>> \notin machine.replica[s].executions

(* A request succeeds only if a committed entry has executed it.           *)
AcknowledgedIsExecuted(r) == r \in DOMAIN machine.executed

(* A read sees all that a client may have seen before it started.          *)
ReadIsFresh(s, r, i) == Max(i, Origin) >= machine.replica[s].reads[r]
-----------------------------------------------------------------------------
(* The effect of each line on `machine`.                                   *)

OnCommit(s, i) ==
   /\ CommitNeverDecreases(s, Max(i, Origin))
   /\ Track([machine EXCEPT !.replica[s].commit = Max(i, Origin)])

(* `answers` says whether s is the server that answers the entry's client. *)
OnApply(s, i, answers) ==
   IF i < FirstIndex THEN UNCHANGED machine ELSE
   /\ AppliesInOrder(s, i)
   /\ AppliesEveryEntry(s, i)
   /\ Track([machine EXCEPT !.replica[s].last = i,
                            !.replica[s].reached = Max(@, i),
                            !.replica[s].snapshots = {p \in @ : p > i},
                            !.replica[s].restarted = FALSE,
                            !.applied = @ \cup {i},
                            !.skipped = @ \cup Gap(s, i),
                            !.visible = IF answers THEN Max(@, i) ELSE @])

(* Loading an older snapshot undoes executions, which may then be repeated. *)
OnSnapshot(s, i) ==
   Track([machine EXCEPT !.replica[s].snapshots = @ \cup {Max(i, Origin)},
                         !.replica[s].reached = Max(@, i),
                         !.replica[s].executions =
                            IF \E e \in @ : e[1] > i THEN {} ELSE @])

(* Reads stay open, because an answer may be on its way to the client.     *)
OnRestart(s) ==
   Track([machine EXCEPT !.replica[s].commit = Origin,
                         !.replica[s].restarted = TRUE,
                         !.replica[s].executions = {}])

OnDigest(i, d) ==
   /\ ReplicasAgree(i, d)
   /\ Track([machine EXCEPT !.digests = @ @@ (i :> d)])

OnExecute(s, i, r, last) ==
   /\ UsesOnlyCommitted(i, last)
   /\ ExecutedOnce(s, i, r)
   /\ Track([machine EXCEPT
               !.executed = @ @@ (r :> i),
               !.replica[s].executions = @ \cup {<<i, r>>}])

OnAcknowledge(r) ==
   /\ AcknowledgedIsExecuted(r)
   /\ Track([machine EXCEPT
               !.visible = Max(@, (machine.executed @@ (r :> Origin))[r])])

OnStartRead(s, r) ==
   Track([machine EXCEPT !.replica[s].reads = (r :> machine.visible) @@ @])

OnRead(s, r, i, last) ==
   LET open == machine.replica[s].reads
   IN /\ r \in DOMAIN open
      /\ UsesOnlyCommitted(i, last)
      /\ ReadIsFresh(s, r, i)
      /\ Track([machine EXCEPT
                  !.replica[s].reads = [q \in DOMAIN open \ {r} |-> open[q]],
                  !.visible = Max(@, i)])
=============================================================================
