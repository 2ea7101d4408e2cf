--------------------------- MODULE FlexibleVoting ---------------------------
(***************************************************************************)
(* Voting with two quorum systems. Phase 1 uses a quorum of the first to   *)
(* establish that a value is safe. Phase 2 chooses the value with the      *)
(* votes of a quorum of the second.                                        *)
(*                                                                         *)
(* Voting requires any two quorums to intersect, which is stronger than    *)
(* necessary. Two phase 1 quorums may be disjoint, and so may two phase 2  *)
(* quorums. It suffices that every phase 1 quorum intersects every phase 2 *)
(* quorum. Larger quorums in phase 1, which is rare, therefore allow       *)
(* smaller ones in phase 2, which runs for every value.                    *)
(*                                                                         *)
(* If the two quorum systems are equal, the steps are those of Voting. See *)
(* that module for the definitions that are unchanged.                     *)
(***************************************************************************)
EXTENDS Integers

CONSTANTS Value,        \* the values that may be proposed
          Acceptor,     \* the set of acceptors
          Quorum1,      \* the phase 1 quorums, which show that a value is safe
          Quorum2,      \* the phase 2 quorums, which choose a value
          Ballot        \* the ballot numbers: 0, 1, 2, ...

(***************************************************************************)
(* For example, with four acceptors, phase 1 can use any three and phase 2 *)
(* any two. Or, with the acceptors arranged in a grid, phase 1 can use a   *)
(* row and phase 2 a column.                                               *)
(*                                                                         *)
(* In Voting, quorums are nonempty because each one intersects itself.     *)
(***************************************************************************)
ASSUME QuorumAssumption ==
       /\ \A Q \in Quorum1 \cup Quorum2 : Q \subseteq Acceptor /\ Q # {}
       /\ \A Q1 \in Quorum1, Q2 \in Quorum2 : Q1 \cap Q2 # {}

ASSUME BallotAssumption ==
       /\ Ballot \subseteq Nat
       /\ \A b \in Ballot : 0..b \subseteq Ballot
-----------------------------------------------------------------------------
VARIABLES votes,        \* votes[a]: the <<ballot, value>> pairs a voted for
          maxBal        \* maxBal[a]: a will not vote in any lower ballot

TypeOK == /\ votes \in [Acceptor -> SUBSET (Ballot \X Value)]
          /\ maxBal \in [Acceptor -> Ballot \cup {-1}]

VotedFor(a, b, v) == <<b, v>> \in votes[a]

(***************************************************************************)
(* This is the only definition that uses the phase 2 quorums.              *)
(***************************************************************************)
ChosenAt(b, v) == \E Q \in Quorum2 : \A a \in Q : VotedFor(a, b, v)

chosen == {v \in Value : \E b \in Ballot : ChosenAt(b, v)}
-----------------------------------------------------------------------------
(***************************************************************************)
(* The possible outcomes of a ballot. If an acceptor voted for v in b,     *)
(* then only v can be chosen in b, because a ballot has only one value. If *)
(* no member of some phase 1 quorum can vote in b, then no value can be    *)
(* chosen in b, because every phase 2 quorum intersects that quorum.       *)
(*                                                                         *)
(* In Voting, a quorum of votes for v excludes other values by itself.     *)
(* Here it does not, because two phase 2 quorums may be disjoint. Other    *)
(* values are excluded by OneValuePerBallot instead.                       *)
(***************************************************************************)
DidNotVoteAt(a, b) == \A v \in Value : ~ VotedFor(a, b, v)

CannotVoteAt(a, b) == /\ maxBal[a] > b
                      /\ DidNotVoteAt(a, b)

NoneOtherChoosableAt(b, v) ==
   \/ \E a \in Acceptor : VotedFor(a, b, v)
   \/ \E Q \in Quorum1 : \A a \in Q : CannotVoteAt(a, b)

SafeAt(b, v) == \A c \in 0..(b-1) : NoneOtherChoosableAt(c, v)

THEOREM ChoosableThm ==
           \A b \in Ballot, v \in Value :
              ChosenAt(b, v) => NoneOtherChoosableAt(b, v)
-----------------------------------------------------------------------------
VotesSafe == \A a \in Acceptor, b \in Ballot, v \in Value :
                VotedFor(a, b, v) => SafeAt(b, v)

OneValuePerBallot ==
   \A a1, a2 \in Acceptor, b \in Ballot, v1, v2 \in Value :
      VotedFor(a1, b, v1) /\ VotedFor(a2, b, v2) => (v1 = v2)

(***************************************************************************)
(* Proof sketch. Suppose v is chosen in ballot c and w in ballot b. If c = *)
(* b, then v = w by OneValuePerBallot. (In Voting, OneVote suffices for    *)
(* this case.) If c < b, then w is safe at b. So either an acceptor voted  *)
(* for w in c, and w = v, or no member of some phase 1 quorum voted in c.  *)
(* The latter is impossible, because that quorum intersects the phase 2    *)
(* quorum that chose v in c.                                               *)
(***************************************************************************)
THEOREM VotesSafeImpliesConsistency ==
           VotesSafe /\ OneValuePerBallot =>
              \/ chosen = {}
              \/ \E v \in Value : chosen = {v}

Inv == TypeOK /\ VotesSafe /\ OneValuePerBallot
-----------------------------------------------------------------------------
(***************************************************************************)
(* A phase 1 quorum Q shows that v is safe at b as in Voting, using the    *)
(* highest ballot c in which one of its members voted. No member of Q has  *)
(* voted or can vote between c and b, so no phase 2 quorum can choose a    *)
(* value in those ballots.                                                 *)
(***************************************************************************)
ShowsSafeAt(Q, b, v) ==
   /\ \A a \in Q : maxBal[a] >= b
   /\ \E c \in -1..(b-1) :
         /\ (c # -1) => \E a \in Q : VotedFor(a, c, v)
         /\ \A d \in (c+1)..(b-1), a \in Q : DidNotVoteAt(a, d)

THEOREM ShowsSafety ==
           Inv => \A Q \in Quorum1, b \in Ballot, v \in Value :
                     ShowsSafeAt(Q, b, v) => SafeAt(b, v)
-----------------------------------------------------------------------------
Init == /\ votes = [a \in Acceptor |-> {}]
        /\ maxBal = [a \in Acceptor |-> -1]

IncreaseMaxBal(a, b) ==
   /\ b > maxBal[a]
   /\ maxBal' = [maxBal EXCEPT ![a] = b]
   /\ UNCHANGED votes

VoteFor(a, b, v) ==
   /\ maxBal[a] <= b
   /\ \A vt \in votes[a] : vt[1] # b
   /\ \A c \in Acceptor \ {a} :
         \A vt \in votes[c] : (vt[1] = b) => (vt[2] = v)
   /\ \E Q \in Quorum1 : ShowsSafeAt(Q, b, v)
   /\ votes' = [votes EXCEPT ![a] = votes[a] \cup {<<b, v>>}]
   /\ maxBal' = [maxBal EXCEPT ![a] = b]

Next == \E a \in Acceptor, b \in Ballot :
           \/ IncreaseMaxBal(a, b)
           \/ \E v \in Value : VoteFor(a, b, v)

Spec == Init /\ [][Next]_<<votes, maxBal>>
-----------------------------------------------------------------------------
THEOREM Invariance == Spec => []Inv

C == INSTANCE Consensus

THEOREM Implementation == Spec => C!Spec
=============================================================================
