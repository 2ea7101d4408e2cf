---- MODULE Depth ----
EXTENDS Naturals, TLC
VARIABLE n
Level == TLCGet("level")
After(e) == e'
Init == n = 1
Next == /\ n < 3
        /\ n' = Level'
        /\ Assert(After(Level) = Level + 1, "parameter")
        /\ LET l == Level IN Assert(l + 1 = l', "LET")
Tracks == n = Level
Deeper == [][Level' = Level + 1]_n
====
