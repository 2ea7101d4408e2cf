---- MODULE Gauge ----
EXTENDS Naturals
CONSTANT Most
VARIABLE level
levels == <<level>>
all == <<levels, <<>>>>
Rise == level < Most /\ level' = level + 1
Stay == UNCHANGED all
Low == level <= Most
Fair == WF_levels(Rise) /\ SF_<<level>>(Rise)
Full == <>(level = Most) /\ (level = 0 ~> level = Most)
Spec == level = 0 /\ [][Rise]_levels /\ Fair
====
