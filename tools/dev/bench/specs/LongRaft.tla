---- MODULE LongRaft ----
EXTENDS ObservedRaft
Strings == STRING
====
