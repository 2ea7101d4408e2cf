---- MODULE Channels ----
\* Eight sites broadcast their versions over FIFO channels.
EXTENDS Naturals, Sequences
VARIABLES channel, version

Site == 1..8

Init == /\ channel = [s \in Site |-> [t \in Site |-> <<>>]]
        /\ version = [s \in Site |-> 0]

Publish(site) ==
  /\ version' = [version EXCEPT ![site] = @ + 1]
  /\ channel' = [channel EXCEPT ![site] = [t \in Site |-> IF t = site THEN <<>> ELSE Append(@[t], version'[site])]]

Receive(site, from, value) ==
  /\ channel[from][site] # <<>>
  /\ Head(channel[from][site]) = value
  /\ version' = [version EXCEPT ![site] = IF value > @ THEN value ELSE @]
  /\ channel' = [channel EXCEPT ![from][site] = Tail(@)]

Next == \E site \in Site : Publish(site) \/ \E from \in Site, value \in Nat : Receive(site, from, value)

TypeOK == version \in [Site -> Nat]
====
