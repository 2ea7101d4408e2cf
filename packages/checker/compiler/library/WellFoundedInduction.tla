---- MODULE WellFoundedInduction ----
\* Relations are sets of pairs <<smaller, larger>>.
EXTENDS NaturalsInduction
LOCAL INSTANCE FiniteSetsExt

SetLessThan(x, R, S) == {y \in S : <<y, x>> \in R}

IsTransitivelyClosedOn(R, S) ==
  \A x, y \in S : <<x, y>> \in R => \A z \in S : <<y, z>> \in R => <<x, z>> \in R

TransitiveClosureOn(R, S) ==
  FoldSet(LAMBDA over, found : found \cup (SetLessThan(over, found, S) \X {y \in S : <<over, y>> \in found}), R \cap (S \X S), S)

\* On a finite set, this means that the relation has no cycle.
IsWellFoundedOn(R, S) == \A p \in TransitiveClosureOn(R, S) : p[1] /= p[2]

OpToRel(op(_, _), S) == {p \in S \X S : op(p[1], p[2])}

PreImage(f(_), S, R) == {p \in S \X S : <<f(p[1]), f(p[2])>> \in R}

\* Lexicographic order: the first component is compared first.
LexPairOrdering(R1, R2, S1, S2) ==
  {p \in (S1 \X S2) \X (S1 \X S2) :
    <<p[1][1], p[2][1]>> \in R1 \/ (p[1][1] = p[2][1] /\ <<p[1][2], p[2][2]>> \in R2)}

\* The same for tuples of n elements.
LexProductOrdering(R, S, n) ==
  {p \in [1..n -> S] \X [1..n -> S] :
    \E i \in 1..n : <<p[1][i], p[2][i]>> \in R /\ \A j \in 1..(i - 1) : p[1][j] = p[2][j]}
====
