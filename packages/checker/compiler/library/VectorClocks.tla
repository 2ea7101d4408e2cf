---- MODULE VectorClocks ----
EXTENDS Naturals, Sequences, Functions
LOCAL INSTANCE TLC

\* Whether no event's clock precedes that of an earlier event in the sequence. Missing clock entries are 0.
IsCausalOrder(log, clock(_)) ==
  LET At(c, n) == IF n \in DOMAIN c THEN c[n] ELSE 0
      IsUpTo(c, d) == \A n \in DOMAIN c : c[n] <= At(d, n)
  IN \A j \in 1..Len(log) : \A i \in 1..(j - 1) : ~IsUpTo(clock(log[j]), clock(log[i]))

\* If one event happens before another, its clock has a smaller sum.
CausalOrder(log, clock(_), node(_), domain(_)) ==
  LET RECURSIVE SumOn(_, _)
      SumOn(c, S) == IF S = {} THEN 0 ELSE LET n == CHOOSE n \in S : TRUE IN c[n] + SumOn(c, S \ {n})
      Sum(event) == SumOn(clock(event), domain(clock(event)))
  IN SortSeq(log, LAMBDA a, b : Sum(a) < Sum(b))
====
