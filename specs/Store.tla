------------------------------- MODULE Store --------------------------------
(***************************************************************************)
(* The key-value store: its contents after each command of the log, at the *)
(* current revision and at older ones. All terms have the same meaning as  *)
(* in etcd. Commands that would have no effect are omitted.                *)
(*                                                                         *)
(* A model-based test checks that the store in packages/cluster/services   *)
(* implements exactly these transitions.                                   *)
(***************************************************************************)
EXTENDS Naturals, Sequences

CONSTANTS Key,          \* the keys, in byte order: 1, 2, ...
          Lease,        \* the leases that keys can be attached to: 1, 2, ...
          MaxRevision   \* a bound on revisions, so that the model is finite

VARIABLES open,         \* the leases that are still active
          oldest,       \* the oldest revision that can be read
          past          \* the contents at each revision, starting with
                        \* revision `oldest'

vars == <<open, oldest, past>>

revision == oldest + Len(past) - 1

now == past[Len(past)]

(***************************************************************************)
(* For each key, the store records its create revision, its mod revision,  *)
(* its version (the number of writes since its creation) and its lease.    *)
(* The value is not modelled, because the mod revision identifies it.      *)
(***************************************************************************)
Absent == [create |-> 0, mod |-> 0, version |-> 0, lease |-> 0]

Written(k, l) ==
   [create  |-> IF now[k] = Absent THEN revision + 1 ELSE now[k].create,
    mod     |-> revision + 1,
    version |-> now[k].version + 1,
    lease   |-> l]

Init == /\ open = Lease
        /\ oldest = 1
        /\ past = <<[k \in Key |-> Absent]>>
-----------------------------------------------------------------------------
(***************************************************************************)
(* All changes made by one command form a single revision.                 *)
(***************************************************************************)
Commit(keys) == /\ revision < MaxRevision
                /\ past' = Append(past, keys)
                /\ UNCHANGED oldest

Without(K) == [k \in Key |-> IF k \in K THEN Absent ELSE now[k]]

(***************************************************************************)
(* Lease 0 means that the key has no lease.                                *)
(***************************************************************************)
Put(k, l) ==
   /\ l \in {0} \cup open
   /\ Commit([now EXCEPT ![k] = Written(k, l)])
   /\ UNCHANGED open

Delete(first, last) ==
   /\ Without(first..last) # now
   /\ Commit(Without(first..last))
   /\ UNCHANGED open

(***************************************************************************)
(* A transaction compares a key and takes one of two branches. If the mod  *)
(* revision of key 1 is n, it writes all keys, and otherwise it deletes    *)
(* them all. The mod revision of an absent key is 0.                       *)
(***************************************************************************)
Txn(n) ==
   /\ IF now[1].mod = n THEN Commit([j \in Key |-> Written(j, 0)])
      ELSE Without(Key) # now /\ Commit(Without(Key))
   /\ UNCHANGED open

(***************************************************************************)
(* Revoking or expiring a lease deletes its keys in a single revision.     *)
(***************************************************************************)
End(l) ==
   /\ l \in open
   /\ revision < MaxRevision
   /\ open' = open \ {l}
   /\ LET K == {k \in Key : now[k].lease = l}
      IN  IF K = {} THEN UNCHANGED <<oldest, past>> ELSE Commit(Without(K))

(***************************************************************************)
(* Compaction discards the revisions before n; n itself remains readable.  *)
(***************************************************************************)
Compact(n) ==
   /\ n \in (oldest + 1)..revision
   /\ oldest' = n
   /\ past' = SubSeq(past, n - oldest + 1, Len(past))
   /\ UNCHANGED open

Next == \/ \E k \in Key, l \in {0} \cup Lease : Put(k, l)
        \/ \E first, last \in Key : Delete(first, last)
        \/ \E n \in 0..MaxRevision : Txn(n)
        \/ \E l \in Lease : End(l)
        \/ \E n \in 1..MaxRevision : Compact(n)

Spec == Init /\ [][Next]_vars
-----------------------------------------------------------------------------
At(n) == past[n - oldest + 1]

(***************************************************************************)
(* The contents at a revision refer to no later revision, and no current   *)
(* key is attached to a lease that has ended.                              *)
(***************************************************************************)
Inv == /\ \A n \in oldest..revision, k \in Key :
             LET key == At(n)[k]
             IN  /\ key.create <= key.mod /\ key.mod <= n
                 /\ key.version <= key.mod + 1 - key.create
       /\ \A k \in Key : now[k].lease \in {0} \cup open

(***************************************************************************)
(* The contents at a revision never change while it remains readable.      *)
(***************************************************************************)
PastStays == [][\A n \in oldest'..revision : At(n)' = At(n)]_vars

(***************************************************************************)
(* The refinement mapping to Log, which abstracts from the contents of     *)
(* commands. Each revision appends one, and compaction removes none.       *)
(***************************************************************************)
L == INSTANCE Log WITH Command <- {"change"},
                       MaxLen <- MaxRevision - 1,
                       log <- [n \in 1..(revision - 1) |-> "change"]

THEOREM Spec => []Inv /\ PastStays /\ L!SpecOne
=============================================================================
