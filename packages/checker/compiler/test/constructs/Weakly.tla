---- MODULE Weakly ----
(* Weak fairness applies to an action that stays enabled: the bell does, the door does not. *)
VARIABLES door, rung, through
vars == <<door, rung, through>>
Init == door = "shut" /\ rung = FALSE /\ through = FALSE
Turn == ~through /\ door' = (IF door = "shut" THEN "open" ELSE "shut") /\ UNCHANGED <<rung, through>>
Ring == rung' = TRUE /\ UNCHANGED <<door, through>>
Go == door = "open" /\ through' = TRUE /\ UNCHANGED <<door, rung>>
Spec == Init /\ [][Turn \/ Ring \/ Go]_vars /\ WF_vars(Turn) /\ WF_vars(Ring) /\ WF_vars(Go)
Rings == <>rung
Goes == <>through
====
