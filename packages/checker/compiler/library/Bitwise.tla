---- MODULE Bitwise ----
LOCAL INSTANCE Integers
LOCAL INSTANCE FiniteSetsExt

\* Bitwise AND.
a & b == MapThenSumSet(LAMBDA i : 2 ^ i * ((a \div 2 ^ i) % 2) * ((b \div 2 ^ i) % 2), 0..30)

a | b == a + (b - (a & b))

a ^^ b == (a | b) - (a & b)

shiftR(n, places) == IF places > 30 THEN 0 ELSE n \div 2 ^ places

\* The complement of n, up to its highest set bit.
Not(n) == IF n < 0 THEN 0 ELSE FoldSet(LAMBDA i, filled : filled | shiftR(n, i), 0, 0..30) - n
====
