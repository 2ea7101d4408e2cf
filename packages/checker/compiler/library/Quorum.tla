---- MODULE Quorum ----
\* All sets of quorums: any two quorums have an element in common, and what holds a quorum is one.
QuorumSystem(S) ==
  {Q \in SUBSET SUBSET S \ {{}} :
    /\ \A q, r \in Q : q \cap r /= {}
    /\ \A q \in Q : \A r \in SUBSET S : q \subseteq r => r \in Q}
====
