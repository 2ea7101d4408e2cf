---- MODULE Folding ----
(* A recursive operator inside a higher-order operator, which is itself passed to another. *)
EXTENDS Naturals, Sequences
VARIABLE row
Fold(op(_, _), base, s) ==
  LET RECURSIVE Upto(_)
      Upto(n) == IF n = 0 THEN base ELSE op(Upto(n - 1), s[n])
  IN Upto(Len(s))
Mapped(f(_), s) == Fold(LAMBDA so, x : Append(so, f(x)), <<>>, s)
Plus(a, b) == a + b
Sum(s) == Fold(Plus, 0, s)
Init == row = <<>>
Next == Len(row) < 3 /\ \E n \in 1..3 : row' = Append(row, n)
Doubled == Sum(Mapped(LAMBDA x : 2 * x, row)) = 2 * Sum(row)
Light == Sum(row) < 8
====
