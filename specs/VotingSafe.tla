----------------------------- MODULE VotingSafe -----------------------------
(***************************************************************************)
(* A generalization of Voting in which an acceptor may vote for any safe   *)
(* value. In Voting, a single quorum must also show that the value is      *)
(* safe, and its members must have promised the ballot.                    *)
(*                                                                         *)
(* Safe votes suffice for agreement: Voting's Inv does not depend on how   *)
(* safety is established. Raft needs this generality, because its servers  *)
(* never report their last votes and ensure safety by other means.         *)
(***************************************************************************)
EXTENDS Voting

(***************************************************************************)
(* VoteFor of Voting, with SafeAt in place of its fourth conjunct.         *)
(***************************************************************************)
VoteForSafe(a, b, v) ==
   /\ maxBal[a] <= b
   /\ DidNotVoteAt(a, b)
   /\ \A c \in Acceptor \ {a} :
         \A vt \in votes[c] : (vt[1] = b) => (vt[2] = v)
   /\ SafeAt(b, v)
   /\ votes' = [votes EXCEPT ![a] = votes[a] \cup {<<b, v>>}]
   /\ maxBal' = [maxBal EXCEPT ![a] = b]

SafeNext == \E a \in Acceptor, b \in Ballot :
               \/ IncreaseMaxBal(a, b)
               \/ \E v \in Value : VoteForSafe(a, b, v)

SafeSpec == Init /\ [][SafeNext]_<<votes, maxBal>>
-----------------------------------------------------------------------------
(***************************************************************************)
(* VotingSafe lies between Voting and Consensus. Voting implements it,     *)
(* because ShowsSafeAt implies SafeAt (theorem ShowsSafety). It implements *)
(* Consensus by the same argument as Voting.                               *)
(***************************************************************************)
THEOREM Spec => SafeSpec

THEOREM SafeSpec => []Inv /\ C!Spec
=============================================================================
