------------------------------- MODULE Voting -------------------------------
(***************************************************************************)
(* A consensus algorithm without a distinguished process. Acceptors vote   *)
(* in numbered ballots, and a value is chosen when every member of some    *)
(* quorum has voted for it in the same ballot.                             *)
(*                                                                         *)
(* There are no messages at this level: an acceptor reads the state of the *)
(* others directly. What remains is the central idea of Paxos: which       *)
(* values are safe to vote for, and how an acceptor can determine that.    *)
(*                                                                         *)
(* Different ballots must not choose different values. But acceptors may   *)
(* fail in the middle of any ballot, so a later ballot cannot wait for the *)
(* outcome of an earlier one. Instead, an acceptor can promise to cast no  *)
(* more votes in ballots below a given number. Its votes in those ballots  *)
(* are then final.                                                         *)
(***************************************************************************)
EXTENDS Integers

CONSTANTS Value,        \* the values that may be proposed
          Acceptor,     \* the set of acceptors
          Quorum,       \* the quorums, each a set of acceptors
          Ballot        \* the ballot numbers: 0, 1, 2, ...

(***************************************************************************)
(* The only requirement on quorums is that any two intersect. They may be  *)
(* majorities, weighted majorities, or a row plus a column of a grid.      *)
(***************************************************************************)
ASSUME QuorumAssumption ==
       /\ \A Q \in Quorum : Q \subseteq Acceptor
       /\ \A Q1, Q2 \in Quorum : Q1 \cap Q2 # {}

(***************************************************************************)
(* The algorithm uses all natural numbers as ballots. A finite model for   *)
(* TLC uses an initial segment of them.                                    *)
(***************************************************************************)
ASSUME BallotAssumption ==
       /\ Ballot \subseteq Nat
       /\ \A b \in Ballot : 0..b \subseteq Ballot
-----------------------------------------------------------------------------
VARIABLES votes,        \* votes[a]: the <<ballot, value>> pairs a voted for
          maxBal        \* maxBal[a]: a will not vote in any lower ballot

TypeOK == /\ votes \in [Acceptor -> SUBSET (Ballot \X Value)]
          /\ maxBal \in [Acceptor -> Ballot \cup {-1}]

VotedFor(a, b, v) == <<b, v>> \in votes[a]

ChosenAt(b, v) == \E Q \in Quorum : \A a \in Q : VotedFor(a, b, v)

(***************************************************************************)
(* The refinement mapping: the variable `chosen' of Consensus, defined as  *)
(* a state function of the votes.                                          *)
(***************************************************************************)
chosen == {v \in Value : \E b \in Ballot : ChosenAt(b, v)}
-----------------------------------------------------------------------------
(***************************************************************************)
(* These operators describe the possible outcomes of a ballot. An acceptor *)
(* that has not voted in ballot b and whose maxBal exceeds b will never    *)
(* vote in b. If each member of some quorum has voted for v in b or cannot *)
(* vote in b, then no other value has been or can be chosen in b, because  *)
(* a quorum that chose another value would intersect this one.             *)
(***************************************************************************)
DidNotVoteAt(a, b) == \A v \in Value : ~ VotedFor(a, b, v)

CannotVoteAt(a, b) == /\ maxBal[a] > b
                      /\ DidNotVoteAt(a, b)

NoneOtherChoosableAt(b, v) ==
   \E Q \in Quorum :
      \A a \in Q : VotedFor(a, b, v) \/ CannotVoteAt(a, b)

(***************************************************************************)
(* A value is safe at ballot b if no other value has been or can be chosen *)
(* in a lower ballot. SafeAt(b, v) is stable, because votes are never      *)
(* retracted and maxBal never decreases.                                   *)
(***************************************************************************)
SafeAt(b, v) == \A c \in 0..(b-1) : NoneOtherChoosableAt(c, v)

THEOREM AllSafeAtZero == \A v \in Value : SafeAt(0, v)

THEOREM ChoosableThm ==
           \A b \in Ballot, v \in Value :
              ChosenAt(b, v) => NoneOtherChoosableAt(b, v)
-----------------------------------------------------------------------------
(***************************************************************************)
(* The conditions on votes that ensure agreement: every vote is for a safe *)
(* value, and all votes in one ballot are for the same value.              *)
(***************************************************************************)
VotesSafe == \A a \in Acceptor, b \in Ballot, v \in Value :
                VotedFor(a, b, v) => SafeAt(b, v)

OneVote == \A a \in Acceptor, b \in Ballot, v, w \in Value :
              VotedFor(a, b, v) /\ VotedFor(a, b, w) => (v = w)

OneValuePerBallot ==
   \A a1, a2 \in Acceptor, b \in Ballot, v1, v2 \in Value :
      VotedFor(a1, b, v1) /\ VotedFor(a2, b, v2) => (v1 = v2)

(***************************************************************************)
(* Proof sketch. Suppose v is chosen in ballot c and w in ballot b. If c = *)
(* b, the two quorums share an acceptor, which voted only once. If c < b,  *)
(* then w is safe at b, so each member of some quorum has voted for w in c *)
(* or cannot vote in c. That quorum shares an acceptor with the one that   *)
(* chose v. This acceptor voted for v in c, so v = w.                      *)
(***************************************************************************)
THEOREM VotesSafeImpliesConsistency ==
           VotesSafe /\ OneVote =>
              \/ chosen = {}
              \/ \E v \in Value : chosen = {v}

Inv == TypeOK /\ VotesSafe /\ OneValuePerBallot
-----------------------------------------------------------------------------
(***************************************************************************)
(* A single quorum Q can show that v is safe at b. Every member of Q must  *)
(* have promised not to vote in a ballot below b. Let c be the highest     *)
(* ballot below b in which a member of Q voted, or -1 if there is none.    *)
(*                                                                         *)
(* - If c = -1, then in each ballot below b an entire quorum has not voted *)
(*   and never will. No value has been or can be chosen in those ballots,  *)
(*   so every value is safe.                                               *)
(*                                                                         *)
(* - Otherwise, a member of Q voted for v in ballot c. No value can be     *)
(*   chosen between c and b, because no member of Q has voted or can vote  *)
(*   there. All votes in c are for v, because a ballot has only one value. *)
(*   And no other value can be chosen below c, because v was safe at c     *)
(*   when that vote was cast. So v is safe at b. It may be the only safe   *)
(*   value, because it may have been chosen in c.                          *)
(*                                                                         *)
(* The value is determined by the vote in the highest ballot, not by the   *)
(* number of votes: that vote already accounts for all lower ballots.      *)
(***************************************************************************)
ShowsSafeAt(Q, b, v) ==
   /\ \A a \in Q : maxBal[a] >= b
   /\ \E c \in -1..(b-1) :
         /\ (c # -1) => \E a \in Q : VotedFor(a, c, v)
         /\ \A d \in (c+1)..(b-1), a \in Q : DidNotVoteAt(a, d)

THEOREM ShowsSafety ==
           Inv => \A Q \in Quorum, b \in Ballot, v \in Value :
                     ShowsSafeAt(Q, b, v) => SafeAt(b, v)
-----------------------------------------------------------------------------
Init == /\ votes = [a \in Acceptor |-> {}]
        /\ maxBal = [a \in Acceptor |-> -1]

(***************************************************************************)
(* An acceptor may increase its maxBal at any time.                        *)
(***************************************************************************)
IncreaseMaxBal(a, b) ==
   /\ b > maxBal[a]
   /\ maxBal' = [maxBal EXCEPT ![a] = b]
   /\ UNCHANGED votes

(***************************************************************************)
(* Acceptor a may vote for v in ballot b if it has not promised a higher   *)
(* ballot, it has not yet voted in b, no acceptor has voted for another    *)
(* value in b, and some quorum shows that v is safe at b. The vote is also *)
(* a promise not to vote in any lower ballot.                              *)
(***************************************************************************)
VoteFor(a, b, v) ==
   /\ maxBal[a] <= b
   /\ \A vt \in votes[a] : vt[1] # b
   /\ \A c \in Acceptor \ {a} :
         \A vt \in votes[c] : (vt[1] = b) => (vt[2] = v)
   /\ \E Q \in Quorum : ShowsSafeAt(Q, b, v)
   /\ votes' = [votes EXCEPT ![a] = votes[a] \cup {<<b, v>>}]
   /\ maxBal' = [maxBal EXCEPT ![a] = b]

Next == \E a \in Acceptor, b \in Ballot :
           \/ IncreaseMaxBal(a, b)
           \/ \E v \in Value : VoteFor(a, b, v)

Spec == Init /\ [][Next]_<<votes, maxBal>>
-----------------------------------------------------------------------------
THEOREM Invariance == Spec => []Inv

(***************************************************************************)
(* Voting implements Consensus under the refinement mapping `chosen': each *)
(* step is a step of Consensus or leaves `chosen' unchanged.               *)
(***************************************************************************)
C == INSTANCE Consensus

THEOREM Implementation == Spec => C!Spec
=============================================================================
