------------------------------ MODULE MCLeases ------------------------------
(* Two members, and any number of elections, restarts and renewals.        *)
EXTENDS Leases
=============================================================================
