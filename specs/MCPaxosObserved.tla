-------------------------- MODULE MCPaxosObserved ---------------------------
(* ObservedPaxos accepts every run of Paxos, with no rule waived: each     *)
(* message is a line, and a learner may decide whatever is chosen.         *)
EXTENDS Paxos

Promised(a) == {m.bal : m \in {n \in msgs : n.type = "1b" /\ n.acc = a}}
Highest(B) == CHOOSE b \in B \cup {-1} : \A c \in B : c <= b

Decree ==
   [maxBal   |-> [a \in Acceptor |-> Highest(Promised(a))],
    promised |-> [a \in Acceptor |-> Promised(a)],
    maxVBal  |-> maxVBal,
    voted    |-> votes,
    proposed |-> {<<m.bal, m.val, {}>> : m \in {n \in msgs : n.type = "2a"}},
    chosen   |-> V!chosen,
    behind   |-> {}]

O == INSTANCE ObservedPaxosMembers WITH
        Node <- {"p"}, Quorum1 <- Quorum, Quorum2 <- Quorum, Slot <- {1},
        FirstBallot <- -1, NoOp <- Value, Waived <- {}, slots <- <<Decree>>,
        floor <- [a \in Acceptor |-> -1],
        promisedAll <- [a \in Acceptor |-> {}], requested <- {},
        configured <- {}, members <- <<{}>>

Reported(m) == IF m.mbal = -1 THEN {} ELSE {<<m.mbal, m.mval>>}

Logs(m) == CASE m.type = "1a" -> UNCHANGED Decree
             [] m.type = "1b" ->
                   /\ O!Promise(m.acc, 1, m.bal)
                   /\ O!ReportsHighestVote(m.acc, 1, m.bal, Reported(m), {})
             [] m.type = "2a" -> O!Propose("p", 1, m.bal, m.val)
             [] m.type = "2b" -> O!Accept(m.acc, 1, m.bal, m.val)

ImplementsObserved == O!Init /\ [][\E m \in msgs' \ msgs : Logs(m)]_vars
=============================================================================
