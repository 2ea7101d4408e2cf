-------------------------- MODULE MCFormatVersions --------------------------
(* Two members, three entries, and any number of crashes and downgrades.   *)
EXTENDS FormatVersions
=============================================================================
