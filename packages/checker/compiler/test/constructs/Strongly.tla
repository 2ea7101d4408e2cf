---- MODULE Strongly ----
(* Strong fairness applies to an action that is enabled infinitely often. *)
VARIABLES door, through
vars == <<door, through>>
Init == door = "shut" /\ through = FALSE
Turn == ~through /\ door' = (IF door = "shut" THEN "open" ELSE "shut") /\ UNCHANGED through
Go == door = "open" /\ ~through /\ through' = TRUE /\ UNCHANGED door
Lock == ~through /\ door' = "locked" /\ UNCHANGED through
Spec == Init /\ [][Turn \/ Go]_vars /\ WF_vars(Turn) /\ SF_vars(Go)
Locking == Init /\ [][Turn \/ Go \/ Lock]_vars /\ WF_vars(Turn \/ Lock) /\ SF_vars(Go)
Goes == <>through
====
