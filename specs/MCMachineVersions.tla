-------------------------- MODULE MCMachineVersions --------------------------
(* One member and one that joins, two entries, and any number of restarts. *)
EXTENDS MachineVersions
=============================================================================
