----------------------------- MODULE ViewServer -----------------------------
(***************************************************************************)
(* Primary-backup replication. The primary answers only with a value that  *)
(* the backup has acknowledged. A view server monitors both nodes. When it *)
(* suspects that one has failed, it appoints the other to serve alone.     *)
(*                                                                         *)
(* If Asked is TRUE, every answer requires a live view server. If Guess is *)
(* FALSE, failure detection is perfect: only crashed nodes are suspected.  *)
(***************************************************************************)
EXTENDS Study

CONSTANTS Primary, Backup,
          Views,        \* the view servers
          Asked, Guess

VARIABLES value,        \* value[s]: the value that primary or backup s stores
          view,         \* view[w]: the node that w appointed to serve alone
          knows         \* knows[s]: the node that s believes to serve alone

vars == <<value, view, knows, common>>

Pair == {Primary, Backup}

Other(s) == IF s = Primary THEN Backup ELSE Primary

Together(s) == knows[s] = None

Serves(s) == IF Together(s) THEN s = Primary ELSE knows[s] = s

Decided == IF Asked /\ Views \cap Up = {} THEN {}
           ELSE {value[s] : s \in {t \in Pair \cap Up : Serves(t)}} \ {None}

(* Node n receives proposal v, either as the backup, to which the primary  *)
(* forwards it, or as a node that serves alone.                            *)
Propose(n, v) == /\ n \in Pair \cap Up
                 /\ v \in proposed
                 /\ value[n] = None
                 /\ \/ knows[n] = n
                    \/ /\ n = Backup
                       /\ Primary \in Up
                       /\ Together(Primary) /\ Together(Backup)
                 /\ value' = [value EXCEPT ![n] = v]
                 /\ UNCHANGED <<view, knows, common>>

(* Node n receives a message from m. Either the backup acknowledges the    *)
(* value to the primary, or a view server announces who serves alone.      *)
Hear(n, m) == \/ /\ n = Primary /\ m = Backup /\ n \in Up
                 /\ Together(n) /\ value[n] = None /\ value[m] # None
                 /\ value' = [value EXCEPT ![n] = value[m]]
                 /\ UNCHANGED <<view, knows, common>>
              \/ /\ n \in Pair \cap Up /\ m \in Views
                 /\ Together(n) /\ view[m] # None
                 /\ knows' = [knows EXCEPT ![n] = view[m]]
                 /\ UNCHANGED <<value, view, common>>

(* View server n times out waiting for m, and appoints the other node to   *)
(* serve alone.                                                            *)
TimeOut(n, m) == /\ n \in Views \cap Up /\ m \in Pair
                 /\ Guess \/ m \in crashed
                 /\ view[n] = None
                 /\ view' = [view EXCEPT ![n] = Other(m)]
                 /\ UNCHANGED <<value, knows, common>>

(* A client queries a serving node and gets v.                             *)
Query(v) == v \in Decided /\ Answer(v) /\ UNCHANGED <<value, view, knows>>

(* Node n crashes.                                                         *)
Crash(n) == Fail(n) /\ UNCHANGED <<value, view, knows>>

Init == /\ Start
        /\ value = [s \in Pair |-> None]
        /\ view = [w \in Views |-> None]
        /\ knows = [s \in Pair |-> None]

Next == \/ \E n \in Node, v \in Value : Propose(n, v)
        \/ \E n, m \in Node : Hear(n, m)
        \/ \E n, m \in Node : TimeOut(n, m)
        \/ \E v \in Value : Query(v)
        \/ \E n \in Node : Crash(n)

Spec == /\ Init /\ [][Next]_vars
        /\ WF_vars(\E n \in Node, v \in Value : Propose(n, v))
        /\ WF_vars(\E n, m \in Node : Hear(n, m))
        /\ WF_vars(\E n, m \in Node : TimeOut(n, m))
        /\ WF_vars(\E v \in Value : Query(v))
=============================================================================
