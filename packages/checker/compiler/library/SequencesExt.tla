---- MODULE SequencesExt ----
\* Operators that use only Len, SubSeq and \o also work on strings. CHOOSE over numbers takes the smallest.
EXTENDS Sequences, Naturals, FiniteSets, FiniteSetsExt, Folds, Functions, Bags, TLC

ToSet(s) == Range(s)

ToBag(s) == [x \in Range(s) |-> Quantify(DOMAIN s, LAMBDA i : s[i] = x)]

\* The elements of a set, in TLC's order.
SetToSeq(S) == FoldSet(LAMBDA x, s : Append(s, x), <<>>, S)

\* All permutations of S. Each element is inserted at every position of the permutations of the previous ones.
SetToSeqs(S) ==
  FoldSet(
    LAMBDA x, orders : UNION {{SubSeq(s, 1, i) \o <<x>> \o SubSeq(s, i + 1, Len(s)) : i \in 0..Len(s)} : s \in orders},
    {<<>>},
    S)

SetToSortSeq(S, op(_, _)) == SortSeq(SetToSeq(S), op)

SetToAllKPermutations(S) == UNION {SetToSeqs(T) : T \in SUBSET S}

TupleOf(S, n) == [1..n -> S]

SeqOf(S, n) == UNION {TupleOf(S, k) : k \in 0..n}

BoundedSeq(S, n) == SeqOf(S, n)

----

Contains(s, e) == \E i \in 1..Len(s) : s[i] = e

\* op need not be an order, so every pair is compared.
IsSorted(s, op(_, _)) == \A j \in 2..Len(s) : \A i \in 1..(j - 1) : op(s[i], s[j])

Reverse(s) == [i \in 1..Len(s) |-> s[Len(s) + 1 - i]]

Remove(s, e) == SelectSeq(s, LAMBDA x : x /= e)

ReplaceAll(s, old, new) == [i \in 1..Len(s) |-> IF s[i] = old THEN new ELSE s[i]]

----

\* The first index whose element passes the test, or 0.
SelectInSeq(s, Test(_)) == (CHOOSE i \in 1..(Len(s) + 1) : i > Len(s) \/ Test(s[i])) % (Len(s) + 1)

\* The last such index, or 0.
SelectLastInSeq(s, Test(_)) == Len(s) - (CHOOSE n \in 0..Len(s) : n = Len(s) \/ Test(s[Len(s) - n]))

\* The same between `from` and `to`. As in TLC, the result is an index of s.
SelectInSubSeq(s, from, to, Test(_)) ==
  LET i == SelectInSeq(SubSeq(s, from, to), Test)
  IN IF i = 0 THEN 0 ELSE from - 1 + i

SelectLastInSubSeq(s, from, to, Test(_)) ==
  LET i == SelectLastInSeq(SubSeq(s, from, to), Test)
  IN IF i = 0 THEN 0 ELSE from - 1 + i

----

InsertAt(s, i, e) == SubSeq(s, 1, i - 1) \o <<e>> \o SubSeq(s, i, Len(s))

ReplaceAt(s, i, e) == [s EXCEPT ![i] = e]

RemoveAt(s, i) == SubSeq(s, 1, i - 1) \o SubSeq(s, i + 1, Len(s))

RemoveFirstMatch(s, Test(_)) ==
  LET i == SelectInSeq(s, Test)
  IN IF i = 0 THEN s ELSE RemoveAt(s, i)

RemoveFirst(s, e) == RemoveFirstMatch(s, LAMBDA x : x = e)

Cons(e, s) == <<e>> \o s

\* Append with its arguments in the order that a fold passes them.
Snoc(e, s) == Append(s, e)

Front(s) == SubSeq(s, 1, Len(s) - 1)

Last(s) == s[Len(s)]

----

IsPrefix(s, t) == Len(s) <= Len(t) /\ SubSeq(t, 1, Len(s)) = s

IsStrictPrefix(s, t) == Len(s) < Len(t) /\ IsPrefix(s, t)

IsSuffix(s, t) == Len(s) <= Len(t) /\ SubSeq(t, Len(t) - Len(s) + 1, Len(t)) = s

IsStrictSuffix(s, t) == Len(s) < Len(t) /\ IsSuffix(s, t)

Prefixes(s) == {SubSeq(s, 1, n) : n \in 0..Len(s)}

Suffixes(s) == {SubSeq(s, n, Len(s)) : n \in 1..(Len(s) + 1)}

LongestCommonPrefix(S) ==
  LET Differ(s, t, i) == i > Len(s) \/ i > Len(t) \/ SubSeq(s, i, i) /= SubSeq(t, i, i)
      Common(s, t) == SubSeq(s, 1, CHOOSE n \in 0..Len(s) : Differ(s, t, n + 1))
  IN FoldSet(Common, CHOOSE s \in S : TRUE, S)

CommonPrefixes(S) == IF S = {} THEN {} ELSE Prefixes(LongestCommonPrefix(S))

----

\* a modulo b, from 1 to b.
SeqMod(a, b) == IF a % b = 0 THEN b ELSE a % b

FoldSeq(op(_, _), base, s) == FoldFunction(op, base, s)

\* From the first element to the last: op(... op(op(base, s[1]), s[2]) ..., s[n])
FoldLeft(op(_, _), base, s) == FoldSet(LAMBDA i, folded : op(folded, s[i]), base, 1..Len(s))

\* From the last element to the first: op(s[1], op(s[2], ... op(s[n], base)))
FoldRight(op(_, _), s, base) == FoldSet(LAMBDA i, folded : op(s[Len(s) + 1 - i], folded), base, 1..Len(s))

FoldLeftDomain(op(_, _), base, s) == FoldSet(LAMBDA i, folded : op(folded, i), base, 1..Len(s))

FoldRightDomain(op(_, _), s, base) == FoldSet(LAMBDA i, folded : op(Len(s) + 1 - i, folded), base, 1..Len(s))

----

FlattenSeq(seqs) == IF Len(seqs) = 0 THEN seqs ELSE FoldLeft(\o, Head(seqs), Tail(seqs))

\* The pairs of elements at the same index, up to the length of the shorter sequence.
Zip(s, t) == [i \in 1..(IF Len(s) < Len(t) THEN Len(s) ELSE Len(t)) |-> <<s[i], t[i]>>]

\* Interleaves two sequences of equal length, wrapping each element in a sequence.
Interleave(s, t) ==
  CASE Len(s) = Len(t) ->
    IF Len(s) = 0
    THEN <<<<>>, <<>>>>
    ELSE [i \in 1..(2 * Len(s)) |-> <<IF i % 2 = 1 THEN s[(i + 1) \div 2] ELSE t[i \div 2]>>]

\* The contiguous subsequences of s.
SubSeqs(s) == {SubSeq(s, i, j) : i \in 1..(Len(s) + 1), j \in 0..Len(s)}

\* All subsequences of s, contiguous or not.
AllSubSeqs(s) == FoldLeft(LAMBDA found, x : found \cup {Append(t, x) : t \in found}, {<<>>}, s)

\* The index of the first occurrence of s in t.
IndexFirstSubSeq(s, t) == CHOOSE i \in 1..(Len(t) + 1 - Len(s)) : SubSeq(t, i, i + Len(s) - 1) = s

\* t, with the Len(s) elements from index i replaced by r.
ReplaceSubSeqAt(i, r, s, t) == SubSeq(t, 1, i - 1) \o r \o SubSeq(t, i + Len(s), Len(t))

ReplaceFirstSubSeq(r, s, t) ==
  IF \E i \in 1..(Len(t) + 1 - Len(s)) : SubSeq(t, i, i + Len(s) - 1) = s
  THEN ReplaceSubSeqAt(IndexFirstSubSeq(s, t), r, s, t)
  ELSE t

\* t, with each occurrence of s replaced by r, from left to right. If s is empty, r is inserted before each element.
ReplaceAllSubSeqs(r, s, t) ==
  LET Stands(i) == i + Len(s) - 1 <= Len(t) /\ SubSeq(t, i, i + Len(s) - 1) = s
      Step(done, i) ==
        CASE i < done.next -> done
          [] Len(s) = 0 -> [text |-> done.text \o r \o SubSeq(t, i, i), next |-> i + 1]
          [] Stands(i) -> [text |-> done.text \o r, next |-> i + Len(s)]
          [] OTHER -> [text |-> done.text \o SubSeq(t, i, i), next |-> i + 1]
  IN IF s = t THEN r ELSE FoldLeftDomain(Step, [text |-> SubSeq(t, 1, 0), next |-> 1], t).text
====
