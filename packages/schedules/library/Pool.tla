-------------------------------- MODULE Pool --------------------------------
(* A pool of at most `limit` resources, such as connections. Each is lent   *)
(* to one client at a time, and no client waits while it could be served.   *)
EXTENDS Naturals, FiniteSets

Client == STRING
Resource == STRING
Size == Nat

VARIABLES limit, waiting, opening, free, lent
vars == <<limit, waiting, opening, free, lent>>

resources == opening \cup free \cup lent

Init == limit = 1 /\ waiting = {} /\ opening = {} /\ free = {} /\ lent = {}

SetLimit(size) == limit' = size /\ UNCHANGED <<waiting, opening, free, lent>>

Request(client) == /\ client \notin waiting
                   /\ waiting' = waiting \cup {client}
                   /\ UNCHANGED <<limit, opening, free, lent>>

Grant(client, resource) == /\ client \in waiting
                           /\ resource \in free
                           /\ waiting' = waiting \ {client}
                           /\ free' = free \ {resource}
                           /\ lent' = lent \cup {resource}
                           /\ UNCHANGED <<limit, opening>>

Reject(client) == /\ client \in waiting
                  /\ waiting' = waiting \ {client}
                  /\ UNCHANGED <<limit, opening, free, lent>>

Release(resource) == /\ resource \in lent
                     /\ lent' = lent \ {resource}
                     /\ free' = free \cup {resource}
                     /\ UNCHANGED <<limit, waiting, opening>>

Open(resource) == /\ resource \notin resources
                  /\ Cardinality(resources) < limit
                  /\ opening' = opening \cup {resource}
                  /\ UNCHANGED <<limit, waiting, free, lent>>

Opened(resource, ok) == /\ resource \in opening
                        /\ opening' = opening \ {resource}
                        /\ free' = IF ok THEN free \cup {resource} ELSE free
                        /\ UNCHANGED <<limit, waiting, lent>>

Close(resource) == /\ resource \in free
                   /\ free' = free \ {resource}
                   /\ UNCHANGED <<limit, waiting, opening, lent>>

Drained == resources = {} /\ UNCHANGED vars

Idle == /\ waiting # {} => opening # {} \/ Cardinality(lent) >= limit
        /\ UNCHANGED vars

Next == \/ \E size \in Size : SetLimit(size)
        \/ \E client \in Client : Request(client) \/ Reject(client)
        \/ \E client \in Client, resource \in Resource : Grant(client, resource)
        \/ \E resource \in Resource : \/ Open(resource) \/ Release(resource) \/ Close(resource)
                                      \/ \E ok \in BOOLEAN : Opened(resource, ok)
        \/ Drained
        \/ Idle

Consistent == free \cap lent = {} /\ opening \cap (free \cup lent) = {}

(* Only lowering the limit can leave too many resources. *)
WithinLimit == Cardinality(resources) <= limit
Safe == [][WithinLimit /\ limit' >= limit => WithinLimit']_vars
=============================================================================
