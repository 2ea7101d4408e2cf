---- MODULE Lopsided ----
\* An unsound SYMMETRY: the states use only one of two symmetric names, and TLC merges them anyway.
EXTENDS Naturals, TLC
CONSTANTS a, b, c
VARIABLES who, steps
Init == who = b /\ steps = 0
Next == steps < 3 /\ who' \in {b, c} /\ steps' = steps + 1
Same == Permutations({a, b})
Late == who = b => steps < 3
====
