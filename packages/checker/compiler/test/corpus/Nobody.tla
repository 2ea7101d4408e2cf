---- MODULE Nobody ----
\* No initial state: TLC reports depth 1.
VARIABLE place
Init == place \in {}
Next == place' = place
====
