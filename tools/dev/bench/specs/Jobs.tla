---- MODULE Jobs ----
EXTENDS Integers
VARIABLES queued, running, done
Init == queued = {} /\ running = {} /\ done = 0
Submit(job) == job \notin queued /\ queued' = queued \cup {job} /\ UNCHANGED <<running, done>>
Start(job) == job \in queued /\ queued' = queued \ {job} /\ running' = running \cup {job} /\ UNCHANGED done
Finish(job) == job \in running /\ running' = running \ {job} /\ done' = done + 1 /\ UNCHANGED queued
Next == \E job \in Nat : Submit(job) \/ Start(job) \/ Finish(job)
TypeOK == queued \cap running = {}
====
