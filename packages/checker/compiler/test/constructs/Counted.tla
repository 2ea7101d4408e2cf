---- MODULE Counted ----
EXTENDS Naturals
VARIABLE books
Room == 1
Init == books = 0
Next == books < Room /\ books' = books + 1
====
