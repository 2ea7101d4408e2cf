---- MODULE DyadicRationals ----
\* Fractions [num |-> n, den |-> d] where d is a power of two.
LOCAL INSTANCE Integers
LOCAL INSTANCE FiniteSetsExt
LOCAL INSTANCE Sequences
LOCAL INSTANCE TLC

Zero == [num |-> 0, den |-> 1]

One == [num |-> 1, den |-> 1]

IsDyadicRational(p) == \E i \in 0..p.den : 2 ^ i = p.den

LOCAL Reduce(p) ==
  LET RECURSIVE Gcd(_, _)
      Gcd(a, b) == IF b = 0 THEN a ELSE Gcd(b, a % b)
      common == Gcd(p.num, p.den)
  IN [num |-> p.num \div common, den |-> p.den \div common]

Half(p) == Reduce([p EXCEPT !.den = 2 * @])

Add(p, q) ==
  LET den == Max({p.den, q.den})
  IN IF p = Zero THEN q ELSE Reduce([num |-> p.num * (den \div p.den) + q.num * (den \div q.den), den |-> den])

PrettyPrint(p) ==
  IF p.den = 1 /\ p.num \in {0, 1} THEN ToString(p.num) ELSE ToString(p.num) \o "/" \o ToString(p.den)
====
