------------------------------- MODULE Loans -------------------------------
(* Readers ask for a book of which there are some copies.                 *)
EXTENDS Naturals, FiniteSets
CONSTANTS Reader, Copies
VARIABLES asked, lent

vars == <<asked, lent>>
Init == asked = {} /\ lent = {}

Ask(r) == r \notin asked \cup lent /\ asked' = asked \cup {r} /\ UNCHANGED lent
Free == Copies - Cardinality(lent)
Lend(r) ==
   /\ r \in asked
   /\ Free > 0
   /\ asked' = asked \ {r}
   /\ lent' = lent \cup {r}
Return(r) == r \in lent /\ lent' = lent \ {r} /\ UNCHANGED asked

Next == \E r \in Reader : Ask(r) \/ Lend(r) \/ Return(r)
Spec == Init /\ [][Next]_vars /\ WF_vars(Next)

Must(r) == r \in asked /\ Free = 0
Place(r) == IF r \in lent THEN 2 ELSE IF r \in asked THEN 1 ELSE 0
Enough == Cardinality(lent) <= Copies
S == INSTANCE Shelf WITH there <- Free
=============================================================================
