---- MODULE Idle ----
ASSUME TRUE
Spec == [][TRUE]_<<>>
====
