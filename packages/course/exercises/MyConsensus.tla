----------------------------- MODULE MyConsensus ----------------------------
(* Write the only action of consensus. While no value is chosen, any single
   element of Value may become chosen. After that, no step is enabled.     *)
EXTENDS Naturals, FiniteSets

CONSTANT Value          \* the values that may be proposed

VARIABLE chosen         \* the set of chosen values

Init == chosen = {}

\* BEGIN ANSWER
Next == FALSE
\* END ANSWER

Spec == Init /\ [][Next]_chosen
=============================================================================
