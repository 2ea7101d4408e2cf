------------------------------ MODULE Forgetful -----------------------------
(* Voting, with acceptors that can lose their votes, but not their promises. *)
EXTENDS Voting

Forget(a) == /\ votes[a] # {}
             /\ votes' = [votes EXCEPT ![a] = {}]
             /\ UNCHANGED maxBal

ForgetfulNext == Next \/ \E a \in Acceptor : Forget(a)

ImplementsConsensus == C!Spec
=============================================================================
