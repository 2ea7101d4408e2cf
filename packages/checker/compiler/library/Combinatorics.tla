---- MODULE Combinatorics ----
EXTENDS Naturals
LOCAL INSTANCE FiniteSetsExt

factorial[n \in Nat] == ProductSet(1..n)

\* How many sets of k out of n there are.
choose(n, k) == Cardinality(kSubset(k, 1..n))
====
