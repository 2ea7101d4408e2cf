-------------------------------- MODULE Jobs --------------------------------
(* Two jobs are each enqueued once, and dequeued by one of two workers.     *)
(* A worker may read the last result. The model has values of every kind,   *)
(* and two initial states.                                                  *)
EXTENDS Naturals, Sequences, FiniteSets

CONSTANTS x, y

VARIABLES queue,        \* the pending jobs
          done,         \* <<worker, job>> for the completed jobs
          last          \* the last result, a record

count == Cardinality(done)
doneOnce == {job[2] : job \in done}

Init == /\ queue = <<>>
        /\ done = {}
        /\ \/ last = [by |-> "none"]
           \/ last = [by |-> 1]

Put(j) ==
   /\ \A i \in 1..Len(queue) : queue[i] # j
   /\ j \notin doneOnce
   /\ queue' = Append(queue, j)
   /\ UNCHANGED <<done, last>>

Take(w, j) ==
   /\ queue # <<>>
   /\ Head(queue) = j
   /\ queue' = Tail(queue)
   /\ done' = done \cup {<<w, j>>}
   /\ last' = [by |-> w, job |-> j]

Look(w) == UNCHANGED <<queue, done, last>>

Next == \/ \E j \in {x, y} : \/ Put(j)
                             \/ \E w \in 1..2 : Take(w, j)
        \/ \E w \in 1..2 : Look(w)
=============================================================================
