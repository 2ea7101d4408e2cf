------------------------------ MODULE Entries ------------------------------
(***************************************************************************)
(* Log replication from a single leader, and its commit rule. With only    *)
(* one leader, a log is determined by its length. How the followers learn  *)
(* the commit index is not modelled.                                       *)
(***************************************************************************)
EXTENDS Naturals

CONSTANTS Node,      \* the nodes
          Leader,    \* the leader
          Quorum,    \* the quorums; any two intersect
          MaxLength  \* a bound on log length, for TLC

VARIABLES length,  \* length[n]: the number of entries in the log of n
          sent,    \* sent[n]: the number that the leader has sent to n
          acked,   \* acked[n]: the number that n has acknowledged
          commit   \* the leader's commit index

vars == <<length, sent, acked, commit>>

Follower == Node \ {Leader}

Init ==
  /\ length = [n \in Node |-> 0]
  /\ sent = [n \in Follower |-> 0]
  /\ acked = [n \in Follower |-> 0]
  /\ commit = 0

\* The leader appends an entry from a client.
Append ==
  /\ length[Leader] < MaxLength
  /\ length' = [length EXCEPT ![Leader] = @ + 1]
  /\ UNCHANGED <<sent, acked, commit>>

\* The leader sends its outstanding entries to n.
Send(n) ==
  /\ sent' = [sent EXCEPT ![n] = length[Leader]]
  /\ UNCHANGED <<length, acked, commit>>

\* Node n stores the entries that were sent to it.
Receive(n) ==
  /\ length' = [length EXCEPT ![n] = sent[n]]
  /\ UNCHANGED <<sent, acked, commit>>

\* The leader receives a new acknowledgement of i entries from n.
Acknowledge(n, i) ==
  /\ i \in acked[n] + 1..length[n]
  /\ acked' = [acked EXCEPT ![n] = i]
  /\ UNCHANGED <<length, sent, commit>>

\* The leader commits i entries, which a quorum has stored.
Commit(i) ==
  /\ i \in commit + 1..length[Leader]
  /\ \E Q \in Quorum : \A n \in Q \ {Leader} : acked[n] >= i
  /\ commit' = i
  /\ UNCHANGED <<length, sent, acked>>

Next == \/ Append
        \/ \E n \in Follower : Send(n) \/ Receive(n) \/ \E i \in 1..MaxLength : Acknowledge(n, i)
        \/ \E i \in 1..MaxLength : Commit(i)

\* Every committed entry is stored by a quorum.
Durable == \E Q \in Quorum : \A n \in Q : length[n] >= commit
=============================================================================
