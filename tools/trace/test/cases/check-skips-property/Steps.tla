---- MODULE Steps ----
EXTENDS Naturals, TLC
VARIABLE n
Spec == n = 0 /\ [][n < 5 /\ n' = n + 1]_n
Falls == [][n' < n]_n
====
