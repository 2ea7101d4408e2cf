------------------------------ MODULE MyChosen ------------------------------
(* Define the set of chosen values from the votes. A value is chosen if all
   members of some quorum have voted for it in the same ballot.            *)
EXTENDS Integers, FiniteSets

CONSTANTS Value, Acceptor, Quorum, Ballot

VARIABLES votes,        \* votes[a]: the <<ballot, value>> pairs a voted for
          maxBal        \* maxBal[a]: a will not vote in any lower ballot

VotedFor(a, b, v) == <<b, v>> \in votes[a]

\* BEGIN ANSWER
chosen == {}
\* END ANSWER
=============================================================================
