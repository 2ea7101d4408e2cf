---- MODULE Randomization ----
LOCAL INSTANCE Naturals
LOCAL INSTANCE FiniteSets

RandomSubset(k, S) == CHOOSE T \in SUBSET S : Cardinality(T) = k

\* Up to k subsets of S with n elements on average: each element is included with probability n / Cardinality(S).
RandomSetOfSubsets(k, n, S) ==
  {{x \in S : RandomSubset(1, 1..Cardinality(S)) \subseteq 1..n} : i \in 1..k}

TestRandomSetOfSubsets(k, n, S) == [i \in 1..5 |-> Cardinality(RandomSetOfSubsets(k, n, S))]
====
