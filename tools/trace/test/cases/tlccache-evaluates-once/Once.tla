---- MODULE Once ----
EXTENDS Naturals, TLC, TLCExt
VARIABLE n
ASSUME TLCSet(1, 0)
Size == TLCCache(IF TLCSet(1, TLCGet(1) + 1) THEN 3 ELSE 0, "size")
Init == n = 0
Next == n' = (n + 1) % Size
Cached == TLCGet(1) <= 1
====
