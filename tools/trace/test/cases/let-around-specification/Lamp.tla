---- MODULE Lamp ----
VARIABLE on
Spec == LET start == FALSE
            Toggle == on' = ~on
        IN on = start /\ [][Toggle]_on
====
