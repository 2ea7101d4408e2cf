---- MODULE Statistics ----
EXTENDS Naturals
ChiSquare(expected, actual, alpha) == CHOOSE fits \in BOOLEAN : TRUE
====
