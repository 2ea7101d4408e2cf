---- MODULE Idle ----
EXTENDS _Possible
====
