---- MODULE Lossy ----
EXTENDS Naturals
VARIABLES next, net, received
Init == next = 1 /\ net = {} /\ received = 0
Send(n) == n = next /\ next' = n + 1 /\ net' = net \cup {n} /\ UNCHANGED received
Receive(n) == n \in net /\ net' = net \ {n} /\ received' = received + 1 /\ UNCHANGED next
Drop == \E n \in net : net' = net \ {n} /\ UNCHANGED <<next, received>>
Next == Drop \/ Send(next) \/ \E n \in net : Receive(n)
TypeOK == net \subseteq Nat /\ received < next
====
