---- MODULE Convert ----
VARIABLES pc, result
vars == <<pc, result>>
Convert == pc = "start" /\ result' = "one" /\ pc' = "done"
Spec == pc = "start" /\ result = 1 /\ [][Convert]_vars /\ WF_vars(Convert)
Ends == <>(pc = "done")
Rests == ~[]<><<Convert>>_vars
====
