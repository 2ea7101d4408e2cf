---- MODULE Later ----
EXTENDS Naturals, TLC
VARIABLE l
Spec == l = 1 /\ [][l < 3 /\ l' = l + 1]_l
Matched == [](l = 1 => [](TLCGet("queue") > 0))
====
