---- MODULE Count ----
EXTENDS Naturals, TLC
VARIABLE n
ASSUME TLCSet(7, 0) /\ TLCSet(9, "same")
Init == n = 0
Next == TLCSet(7, TLCGet(7) + 1) /\ n' = (n + 1) % 3
Counted == TLCGet("all") = (7 :> <<3>> @@ 9 :> <<"same">>)
====
