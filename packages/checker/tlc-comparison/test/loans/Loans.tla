------------------------------- MODULE Loans -------------------------------
(* Readers request and borrow a book with a limited number of copies.     *)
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

MustWait(r) == r \in asked /\ Free = 0
Status(r) == IF r \in lent THEN 2 ELSE IF r \in asked THEN 1 ELSE 0
WithinCopies == Cardinality(lent) <= Copies
S == INSTANCE Shelf WITH available <- Free
=============================================================================
