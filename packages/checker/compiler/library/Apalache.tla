---- MODULE Apalache ----
\* Apalache's built-in operators, defined in plain TLA+.
LOCAL INSTANCE Integers
LOCAL INSTANCE Sequences
LOCAL INSTANCE SequencesExt

\* Apalache treats this as an assignment.
x := value == x = value

Skolem(e) == e

Expand(S) == S

ConstCardinality(e) == e

\* An arbitrary value of bounded size. Only a symbolic checker can evaluate it.
Gen(size) == CHOOSE v \in {} : TRUE

Guess(S) == CHOOSE x \in S : TRUE

MkSeq(n, F(_)) == [i \in 1..n |-> F(i)]

\* A prefix of a function on 1..n, as a sequence.
FunAsSeq(f, length, capacity) == [i \in 1..length |-> f[i]]

\* The function that maps the first component of each pair to the second.
SetAsFun(S) == [x \in {p[1] : p \in S} |-> (CHOOSE p \in S : p[1] = x)[2]]

ApaFoldSet(op(_, _), base, S) == FoldSet(LAMBDA x, folded : op(folded, x), base, S)

ApaFoldSeqLeft(op(_, _), base, s) == FoldLeft(op, base, s)

\* F(... F(F(x, 1), 2) ..., n)
Repeat(F(_, _), n, x) == FoldSet(LAMBDA i, folded : F(folded, i), x, 1..n)
====
