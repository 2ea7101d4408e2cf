--------------------------- MODULE Configurations ---------------------------
(***************************************************************************)
(* The abstract specification of a replicated log with membership changes. *)
(* A configuration consists of a number and a set of members, and has its  *)
(* own log. The first stop command in that log ends the configuration and  *)
(* specifies the next. Commands after it are ignored. Clients observe a    *)
(* single append-only log.                                                 *)
(*                                                                         *)
(* Members specifies how machines move from one configuration to the next. *)
(***************************************************************************)
EXTENDS Naturals, Sequences

CONSTANTS Value,        \* the client commands
          Group,        \* the possible memberships of a configuration
          First,        \* the membership of the first configuration
          LastNumber,   \* the highest configuration number
          MaxLen        \* the maximum length of each log; both bounds keep
                        \* the model finite

VARIABLE logs           \* logs[c]: the commands decided in configuration c

Configuration == [number : 1..LastNumber, members : Group]

Initial == [number |-> 1, members |-> First]

(***************************************************************************)
(* A stop command is represented by the next configuration. Its number is  *)
(* one higher, so a configuration that has ended is never resumed.         *)
(***************************************************************************)
Stop(c) == {d \in Configuration : d.number = c.number + 1}

Stops(c) == {i \in 1..Len(logs[c]) : logs[c][i] \in Configuration}

Ended(c) == Stops(c) # {}

End(c) == CHOOSE i \in Stops(c) : \A j \in Stops(c) : i <= j

NextOf(c) == logs[c][End(c)]

Started(c) == \/ c = Initial
              \/ \E d \in Configuration : Ended(d) /\ NextOf(d) = c
-----------------------------------------------------------------------------
Init == logs = [c \in Configuration |-> <<>>]

(***************************************************************************)
(* As in Log, Next may decide several commands in one step, whereas        *)
(* NextOne decides one at a time.                                          *)
(***************************************************************************)
Next == \E c \in Configuration :
           /\ Started(c)
           /\ \E n \in 1..(MaxLen - Len(logs[c])) :
                 \E new \in [1..n -> Value \cup Stop(c)] :
                    logs' = [logs EXCEPT ![c] = logs[c] \o new]

Spec == Init /\ [][Next]_logs

Decide(c, v) ==
   /\ Started(c)
   /\ v \in Value \cup Stop(c)
   /\ Len(logs[c]) < MaxLen
   /\ logs' = [logs EXCEPT ![c] = Append(logs[c], v)]

NextOne == \E c \in Configuration, v \in Value \cup Configuration :
              Decide(c, v)

SpecOne == Init /\ [][NextOne]_logs

THEOREM SpecOne => Spec
-----------------------------------------------------------------------------
(***************************************************************************)
(* The combined log: the log of c up to its stop command, followed by the  *)
(* logs of its successors, for at most n configurations in total.          *)
(***************************************************************************)
Part(c) == IF Ended(c) THEN SubSeq(logs[c], 1, End(c)) ELSE logs[c]

RECURSIVE From(_, _)
From(c, n) == IF n > 1 /\ Ended(c) THEN Part(c) \o From(NextOf(c), n - 1)
              ELSE Part(c)

L == INSTANCE Log WITH Command <- Value \cup Configuration,
                       MaxLen <- LastNumber * MaxLen,
                       log <- From(Initial, LastNumber)

(***************************************************************************)
(* A log may contain two stop commands whose configurations have disjoint  *)
(* quorums. Only one of those configurations is started.                   *)
(***************************************************************************)
OneSuccessor == \A c, d \in Configuration :
                   /\ c.number = d.number
                   /\ logs[c] # <<>> /\ logs[d] # <<>>
                   => c = d

THEOREM Spec => []OneSuccessor /\ L!Spec

(***************************************************************************)
(* If each log grows by one command at a time, so does the combined log.   *)
(* Log!Spec alone would allow appending commands decided long before.      *)
(***************************************************************************)
ByOne == L!SpecOne

THEOREM SpecOne => ByOne
-----------------------------------------------------------------------------
(* Seeded bugs. Each overrides one definition: Stop <- StopToAny.          *)

(* A stop command may specify a configuration that has already ended.      *)
StopToAny(c) == Configuration \ {c}

(* Every stop command in a log starts a configuration, not just the first. *)
StartedByAny(c) ==
   \/ c = Initial
   \/ \E d \in Configuration : \E i \in Stops(d) : logs[d][i] = c

(* Commands decided after the stop command are part of the log.            *)
PartWithRest(c) == logs[c]
=============================================================================
