---- MODULE Eventually ----
(* A walker eventually gets home, unless the path has a cycle. *)
EXTENDS Naturals
VARIABLE at
Init == at = 0
Walk == at < 4 /\ at' \in {at + 1, at + 2}
Next == Walk \/ (at = 3 /\ at' = 2)
Straight == Init /\ [][Walk]_at /\ WF_at(Walk)
Crooked == Init /\ [][Next]_at /\ WF_at(Next)
Home == <>(at >= 4)
====
