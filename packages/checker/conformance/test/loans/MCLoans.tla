------------------------------- MODULE MCLoans -------------------------------
EXTENDS Loans
TwoCopies == 2
FewAsked == Cardinality(asked) < 2
NoReturnAtOnce == Cardinality(lent') >= Cardinality(lent) \/ asked = {}
=============================================================================
