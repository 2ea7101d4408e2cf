---------------------------- MODULE MyShowsSafeAt ---------------------------
(* Quorum Q shows that value v is safe at ballot b if both of these hold:

   1. Every member of Q has a maxBal of at least b.
   2. There is a number c from -1 to b-1 such that
      a. unless c is -1, some member of Q voted for v in ballot c, and
      b. no member of Q voted in any ballot strictly between c and b.      *)
EXTENDS Integers, FiniteSets

CONSTANTS Value, Acceptor, Quorum, Ballot

VARIABLES votes,        \* votes[a]: the <<ballot, value>> pairs a voted for
          maxBal        \* maxBal[a]: a will not vote in any lower ballot

VotedFor(a, b, v) == <<b, v>> \in votes[a]

DidNotVoteAt(a, b) == \A v \in Value : ~ VotedFor(a, b, v)

\* BEGIN ANSWER
ShowsSafeAt(Q, b, v) == FALSE
\* END ANSWER
=============================================================================
