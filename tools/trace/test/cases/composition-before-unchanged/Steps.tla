---- MODULE Steps ----
EXTENDS Naturals
VARIABLES x, step
Init == x = 0 /\ step \in {1, 2}
Up == x' = x + 1
Twice == x' = 2 * x
Next == x < 3 /\ (Up \cdot Twice) /\ UNCHANGED step
Values == x \in {0, 2, 6}
====
