---- MODULE Quantified ----
(* Each process reaches the front of the queue: fairness and properties under \A and \E. *)
EXTENDS Naturals, Sequences
CONSTANT Guests
VARIABLES queue, served
vars == <<queue, served>>
Init == queue = <<>> /\ served = {}
Come(g) == g \notin served /\ (\A i \in 1..Len(queue) : queue[i] # g) /\ queue' = Append(queue, g) /\ UNCHANGED served
Serve(g) == queue # <<>> /\ Head(queue) = g /\ queue' = Tail(queue) /\ served' = served \union {g}
Leave(g) == served # {} /\ g \in served /\ served' = served \ {g} /\ UNCHANGED queue
Next == \E g \in Guests : Come(g) \/ Serve(g) \/ Leave(g)
Spec == Init /\ [][Next]_vars /\ \A g \in Guests : WF_vars(Come(g)) /\ WF_vars(Serve(g))
EachServed == \A g \in Guests : <>(g \in served)
OneStays == \E g \in Guests : <>[](g \in served)
====
