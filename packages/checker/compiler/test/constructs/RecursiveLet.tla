---- MODULE RecursiveLet ----
(* Mutually recursive operators in a LET, which use a parameter, a variable and a definition between them. *)
EXTENDS Naturals
VARIABLES n, odd
IsEven(k, unit) ==
  LET RECURSIVE Even(_), Odd(_)
      Even(m) == IF m = 0 THEN TRUE ELSE Odd(m - unit)
      Down(m) == m - unit
      Odd(m) == IF m = 0 THEN n < 0 ELSE Even(Down(m))
  IN Even(k)
Init == n = 0 /\ odd = {}
Next == n < 12 /\ n' = n + 1 /\ odd' = IF IsEven(n, 1) THEN odd ELSE odd \cup {n}
AllOdd == \A k \in odd : ~IsEven(k, 1) /\ k % 2 = 1
Few == \A k \in odd : IsEven(k, 1) \/ k < 5
====
