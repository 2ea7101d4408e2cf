------------------------- MODULE ObservedPaxosTrace -------------------------
(***************************************************************************)
(* The model on which traces of ObservedPaxos are validated, one slot at a *)
(* time. The validator supplies the state of that slot, the next line, and *)
(* the parts of the other variables that the line can read.                *)
(*                                                                         *)
(* ObservedPaxosTrace.cfg substitutes other representations of the ballots *)
(* and the quorums. The rules and the actions are unchanged. The header of *)
(* the trace supplies the remaining constants.                             *)
(***************************************************************************)
EXTENDS ObservedPaxosRules, FiniteSets, Sequences

(***************************************************************************)
(* The quorums of ObservedPaxos, counted so that they need not be          *)
(* enumerated. Besides Quorum1, any Size1 of the initial acceptors are a   *)
(* quorum. The validator checks that the quorums intersect.                *)
(***************************************************************************)
CONSTANTS InitialAcceptor, Quorum1, Quorum2, Size1, Size2

HasQuorum(A, size, Quorum) ==
   Cardinality(A \cap InitialAcceptor) >= size \/ \E Q \in Quorum : Q \subseteq A

HasMajority(A, M) == 2 * Cardinality(A \cap M) > Cardinality(M)

TraceCanElect(A, M) ==
   IF M = Initial THEN HasQuorum(A, Size1, Quorum1) ELSE HasMajority(A, M)
TraceCanChoose(A, M) ==
   IF M = Initial THEN HasQuorum(A, Size2, Quorum2) ELSE HasMajority(A, M)
TraceCanBlock(A, M) ==
   IF M = Initial THEN HasQuorum(A, Size1, Quorum1) ELSE ~HasMajority(M \ A, M)

TraceIsMember(a, M) == a \in IF M = Initial THEN InitialAcceptor ELSE M

(***************************************************************************)
(* Integers have 32 bits and strings have no order, so a ballot is encoded *)
(* as a sequence of integers, in lexicographic order.                      *)
(***************************************************************************)
TraceNoBallot == <<>>
TraceBelow(b, c) ==
   /\ b # c
   /\ \E i \in 1..Len(c) :
         /\ i > Len(b) \/ b[i] < c[i]
         /\ \A j \in 1..(i - 1) : j <= Len(b) /\ b[j] = c[j]
-----------------------------------------------------------------------------
(***************************************************************************)
(* With "OneLog" in the header, the groups continue one log, and a Decide  *)
(* line is this action. The validator supplies the values that any group   *)
(* has decided in the slot. Chosen values are not compared, because a      *)
(* group may choose one after its stop sign, and discard it.               *)
(***************************************************************************)
GroupsAgree(v, decided) == decided \subseteq {v}

DecideInOneLog(node, slot, value, decided) ==
   /\ Decide(node, slot, value)
   /\ Rule("GroupsAgree", GroupsAgree(value, decided))

\* Precedes a promise that has a report, once for each slot that it concerns.
Report(node, slot, ballot, reported, decided) ==
   /\ Rule("ReportsHighestVote",
           ReportsHighestVote(node, slot, ballot, reported, decided))
   /\ UNCHANGED vars
-----------------------------------------------------------------------------
VARIABLES action, params

TraceInit == Init /\ action = "" /\ params = <<>>

TraceNext ==
   /\ CASE action = "Request"    -> Request(params[1], params[2])
        [] action = "Promise"    -> Promise(params[1], params[2], params[3])
        [] action = "PromiseAll" -> PromiseAll(params[1], params[2])
        [] action = "Propose"    -> Propose(params[1], params[2], params[3], params[4])
        [] action = "Accept"     -> Accept(params[1], params[2], params[3], params[4])
        [] action = "Decide"     -> Decide(params[1], params[2], params[3])
        [] action = "Configure"  -> Configure(params[1], params[2], params[3])
        [] action = "DecideInOneLog" ->
              DecideInOneLog(params[1], params[2], params[3], params[4])
        [] action = "Report" ->
              Report(params[1], params[2], params[3], params[4], params[5])
   /\ UNCHANGED <<action, params>>
=============================================================================
