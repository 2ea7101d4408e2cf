---- MODULE Replaced ----
(* The cfg file gives another module's operators other meanings than this module's own ones of the same names. *)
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
