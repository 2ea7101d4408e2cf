---- MODULE Hidden ----
THEOREM Same == 1 = 1
HIDE Same
HIDE Same, 2 = 2
====
