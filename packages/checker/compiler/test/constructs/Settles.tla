---- MODULE Settles ----
(* A crowd that changes its mind a few times, or forever. *)
EXTENDS Naturals
VARIABLES mind, left
Init == mind = "no" /\ left = 3
Other == IF mind = "no" THEN "yes" ELSE "no"
Change == left > 0 /\ left' = left - 1 /\ mind' = Other
Agree == left = 0 /\ mind = "no" /\ mind' = "yes" /\ UNCHANGED left
Waver == left = 1 /\ mind' = Other /\ UNCHANGED left
vars == <<mind, left>>
Calm == Init /\ [][Change \/ Agree]_vars /\ WF_vars(Change) /\ WF_vars(Agree)
Wavering == Init /\ [][Change \/ Agree \/ Waver]_vars /\ WF_vars(Change \/ Waver) /\ WF_vars(Agree)
Settled == <>[](mind = "yes")
====
