------------------------------- MODULE Terms -------------------------------
(***************************************************************************)
(* Leader election among a few nodes, modelling only terms and votes. A    *)
(* vote is visible to all nodes as soon as it is cast; the messages that   *)
(* carry it are not modelled.                                              *)
(***************************************************************************)
EXTENDS Naturals

CONSTANTS Node,     \* the nodes
          Standing, \* the allowed <<term, candidate>> pairs: a model bound
          Quorum,   \* the quorums; any two intersect
          None      \* represents "no node"

VARIABLES term,  \* term[n]: the current term of n
          vote,  \* vote[n]: the node that n voted for in that term, or None
          role,  \* role[n]: "follower", "candidate" or "leader"
          votes  \* all votes cast so far: <<term, voter, candidate>>

vars == <<term, vote, role, votes>>

Init ==
  /\ term = [n \in Node |-> 0]
  /\ vote = [n \in Node |-> None]
  /\ role = [n \in Node |-> "follower"]
  /\ votes = {}

\* Node n enters term t in role r, with its vote set to v.
Enter(n, t, r, v) ==
  /\ term' = [term EXCEPT ![n] = t]
  /\ role' = [role EXCEPT ![n] = r]
  /\ vote' = [vote EXCEPT ![n] = v]

\* Node n times out, becomes a candidate and votes for itself.
Stand(n) ==
  /\ role[n] # "leader"
  /\ <<term[n] + 1, n>> \in Standing
  /\ Enter(n, term[n] + 1, "candidate", n)
  /\ votes' = votes \cup {<<term[n] + 1, n, n>>}

\* Node n votes for candidate c in term t.
Vote(n, c, t) ==
  /\ n # c
  /\ <<t, c, c>> \in votes
  /\ \/ t > term[n]
     \/ t = term[n] /\ vote[n] = None
  /\ Enter(n, t, "follower", c)
  /\ votes' = votes \cup {<<t, n, c>>}

\* Node n becomes leader with the votes of a quorum.
Lead(n) ==
  /\ role[n] = "candidate"
  /\ \E Q \in Quorum : \A m \in Q : <<term[n], m, n>> \in votes
  /\ role' = [role EXCEPT ![n] = "leader"]
  /\ UNCHANGED <<term, vote, votes>>

\* Node n learns of a later term, or of another leader in its own term.
Follow(n) ==
  /\ \E m \in Node : \/ term[m] > term[n] /\ Enter(n, term[m], "follower", None)
                     \/ term[m] = term[n] /\ role[m] = "leader" /\ role[n] = "candidate"
                        /\ Enter(n, term[n], "follower", vote[n])
  /\ UNCHANGED votes

Next == \E n \in Node : \/ Stand(n) \/ Lead(n) \/ Follow(n)
                        \/ \E <<t, c>> \in Standing : Vote(n, c, t)

OneLeader == \A m, n \in Node : role[m] = "leader" /\ role[n] = "leader" /\ term[m] = term[n] => m = n
=============================================================================
