----------------------- MODULE MCObservedPaxosMembers -----------------------
(* The model of MCObservedPaxos, on the rules that the Paxos kit runs.     *)
(* The rule Agreement is waived, so that it must follow from the others.   *)
EXTENDS ObservedPaxosMembers

CONSTANT Multi   \* the acceptors that use PromiseAll instead of Promise

P == INSTANCE ObservedPaxosProof WITH S <- 1

MCNext ==
   \/ \E n \in Node, v \in Value \ NoOp : Request(n, v)
   \/ \E a \in Acceptor \ Multi, s \in Slot, b \in Ballot : Promise(a, s, b)
   \/ \E a \in Multi, b \in Ballot : PromiseAll(a, b)
   \/ \E s \in Slot, v \in Value :
         \/ \E n \in Node, b \in Ballot : Propose(n, s, b, v)
         \/ \E a \in Acceptor, b \in Ballot : Accept(a, s, b, v)
         \/ \E n \in Node : Decide(n, s, v)

TypeOK == P!TypeOK
OneChosen == P!OneChosen
SameChoice == P!chosen = P!V!chosen

ImplementsVotingSafe == P!V!SafeSpec
ImplementsConsensus == P!C!Spec

(* False, for the reasons in ObservedPaxosProof.                           *)
ImplementsVoting == P!V!Spec
=============================================================================
