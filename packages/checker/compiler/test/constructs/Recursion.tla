---- MODULE Recursion ----
(* Two mutually recursive operators, and a recursive function. *)
EXTENDS Naturals
VARIABLE n
RECURSIVE Even(_), Odd(_)
Even(k) == IF k = 0 THEN TRUE ELSE Odd(k - 1)
Odd(k) == IF k = 0 THEN FALSE ELSE Even(k - 1)
Fibonacci[k \in Nat] == IF k < 2 THEN k ELSE Fibonacci[k - 1] + Fibonacci[k - 2]
Init == n = 0
Next == n < 12 /\ n' = n + 1
EveryThird == Even(Fibonacci[n]) <=> n % 3 = 0
Small == Fibonacci[n] < 50
====
