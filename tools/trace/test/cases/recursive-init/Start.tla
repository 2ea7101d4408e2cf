---- MODULE Start ----
EXTENDS Naturals
VARIABLE x
RECURSIVE UpTo(_, _)
UpTo(v, n) == v = n \/ (n > 0 /\ UpTo(v, n - 1))
Init == UpTo(x, 2)
Next == UNCHANGED x
====
