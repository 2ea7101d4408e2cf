------------------------- MODULE ObservedPaxosProof -------------------------
(***************************************************************************)
(* Any slot S of ObservedPaxos implements Consensus, whatever happens in   *)
(* the other slots. With fixed acceptors, it implements VotingSafe too.    *)
(*                                                                         *)
(* It does not implement Voting, which also prescribes how a value is      *)
(* shown to be safe: a quorum has promised, even in ballot 0, and one of   *)
(* its members has voted for the value. Correct programs skip phase 1 in   *)
(* their first ballot, and adopt a later proposal that they learned from a *)
(* rejection or made themselves.                                           *)
(***************************************************************************)
EXTENDS ObservedPaxosRules

CONSTANT S

ASSUME S \in Slot /\ Slot \subseteq Int /\ Initial \in Configuration

\* Quorums of different configurations need not intersect.
ASSUME QuorumsIntersect ==
       /\ Electing \in [Configuration -> SUBSET SUBSET Acceptor]
       /\ Choosing \in [Configuration -> SUBSET SUBSET Acceptor]
       /\ Blocking \in [Configuration -> SUBSET SUBSET Acceptor]
       /\ \A M \in Configuration :
             \A B \in Blocking[M], Q \in Choosing[M] : B \cap Q # {}

\* The ballots of a run, numbered in their order.
ASSUME /\ Ballot \subseteq Nat
       /\ \A b \in Ballot : 0..b \subseteq Ballot
       /\ FirstBallot \in {NoBallot, 0}

\* The rule Agreement may be waived, so the theorems cannot rest on it.
ASSUME /\ "OneValuePerBallot" \notin Waived
       /\ "KeepsEarlierValue" \notin Waived
       /\ "WasProposed" \notin Waived
       /\ "KeepsPromise" \notin Waived
       /\ "OneConfigurationPerBallot" \notin Waived
       /\ "KeepsAcceptors" \notin Waived

votes == At(S).voted
maxBal == [a \in Acceptor |-> Higher(MaxBal(a, S), At(S).maxVBal[a])]
chosen == At(S).chosen

V == INSTANCE VotingSafe WITH Quorum <- Blocking[Initial]
C == INSTANCE Consensus
-----------------------------------------------------------------------------
TypeOK ==
   /\ slots \in [Slot -> [maxBal   : [Acceptor -> Ballot \cup {NoBallot}],
                          promised : [Acceptor -> SUBSET Ballot],
                          maxVBal  : [Acceptor -> Ballot \cup {NoBallot}],
                          voted    : [Acceptor -> SUBSET (Ballot \X Value)],
                          proposed : SUBSET (Ballot \X Value \X Configuration),
                          chosen   : SUBSET Value,
                          behind   : SUBSET Node]]
   /\ floor \in [Acceptor -> Ballot \cup {NoBallot}]
   /\ promisedAll \in [Acceptor -> SUBSET Ballot]
   /\ requested \subseteq Value
   /\ configured \subseteq Node \X Slot \X Configuration
   /\ members \in [Slot -> Configuration]

StartsInitial ==
   configured = {} => /\ members[S] = Initial
                      /\ \A p \in At(S).proposed : p[3] = Initial

OneProposalPerBallot == \A p, q \in At(S).proposed : p[1] = q[1] => p = q

VotesProposed ==
   \A a \in Acceptor : \A vt \in votes[a] :
      WasProposed(S, vt[1], vt[2]) /\ vt[1] <= At(S).maxVBal[a]

ProposalsSafe ==
   \A p \in At(S).proposed, c \in Ballot : c < p[1] =>
      \/ \E q \in At(S).proposed : q[1] = c /\ q[3] # p[3]
      \/ \E Q \in Blocking[p[3]] : \A a \in Q :
            /\ MaxBal(a, S) > c
            /\ \A w \in Value : HasVoted(a, S, c, w) => w = p[2]

ChosenHasQuorum ==
   \A v \in chosen : \E b \in Ballot, Q \in Choosing[members[S]] :
      /\ <<b, v, members[S]>> \in At(S).proposed
      /\ \A a \in Q : HasVoted(a, S, b, v)

OneChosen == \A v, w \in chosen : v = w

THEOREM Start == Spec => []StartsInitial

THEOREM Uniqueness == Spec => []OneProposalPerBallot

THEOREM Provenance == Spec => []VotesProposed

THEOREM Safety == Spec => []ProposalsSafe

THEOREM Support == Spec => []ChosenHasQuorum

THEOREM Consistency == Spec => []OneChosen

THEOREM RefinesConsensus == Spec => C!Spec

\* VotingSafe has one set of quorums, and treats a vote as a promise.
IsClassic == /\ \A M \in Configuration : M = Initial
             /\ Blocking[Initial] = Choosing[Initial]
             /\ "VotesIncrease" \notin Waived

\* VotesProposed without an existential quantifier.
VotesProposedInitially ==
   /\ \A p \in At(S).proposed : p[3] = Initial
   /\ \A a \in Acceptor : \A vt \in votes[a] :
         <<vt[1], vt[2], Initial>> \in At(S).proposed /\ vt[1] <= At(S).maxVBal[a]

THEOREM ClassicProvenance == IsClassic => (Spec => []VotesProposedInitially)

\* As an action property, this lets the prover hide the definition of SafeAt.
THEOREM SafeInVoting ==
           IsClassic => (Spec => [][\A b \in Ballot, v \in Value :
                                       <<b, v, Initial>> \in At(S).proposed
                                          => V!SafeAt(b, v)]_votes)

THEOREM RefinesVotingSafe == IsClassic => (Spec => V!SafeSpec)
=============================================================================
