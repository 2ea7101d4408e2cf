------------------------- MODULE ReplicatedLogProof -------------------------
(***************************************************************************)
(* The inductive invariant of ReplicatedLog, and its theorems in an order  *)
(* in which `synod prove' proves them.                                     *)
(***************************************************************************)
EXTENDS ReplicatedLog

Voted(a, b, s, v) ==
   [type |-> "2b", acc |-> a, bal |-> b, slot |-> s, val |-> v] \in msgs

IsVote(a, s, r) == r = NoVote \/ Voted(a, r.bal, s, r.val)

(***************************************************************************)
(* These are the invariants of MultiPaxos, except that an acceptor and its *)
(* 1b messages account only for its votes in the slots above base.         *)
(***************************************************************************)
AcceptorInv ==
   \A a \in Acceptor, s \in Slot :
      /\ accepted[a][s].bal <= maxBal[a]
      /\ IsVote(a, s, accepted[a][s])

Phase1bInv ==
   \A m \in msgs :
      m.type = "1b" =>
         /\ m.bal <= maxBal[m.acc]
         /\ \A s \in Slot :
               m.votes[s].bal < m.bal /\ IsVote(m.acc, s, m.votes[s])
         /\ \A n \in msgs :
               n.type = "2b" /\ n.acc = m.acc /\ n.bal < m.bal /\ n.slot > m.base
                  => n.bal <= m.votes[n.slot].bal

Phase2aInv ==
   \A m \in msgs :
      m.type = "2a" => \E Q \in Quorum : V(m.slot)!ShowsSafeAt(Q, m.bal, m.val)

Phase2bInv ==
   \A m \in msgs :
      m.type = "2b" =>
         /\ m.bal <= maxBal[m.acc]
         /\ m.slot > base[m.acc] => m.bal <= accepted[m.acc][m.slot].bal
         /\ [type |-> "2a", bal |-> m.bal, slot |-> m.slot, val |-> m.val] \in msgs

InductiveInv ==
   /\ TypeOK
   /\ ForgottenExecuted
   /\ OneCommandPerBallot
   /\ AcceptorInv
   /\ Phase2bInv
   /\ Phase1bInv
   /\ Phase2aInv
   /\ NamedSafe

SnapshotsChosen ==
   \A m \in msgs :
      m.type = "snapshot" => \A s \in 1..Len(m.log) : m.log[s] \in Chosen(s)

ExecutionInv == SnapshotsChosen /\ ExecutedChosen

THEOREM Induction == Spec => []InductiveInv

THEOREM Safety == Spec => []Agreement

THEOREM Stability ==
           Spec => [][\A s \in Slot : Chosen(s) \subseteq Chosen(s)']_vars

THEOREM Execution == Spec => []ExecutionInv

THEOREM Invariance == Spec => []Inv
-----------------------------------------------------------------------------
(***************************************************************************)
(* The refinement of Log has the same stages as in MultiPaxosProof.        *)
(***************************************************************************)
THEOREM NoGaps ==
           Spec => /\ [](\A s \in Ready : /\ s \in Slot
                                          /\ Chosen(s) # {}
                                          /\ 1..s \subseteq Ready)
                   /\ [][Ready \subseteq Ready']_vars

(***************************************************************************)
(* L!Spec depends on LastSlot, which is undefined if Slot is empty or      *)
(* infinite. The hypothesis excludes both cases.                           *)
(***************************************************************************)
HasLastSlot == \E s \in Slot : \A t \in Slot : t <= s

THEOREM AppendOnly ==
           HasLastSlot /\ Spec =>
              /\ [](log \in Seq(Command) /\ Len(log) <= LastSlot)
              /\ [][/\ Len(log) <= Len(log')
                    /\ \A s \in 1..Len(log) : log'[s] = log[s]]_vars

THEOREM RefinesLog == HasLastSlot => (Spec => L!Spec)
=============================================================================
