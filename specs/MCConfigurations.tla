-------------------------- MODULE MCConfigurations --------------------------
(* Up to three configurations, each with one of two memberships and a log  *)
(* of at most two commands.                                                *)
EXTENDS Configurations
=============================================================================
