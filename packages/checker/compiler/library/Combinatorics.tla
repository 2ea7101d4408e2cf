---- MODULE Combinatorics ----
EXTENDS Naturals
LOCAL INSTANCE FiniteSetsExt

factorial[n \in Nat] == ProductSet(1..n)

\* The binomial coefficient.
choose(n, k) == Cardinality(kSubset(k, 1..n))
====
