---- MODULE Front ----
EXTENDS Naturals, Sequences, TLC
VARIABLE queue
Checked(condition, value) == IF Assert(condition, "the queue is empty") THEN value ELSE value
Init == queue = <<1>>
Next == queue' = Checked(queue # <<>>, Tail(queue))
====
