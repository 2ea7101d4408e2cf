--------------------------------- MODULE Lock ---------------------------------
(* A fair readers-writer lock: requests are granted in order of arrival.     *)
(* The actions have the names of the class's methods.                        *)
EXTENDS Sequences
CONSTANT Client
VARIABLES holders, waiting
vars == <<holders, waiting>>

Request(client, mode) == [client |-> client, mode |-> mode]
Compatible(requests) == \A a, b \in requests : a = b \/ (a.mode = "read" /\ b.mode = "read")

RECURSIVE Granted(_, _)
Granted(held, queue) == IF queue # <<>> /\ Compatible(held \cup {Head(queue)})
                        THEN Granted(held \cup {Head(queue)}, Tail(queue))
                        ELSE [held |-> held, queue |-> queue]

Grant(held, queue) == holders' = Granted(held, queue).held /\ waiting' = Granted(held, queue).queue

Enqueue(client, mode) == /\ \A r \in holders : r.client # client
                         /\ \A i \in DOMAIN waiting : waiting[i].client # client
                         /\ Grant(holders, Append(waiting, Request(client, mode)))

Init == holders = {} /\ waiting = <<>>

read(client) == Enqueue(client, "read")

write(client) == Enqueue(client, "write")

release(client) == /\ \E r \in holders : r.client = client
                   /\ Grant({r \in holders : r.client # client}, waiting)

cancel(client) == /\ \E i \in DOMAIN waiting : waiting[i].client = client
                  /\ Grant(holders, SelectSeq(waiting, LAMBDA r : r.client # client))

downgrade(client) == /\ Request(client, "write") \in holders
                     /\ Grant({Request(client, "read")}, waiting)

Next == \E client \in Client : \/ read(client) \/ write(client) \/ release(client)
                               \/ cancel(client) \/ downgrade(client)

Spec == Init /\ [][Next]_vars

MutualExclusion == Compatible(holders)
NoNeedlessWait == waiting # <<>> => ~Compatible(holders \cup {Head(waiting)})
===============================================================================
