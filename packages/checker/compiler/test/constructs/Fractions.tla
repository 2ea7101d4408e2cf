---- MODULE Fractions ----
EXTENDS Reals
VARIABLE share
Init == share = 1
Next == share' = share / 2
====
