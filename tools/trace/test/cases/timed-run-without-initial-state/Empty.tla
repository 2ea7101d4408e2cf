---- MODULE Empty ----
VARIABLE x
Init == x \in {}
Next == x' = x
Inv == FALSE
====
