---- MODULE Teams ----
EXTENDS Naturals, FiniteSets
VARIABLE teams
Init == teams = SUBSET (1..20)
Next == UNCHANGED teams
All == Cardinality(teams) = 1048576
====
