---- MODULE MessageBag ----
\* Eight sites broadcast their versions over a network that reorders messages.
\* The bag is a function to counts. The operators of the module Bags would rebuild it at every step.
EXTENDS Naturals, TLC
VARIABLES network, version

Site == 1..8

Init == /\ network = <<>>
        /\ version = [s \in Site |-> 0]

Copies(m) == IF m \in DOMAIN network THEN network[m] ELSE 0
With(messages) == [m \in messages |-> Copies(m) + 1] @@ network
Without(m) == IF network[m] > 1 THEN [network EXCEPT ![m] = @ - 1]
              ELSE [other \in DOMAIN network \ {m} |-> network[other]]

Publish(site) ==
  /\ version' = [version EXCEPT ![site] = @ + 1]
  /\ network' = With({[to |-> t, from |-> site, value |-> version[site] + 1] : t \in Site \ {site}})

Receive(site, from, value) ==
  LET message == [to |-> site, from |-> from, value |-> value] IN
  /\ Copies(message) > 0
  /\ version' = [version EXCEPT ![site] = IF value > @ THEN value ELSE @]
  /\ network' = Without(message)

Next == \E site \in Site : Publish(site) \/ \E from \in Site, value \in Nat : Receive(site, from, value)

TypeOK == version \in [Site -> Nat]
====
