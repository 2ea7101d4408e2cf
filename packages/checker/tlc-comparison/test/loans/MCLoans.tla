------------------------------- MODULE MCLoans -------------------------------
EXTENDS Loans
TwoCopies == 2
AtMostOneRequest == Cardinality(asked) < 2
NoReturnWhileRequested == Cardinality(lent') >= Cardinality(lent) \/ asked = {}
=============================================================================
