---- MODULE Applied ----
\* Function applications in an action: TLC inlines the body of a lazy function, and counts each way in which it is true.
EXTENDS Naturals
VARIABLES x, y, kept
Some(k) == \E q \in {1, 2, 3} : q > 0
Known == Some(0)
Once == [k \in 0..2 |-> Some(0)]
OnceToo[k \in SUBSET {1}] == Some(0)
Now[k \in 0..2] == x < 9 /\ Some(0)
Ap(f, n) == f[n]
Ok(n) == LET f[k \in 0..9] == Some(0) IN f[n]
Gives[k \in 1..9] == x' = k /\ (y = 0 \/ y < 9)
Init == x = 0 /\ y = 0 /\ kept = [k \in 0..2 |-> Some(0)] /\ [k \in 0..2 |-> Some(0)][1] /\ OnceToo[{}]
Next ==
  /\ \/ x = 0 /\ Once[x] /\ x' = 1
     \/ x = 1 /\ OnceToo[{}] /\ x' = 2
     \/ x = 2 /\ Now[x] /\ x' = 3
     \/ x = 3 /\ Ap([k \in 0..9 |-> Some(0)], x) /\ x' = 4
     \/ x = 4 /\ Ok(x) /\ x' = 5
     \/ x = 5 /\ kept[1] /\ x' = 6
     \/ x = 6 /\ Gives[x + 1]
     \/ x = 7 /\ [i, j \in 1..2 |-> (x' = i + 7 \/ x' = j + 7)][1, 2]
     \/ x = 8 /\ [r |-> Some(0)].r /\ Known /\ x' = 9
  /\ UNCHANGED <<y, kept>>
====
