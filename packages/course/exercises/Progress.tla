------------------------------ MODULE Progress ------------------------------
(* Paxos with the single ballot 0. The leader and the acceptors in Running
   keep running. The other acceptor may stop at any time.

   Write fairness conditions, WF_vars(action), under which a value is always
   chosen. They may not ask anything of an acceptor outside Running. The
   actions are Phase1a(b), Phase1b(a), Phase2a(b, v) and Phase2b(a).       *)
EXTENDS Paxos

CONSTANT Running        \* a quorum

\* BEGIN ANSWER
Fairness == WF_vars(Phase1a(0))
\* END ANSWER

FairPaxos == Spec /\ Fairness
=============================================================================
