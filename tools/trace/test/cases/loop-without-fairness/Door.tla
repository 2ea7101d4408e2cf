---- MODULE Door ----
(* A door that opens and shuts forever. Passing through is enabled only while it is open. *)
VARIABLE at
Init == at = "shut"
Open == at = "shut" /\ at' = "open"
Shut == at = "open" /\ at' = "shut"
Go == at = "open" /\ at' = "through"
Next == Open \/ Shut \/ Go
Spec == Init /\ [][Next]_at /\ WF_at(Open) /\ WF_at(Go)
Strongly == Spec /\ SF_at(Go)
Passes == (at = "open") ~> (at = "through")
====
