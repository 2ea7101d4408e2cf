---- MODULE Booking ----
EXTENDS FiniteSets, Naturals
CONSTANTS Guest, Seats
VARIABLE booked

Init == booked = {}

Book(guest) == /\ guest \notin booked
               /\ Cardinality(booked) < Seats
               /\ booked' = booked \cup {guest}

Cancel(guest) == /\ guest \in booked
                 /\ booked' = booked \ {guest}

Next == \E guest \in Guest : Book(guest) \/ Cancel(guest)
====
