------------------------------ MODULE MCTerms ------------------------------
(* Terms with three nodes. Two become candidates, one of them twice.       *)
EXTENDS Terms

CONSTANTS n1, n2, n3

MCStanding == {<<1, n1>>, <<1, n2>>, <<2, n2>>}
=============================================================================
