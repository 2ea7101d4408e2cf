------------------------------- MODULE MyVotes ------------------------------
(* Define Voting's variable votes from the variables of Paxos. It maps each
   acceptor to the set of all <<ballot, value>> pairs that it has voted for.

   The messages are records:
      [type |-> "1a", bal |-> b]
      [type |-> "1b", acc |-> a, bal |-> b, mbal |-> c, mval |-> v]
      [type |-> "2a", bal |-> b, val |-> v]
      [type |-> "2b", acc |-> a, bal |-> b, val |-> v]                     *)
EXTENDS Integers, FiniteSets

CONSTANTS Value, Acceptor, Quorum, Ballot, None

VARIABLES maxBal,       \* maxBal[a]: the highest ballot a promised or voted in
          maxVBal,      \* maxVBal[a]: the ballot of a's last vote, or -1
          maxVal,       \* maxVal[a]: the value of that vote, or None
          msgs          \* all messages sent so far

\* BEGIN ANSWER
votes == [a \in Acceptor |-> {}]
\* END ANSWER
=============================================================================
