---- MODULE LeadsTo ----
(* Every question gets an answer, given fairness. *)
VARIABLES asked, answered
vars == <<asked, answered>>
Init == asked = FALSE /\ answered = FALSE
Ask == ~asked /\ asked' = TRUE /\ answered' = FALSE
Answer == asked /\ asked' = FALSE /\ answered' = TRUE
Next == Ask \/ Answer
Fair == Init /\ [][Next]_vars /\ WF_vars(Answer)
Unfair == Init /\ [][Next]_vars /\ WF_vars(Ask)
Answered == asked ~> answered
====
