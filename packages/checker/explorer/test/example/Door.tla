---- MODULE Door ----
VARIABLE at

Init == at = "shut"
Open == at = "shut" /\ at' = "open"
Shut == at = "open" /\ at' = "shut"
Go == at = "open" /\ at' = "through"
Next == Open \/ Shut \/ Go

Spec == Init /\ [][Next]_at /\ WF_at(Open) /\ WF_at(Go)

TypeOK == at \in {"shut", "open", "through"}
Passes == <>(at = "through")
====
