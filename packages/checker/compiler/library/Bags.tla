---- MODULE Bags ----
\* A bag is a function from its elements to their numbers of copies.
EXTENDS TLC
LOCAL INSTANCE Naturals
LOCAL INSTANCE FiniteSetsExt

IsABag(B) == \A x \in DOMAIN B : B[x] \in Nat /\ B[x] > 0

EmptyBag == <<>>

SetToBag(S) == [x \in S |-> 1]

BagToSet(B) == DOMAIN B

CopiesIn(e, B) == IF e \in DOMAIN B THEN B[e] ELSE 0

BagIn(e, B) == CopiesIn(e, B) > 0

BagCardinality(B) == SumFunction(B)

A (+) B == [x \in DOMAIN A \cup DOMAIN B |-> CopiesIn(x, A) + CopiesIn(x, B)]

A (-) B ==
  LET Left(x) == A[x] - CopiesIn(x, B)
  IN [x \in {y \in DOMAIN A : Left(y) > 0} |-> Left(x)]

A \sqsubseteq B == \A x \in DOMAIN A : A[x] <= CopiesIn(x, B)

BagUnion(S) == FoldSet(LAMBDA B, all : all (+) B, EmptyBag, S)

\* The bag of F(x) for each copy of each x.
BagOfAll(F(_), B) == FoldSet(LAMBDA x, all : all (+) (F(x) :> B[x]), EmptyBag, DOMAIN B)

\* All sub-bags of B, built by adding the copies of one element at a time.
SubBag(B) ==
  FoldSet(LAMBDA x, found : found \cup {A @@ (x :> n) : A \in found, n \in 1..B[x]}, {EmptyBag}, DOMAIN B)
====
