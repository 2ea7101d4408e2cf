------------------------- MODULE ObservedPaxosProof -------------------------
(***************************************************************************)
(* Any slot S of ObservedPaxos implements Consensus and VotingSafe,        *)
(* whatever happens in the other slots.                                    *)
(*                                                                         *)
(* It does not implement Voting, which also prescribes how a value is      *)
(* shown to be safe: a quorum has promised, even in ballot 0, and one of   *)
(* its members has voted for the value. Correct programs skip phase 1 in   *)
(* their first ballot, and adopt a later proposal that they learned from a *)
(* rejection or made themselves.                                           *)
(***************************************************************************)
EXTENDS ObservedPaxos

CONSTANT S

ASSUME S \in Slot

\* The ballots of a run, numbered in their order.
ASSUME /\ Ballot \subseteq Nat
       /\ \A b \in Ballot : 0..b \subseteq Ballot
       /\ FirstBallot \in {NoBallot, 0}

\* The rule Agreement may be waived, so the theorems cannot rest on it.
ASSUME /\ "OneValuePerBallot" \notin Waived
       /\ "KeepsEarlierValue" \notin Waived
       /\ "WasProposed" \notin Waived
       /\ "KeepsPromise" \notin Waived

votes == At(S).voted
maxBal == [a \in Acceptor |-> Higher(MaxBal(a, S), At(S).maxVBal[a])]
chosen == At(S).chosen

V == INSTANCE VotingSafe WITH Quorum <- Quorum1
C == INSTANCE Consensus
-----------------------------------------------------------------------------
TypeOK ==
   /\ slots \in [Slot -> [maxBal   : [Acceptor -> Ballot \cup {NoBallot}],
                          promised : [Acceptor -> SUBSET Ballot],
                          maxVBal  : [Acceptor -> Ballot \cup {NoBallot}],
                          voted    : [Acceptor -> SUBSET (Ballot \X Value)],
                          proposed : SUBSET (Ballot \X Value),
                          chosen   : SUBSET Value]]
   /\ floor \in [Acceptor -> Ballot \cup {NoBallot}]
   /\ promisedAll \in [Acceptor -> SUBSET Ballot]
   /\ requested \subseteq Value

OneProposalPerBallot == \A p, q \in At(S).proposed : p[1] = q[1] => p[2] = q[2]

VotesProposed ==
   \A a \in Acceptor : \A vt \in votes[a] :
      vt \in At(S).proposed /\ vt[1] <= At(S).maxVBal[a]

ProposalsSafe ==
   \A b, c \in Ballot, v \in Value : WasProposed(S, b, v) /\ c < b =>
      \E Q \in Quorum1 : \A a \in Q :
         /\ MaxBal(a, S) > c
         /\ \A w \in Value : HasVoted(a, S, c, w) => w = v

ChosenHasQuorum ==
   \A v \in chosen : \E b \in Ballot, Q \in Quorum2 :
      \A a \in Q : HasVoted(a, S, b, v)

OneChosen == \A v, w \in chosen : v = w

THEOREM Uniqueness == Spec => []OneProposalPerBallot

THEOREM Provenance == Spec => []VotesProposed

THEOREM Safety == Spec => []ProposalsSafe

THEOREM Support == Spec => []ChosenHasQuorum

THEOREM Consistency == Spec => []OneChosen

THEOREM RefinesConsensus == Spec => C!Spec

\* As an action property, this lets the prover hide the definition of SafeAt.
THEOREM SafeInVoting ==
           Spec => [][\A b \in Ballot, v \in Value :
                         WasProposed(S, b, v) => V!SafeAt(b, v)]_vars

\* VotingSafe has one kind of quorum, and treats a vote as a promise.
THEOREM RefinesVotingSafe ==
           Quorum1 = Quorum2 /\ "VotesIncrease" \notin Waived =>
              (Spec => V!SafeSpec)
=============================================================================
