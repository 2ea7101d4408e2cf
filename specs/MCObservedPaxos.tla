-------------------------- MODULE MCObservedPaxos ---------------------------
(* ObservedPaxos with three acceptors, two values, two ballots and a slot. *)
(* The rule Agreement is waived, so that it must follow from the others.   *)
EXTENDS ObservedPaxos

CONSTANT Multi   \* the acceptors that use PromiseAll instead of Promise

\* The slot that the properties describe. A cfg file may set it, as in S = 2.
S == IF 1 \in Slot THEN 1 ELSE CHOOSE s \in Slot : TRUE

ASSUME S \in Slot

MCNext ==
   \/ \E n \in Node, v \in Value \ NoOp : Request(n, v)
   \/ \E a \in Acceptor \ Multi, s \in Slot, b \in Ballot : Promise(a, s, b)
   \/ \E a \in Multi, b \in Ballot : PromiseAll(a, b)
   \/ \E s \in Slot, v \in Value :
         \/ \E n \in Node, b \in Ballot : Propose(n, s, b, v)
         \/ \E a \in Acceptor, b \in Ballot : Accept(a, s, b, v)
         \/ \E n \in Node : Decide(n, s, v)

(* Replacements that switch a rule off, by number of parameters.           *)
Off3(a, b, c) == TRUE
Off4(a, b, c, d) == TRUE
-----------------------------------------------------------------------------
votes == At(S).voted
maxBal == [a \in Acceptor |-> Higher(MaxBal(a, S), At(S).maxVBal[a])]
chosen == At(S).chosen

V == INSTANCE VotingSafe WITH Quorum <- Quorum1
C == INSTANCE Consensus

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

SameChoice == chosen = V!chosen

ImplementsVotingSafe == V!SafeSpec
ImplementsConsensus == C!Spec

(* False, for the reasons in ObservedPaxosProof.                           *)
ImplementsVoting == V!Spec
=============================================================================
