---- MODULE MessageBag ----
\* Eight sites broadcast their versions over a network that reorders messages.
EXTENDS Naturals, Bags
VARIABLES network, version

Site == 1..8

Init == /\ network = EmptyBag
        /\ version = [s \in Site |-> 0]

Publish(site) ==
  /\ version' = [version EXCEPT ![site] = @ + 1]
  /\ network' = network (+) SetToBag({[to |-> t, from |-> site, value |-> version[site] + 1] : t \in Site \ {site}})

Receive(site, from, value) ==
  LET message == [to |-> site, from |-> from, value |-> value] IN
  /\ BagIn(message, network)
  /\ version' = [version EXCEPT ![site] = IF value > @ THEN value ELSE @]
  /\ network' = network (-) SetToBag({message})

Next == \E site \in Site : Publish(site) \/ \E from \in Site, value \in Nat : Receive(site, from, value)

TypeOK == version \in [Site -> Nat]
====
