---- MODULE Steps ----
EXTENDS Naturals, TLC
VARIABLE n
Spec == n = 0 /\ [][n < 5 /\ n' = n + 1]_n
Stop == n = 2 => TLCSet("exit", TRUE)
Done == n = 5
====
