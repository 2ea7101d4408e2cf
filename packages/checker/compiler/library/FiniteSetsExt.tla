---- MODULE FiniteSetsExt ----
EXTENDS Integers, FiniteSets, Folds, Functions

\* Folds op(x, accumulator) over each x of S, in TLC's order.
FoldSet(op(_, _), base, S) ==
  LET RECURSIVE Rest(_, _)
      Rest(T, folded) ==
        IF T = {}
        THEN folded
        ELSE LET x == CHOOSE x \in T : TRUE IN Rest(T \ {x}, op(x, folded))
  IN Rest(S, base)

ReduceSet(op(_, _), S, base) == FoldSet(op, base, S)

SumSet(S) == FoldSet(+, 0, S)

ProductSet(S) == FoldSet(LAMBDA x, y : x * y, 1, S)

MapThenSumSet(op(_), S) == FoldSet(LAMBDA x, sum : op(x) + sum, 0, S)

FlattenSet(S) == UNION S

\* The symmetric difference.
SymDiff(A, B) == (A \cup B) \ (A \cap B)

Quantify(S, P(_)) == Cardinality({x \in S : P(x)})

kSubset(k, S) == {T \in SUBSET S : Cardinality(T) = k}

Max(S) == FoldSet(LAMBDA x, most : IF x >= most THEN x ELSE most, CHOOSE x \in S : TRUE, S)

Min(S) == FoldSet(LAMBDA x, least : IF x <= least THEN x ELSE least, CHOOSE x \in S : TRUE, S)

\* The sets that take one element of each of the sets.
Choices(Sets) == FoldSet(LAMBDA T, taken : UNION {{C \cup {x} : x \in T} : C \in taken}, {{}}, Sets)

\* The unique element that has a property.
ChooseUnique(S, P(_)) ==
  LET found == {x \in S : P(x)}
  IN CHOOSE x \in found : found = {x}
====
