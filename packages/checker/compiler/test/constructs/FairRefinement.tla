---- MODULE FairRefinement ----
(* A clock with minutes refines one with hours, including fairness, as long as its minutes advance. *)
EXTENDS Naturals
VARIABLES h, m
vars == <<h, m>>
Init == h = 0 /\ m = 0
Minute == m < 2 /\ m' = m + 1 /\ UNCHANGED h
Hour == m = 2 /\ m' = 0 /\ h' = (h + 1) % 4
Back == m = 2 /\ m' = 1 /\ UNCHANGED h
Spec == Init /\ [][Minute \/ Hour]_vars /\ WF_vars(Minute) /\ WF_vars(Hour)
Stuck == Init /\ [][Minute \/ Hour \/ Back]_vars /\ WF_vars(Minute) /\ WF_vars(Hour \/ Back)
Hours == INSTANCE Clock WITH hour <- h
IsClock == Hours!Spec
====
