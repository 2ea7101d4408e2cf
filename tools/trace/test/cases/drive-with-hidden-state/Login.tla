---- MODULE Login ----
VARIABLES online, wasOnline
Init == online = FALSE /\ wasOnline = FALSE
Connect == ~online /\ online' = TRUE /\ wasOnline' = TRUE
Disconnect == online /\ online' = FALSE /\ UNCHANGED wasOnline
Next == Connect \/ Disconnect
====
