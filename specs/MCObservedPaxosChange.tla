------------------------ MODULE MCObservedPaxosChange -----------------------
(***************************************************************************)
(* ObservedPaxos with a change of members, to acceptors whose quorums miss *)
(* the initial ones. Each node may hear of it at any time, and may be      *)
(* wrong about its first slot. The rule Agreement is waived, so that it    *)
(* must follow from the others.                                            *)
(***************************************************************************)
EXTENDS ObservedPaxosMembers

CONSTANT New

P == INSTANCE ObservedPaxosProof WITH S <- 1

MCNext ==
   \/ \E n \in Node, s \in Slot : Configure(n, s, New)
   \/ \E a \in Acceptor : PromiseAll(a, 1)
   \/ \E v \in Value :
         \/ \E n \in Node, b \in Ballot : Propose(n, 1, b, v)
         \/ \E a \in Acceptor, b \in Ballot : Accept(a, 1, b, v)
         \/ \E n \in Node : Decide(n, 1, v)

OneChosen == P!OneChosen

ImplementsConsensus == P!C!Spec
=============================================================================
