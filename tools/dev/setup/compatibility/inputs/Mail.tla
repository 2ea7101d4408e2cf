---- MODULE Mail ----
\* The proof of Delivery needs more than the first strategy, so `synod prove --record` has something to record.
CONSTANT User
VARIABLES sent, read
Init == sent = {} /\ read = {}
Send(u, v) == sent' = sent \cup {[from |-> u, to |-> v]} /\ UNCHANGED read
Read(m) == read' = read \cup {m.to} /\ UNCHANGED sent
Next == (\E u, v \in User : Send(u, v)) \/ (\E m \in sent : Read(m))
Spec == Init /\ [][Next]_<<sent, read>>
Inv == /\ sent \subseteq [from : User, to : User]
       /\ read \subseteq User
       /\ \A v \in read : \E u \in User : [from |-> u, to |-> v] \in sent
THEOREM Delivery == Spec => []Inv
====
