---- MODULE Bound ----
EXTENDS Naturals, TLC
CONSTANT Max
Seen == TLCGet("distinct")
====
