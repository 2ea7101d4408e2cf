---------------------------- MODULE MCPaxosLive -----------------------------
(* Liveness of Paxos with three acceptors, any two of which form a quorum, *)
(* two values and ballots 0..2; the constants are in MCPaxosLive.cfg.      *)
(* LiveBallot has a lower ballot, in which acceptors may already have      *)
(* voted, and a higher ballot, which could preempt it.                     *)
EXTENDS Paxos

CONSTANTS LiveBallot,   \* b in LiveSpec(b, Q)
          LiveQuorum,   \* Q in LiveSpec(b, Q)
          Dropped       \* the names of the conjuncts to omit

ASSUME /\ LiveBallot \in Ballot
       /\ LiveQuorum \in Quorum
       /\ \E c \in Ballot : c > LiveBallot
       /\ Dropped \subseteq {"Phase1a", "Phase1b", "Phase2a", "Phase2b",
                             "NoHigherBallot"}

(* LiveSpec(LiveBallot, LiveQuorum) without the conjuncts in Dropped. TLC  *)
(* accepts only one conjunct of the form [][A]_vars, so the last conjunct  *)
(* of LiveSpec is merged into the first: [][A]_vars /\ [][B]_vars is       *)
(* equivalent to [][A /\ B]_vars.                                          *)
WeakenedLiveSpec ==
   /\ Init
   /\ [][/\ Next
         /\ "NoHigherBallot" \notin Dropped =>
               \A c \in Ballot : c > LiveBallot => ~ Phase1a(c)]_vars
   /\ "Phase1a" \notin Dropped => WF_vars(Phase1a(LiveBallot))
   /\ "Phase1b" \notin Dropped => \A a \in LiveQuorum : WF_vars(Phase1b(a))
   /\ "Phase2a" \notin Dropped =>
         WF_vars(\E v \in Value : Phase2a(LiveBallot, v))
   /\ "Phase2b" \notin Dropped => \A a \in LiveQuorum : WF_vars(Phase2b(a))
=============================================================================
