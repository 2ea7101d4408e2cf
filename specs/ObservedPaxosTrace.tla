------------------------- MODULE ObservedPaxosTrace -------------------------
(***************************************************************************)
(* The model on which traces of ObservedPaxos are validated. A trace may   *)
(* still be growing, so its slots and ballots are not known in advance.    *)
(* ObservedPaxosTrace.cfg therefore substitutes other representations of   *)
(* the same data. The rules and the actions are unchanged.                 *)
(*                                                                         *)
(* The header of the trace supplies the remaining constants.               *)
(***************************************************************************)
EXTENDS ObservedPaxos, FiniteSets, Sequences

(***************************************************************************)
(* Any Size1 acceptors are a quorum too, so that the majorities need not   *)
(* be enumerated. The validator checks that the quorums intersect.         *)
(***************************************************************************)
CONSTANTS Size1, Size2

TraceHasQuorum1(A) ==
   Cardinality(A) >= Size1 \/ \E Q \in Quorum1 : Q \subseteq A
TraceHasQuorum2(A) ==
   Cardinality(A) >= Size2 \/ \E Q \in Quorum2 : Q \subseteq A

(***************************************************************************)
(* Integers have 32 bits and strings have no order, so a ballot is encoded *)
(* as a sequence of integers, in lexicographic order.                      *)
(***************************************************************************)
TraceBallot == Seq(Int)
TraceNoBallot == <<>>
TraceBelow(b, c) ==
   /\ b # c
   /\ \E i \in 1..Len(c) :
         /\ i > Len(b) \/ b[i] < c[i]
         /\ \A j \in 1..(i - 1) : j <= Len(b) /\ b[j] = c[j]

\* The slots are numbered from 1, and stored only up to the last one in use.
TraceNoSlots == <<>>
TraceAt(s) == IF s <= Len(slots) THEN slots[s] ELSE EmptySlot
TraceWith(s, record) ==
   IF s <= Len(slots)
      THEN [slots EXCEPT ![s] = record]
      ELSE slots \o Append([i \in 1..(s - Len(slots) - 1) |-> EmptySlot], record)
=============================================================================
