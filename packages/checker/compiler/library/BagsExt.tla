---- MODULE BagsExt ----
LOCAL INSTANCE Bags
LOCAL INSTANCE Integers
LOCAL INSTANCE FiniteSetsExt

BagAdd(B, x) == B (+) SetToBag({x})

\* B without any copy of x.
BagRemoveAll(B, x) == [y \in DOMAIN B \ {x} |-> B[y]]

BagRemove(B, x) ==
  IF x \notin DOMAIN B THEN B ELSE IF B[x] = 1 THEN BagRemoveAll(B, x) ELSE [B EXCEPT ![x] = @ - 1]

\* The copies of each element are folded first, and then the results.
MapThenFoldBag(op(_, _), base, f(_), choose(_), B) ==
  LET Copies(x) == FoldSet(LAMBDA i, folded : op(folded, f(x)), base, 1..B[x])
  IN MapThenFoldSet(op, base, Copies, LAMBDA S : CHOOSE x \in S : TRUE, DOMAIN B)

\* Folds op(accumulator, x) over each copy of each element x, in TLC's order.
FoldBag(op(_, _), base, B) ==
  FoldSet(LAMBDA x, all : FoldSet(LAMBDA i, folded : op(folded, x), all, 1..B[x]), base, DOMAIN B)

SumBag(B) == FoldBag(+, 0, B)

ProductBag(B) == FoldBag(LAMBDA x, y : x * y, 1, B)
====
