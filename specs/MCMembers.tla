----------------------------- MODULE MCMembers ------------------------------
(* Member a1 is replaced by a3. The old configuration has two leaders.     *)
EXTENDS Members
ImplementsChain == C!Spec
=============================================================================
