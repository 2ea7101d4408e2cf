-------------------------------- MODULE Log ---------------------------------
(***************************************************************************)
(* The abstract specification of a replicated log: an append-only sequence *)
(* of commands. Log is to a sequence what Consensus is to a single value.  *)
(*                                                                         *)
(* One step may append several commands, because slots can be chosen in    *)
(* any order. When the last gap before a run of chosen slots is filled,    *)
(* all of those slots join the log at once.                                *)
(***************************************************************************)
EXTENDS Naturals, Sequences

CONSTANTS Command,      \* the commands that may be proposed
          MaxLen        \* a bound on the length, so that the model is finite

VARIABLE log            \* the sequence of decided commands

Lists(n) == [1..n -> Command]     \* the sequences of n commands

TypeOK == \E n \in 0..MaxLen : log \in Lists(n)
-----------------------------------------------------------------------------
Init == log = <<>>

Next == \E n \in 1..(MaxLen - Len(log)) :
           \E new \in Lists(n) : log' = log \o new

Spec == Init /\ [][Next]_log
-----------------------------------------------------------------------------
(***************************************************************************)
(* Replicas execute one command at a time, so the log of the most advanced *)
(* replica grows by one command per step.                                  *)
(***************************************************************************)
NextOne == \E c \in Command : Len(log) < MaxLen /\ log' = Append(log, c)

SpecOne == Init /\ [][NextOne]_log

THEOREM SpecOne => Spec
=============================================================================
