---- MODULE Replaced ----
(* The cfg file overrides another module's operators differently from this module's operators of the same names. *)
EXTENDS Naturals
VARIABLE books
Room == 1
Four == 4
S == INSTANCE Counted
Init == S!Init
Next == S!Next
Few == books <= 4
Fewer == books <= 2
====
