----------------------------- MODULE MCLogByOne -----------------------------
(* Logs of at most two commands, which grow by one command at a time.      *)
EXTENDS Log
=============================================================================
