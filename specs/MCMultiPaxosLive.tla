-------------------------- MODULE MCMultiPaxosLive --------------------------
(* Liveness of MultiPaxos in every slot, with two acceptors, two slots and *)
(* ballots 0..2; the constants are in MCMultiPaxosLive.cfg. LiveBallot has *)
(* a lower ballot, in which acceptors may already have voted, and a higher *)
(* ballot, which could preempt it.                                         *)
EXTENDS MultiPaxos

CONSTANTS LiveBallot,   \* b in LiveSpec(b, Q)
          LiveQuorum,   \* Q in LiveSpec(b, Q)
          Dropped       \* the names of the conjuncts to omit

ASSUME /\ LiveBallot \in Ballot
       /\ LiveQuorum \in Quorum
       /\ \E c \in Ballot : c > LiveBallot
       /\ Dropped \subseteq {"Phase1a", "Phase1b", "Phase2a", "Phase2b",
                             "NoHigherBallot"}

(* LiveSpec(LiveBallot, LiveQuorum) without the conjuncts in Dropped. Its  *)
(* last conjunct is merged into the first, as in MCPaxosLive.              *)
WeakenedLiveSpec ==
   /\ Init
   /\ [][/\ Next
         /\ "NoHigherBallot" \notin Dropped =>
               \A c \in Ballot : c > LiveBallot => ~ Phase1a(c)]_vars
   /\ "Phase1a" \notin Dropped => WF_vars(Phase1a(LiveBallot))
   /\ "Phase1b" \notin Dropped =>
         \A a \in LiveQuorum : WF_vars(Phase1b(a, LiveBallot))
   /\ "Phase2a" \notin Dropped =>
         \A s \in Slot :
            WF_vars(\E v \in Command : Phase2a(LiveBallot, s, v))
   /\ "Phase2b" \notin Dropped =>
         \A a \in LiveQuorum, s \in Slot :
            WF_vars(\E v \in Command : Phase2b(a, LiveBallot, s, v))
=============================================================================
