-------------------------- MODULE MultiPaxosProof ---------------------------
(***************************************************************************)
(* The lemmas from which `synod prove' derives the theorem Implementation  *)
(* of MultiPaxos: that it refines Log.                                     *)
(***************************************************************************)
EXTENDS MultiPaxos

THEOREM Inductive == Spec => []InductiveInv

THEOREM Safety == Spec => []Agreement

(***************************************************************************)
(* The refinement of Log is proved in stages. Each theorem describes the   *)
(* steps of one operator (Chosen, Ready, log), so that the next theorem    *)
(* does not need that operator's definition.                               *)
(***************************************************************************)
THEOREM Stability ==
           Spec => [][\A s \in Slot : Chosen(s) \subseteq Chosen(s)']_vars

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
