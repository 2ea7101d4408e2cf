-------------------------- MODULE MCConsensusLive --------------------------
(* Liveness of Consensus with two values; the constants are in             *)
(* MCConsensusLive.cfg.                                                    *)
EXTENDS Consensus

CONSTANT Dropped        \* the names of the conjuncts to omit

ASSUME Dropped \subseteq {"Next"}

(* LiveSpec without the conjuncts in Dropped.                              *)
WeakenedLiveSpec ==
   /\ Spec
   /\ "Next" \notin Dropped => WF_chosen(Next)
=============================================================================
