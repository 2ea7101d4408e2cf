---- MODULE Quorum ----
\* All quorum systems: any two quorums intersect, and every superset of a quorum is a quorum.
QuorumSystem(S) ==
  {Q \in SUBSET SUBSET S \ {{}} :
    /\ \A q, r \in Q : q \cap r /= {}
    /\ \A q \in Q : \A r \in SUBSET S : q \subseteq r => r \in Q}
====
