---- MODULE Unassigned ----
\* One path through the action leaves a variable unassigned.
EXTENDS Naturals
VARIABLES n, mode
Init == n = 0 /\ mode = "up"
Next ==
  /\ n' = n + 1
  /\ IF n < 2 THEN mode' = mode ELSE n < 9
====
