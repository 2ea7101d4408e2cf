---- MODULE BagsExt ----
LOCAL INSTANCE Bags
LOCAL INSTANCE Integers
LOCAL INSTANCE FiniteSetsExt

BagAdd(B, x) == B (+) SetToBag({x})

\* B without any copy of x.
BagRemoveAll(B, x) == [y \in DOMAIN B \ {x} |-> B[y]]

BagRemove(B, x) ==
  IF x \notin DOMAIN B THEN B ELSE IF B[x] = 1 THEN BagRemoveAll(B, x) ELSE [B EXCEPT ![x] = @ - 1]

\* Each element is folded alone first, as often as it is in B, and then what came out of these.
MapThenFoldBag(op(_, _), base, f(_), choose(_), B) ==
  LET Copies(x) == FoldSet(LAMBDA i, folded : op(folded, f(x)), base, 1..B[x])
  IN MapThenFoldSet(op, base, Copies, LAMBDA S : CHOOSE x \in S : TRUE, DOMAIN B)

\* For each copy of each element x in TLC's order, what has been folded becomes op(what has been folded, x).
FoldBag(op(_, _), base, B) ==
  FoldSet(LAMBDA x, all : FoldSet(LAMBDA i, folded : op(folded, x), all, 1..B[x]), base, DOMAIN B)

SumBag(B) == FoldBag(+, 0, B)

ProductBag(B) == FoldBag(LAMBDA x, y : x * y, 1, B)
====
