------------------------------ MODULE Clients -------------------------------
(***************************************************************************)
(* The client's view of a replicated service, independent of the number of *)
(* replicas. Each call takes effect at a single point between its          *)
(* invocation and its response, and no call takes effect twice. This is    *)
(* linearizability, written as a specification.                            *)
(*                                                                         *)
(* A call without a response has an unknown outcome: it may take effect at *)
(* any later time, or never. Such a call simply has no response step.      *)
(*                                                                         *)
(* The object is modelled as the sequence of writes that have taken        *)
(* effect. The state of any other object is a function of that sequence.   *)
(***************************************************************************)
EXTENDS Naturals, Sequences, FiniteSets

CONSTANTS Write,        \* calls that modify the object; each is made once
          Read          \* calls that read the object

VARIABLES done,         \* the sequence of writes that have taken effect
          call,         \* call[c]: the status of c, as known to its client
          seen          \* seen[r]: Len(done) when r was invoked; after the
                        \* response, the number of writes that r observed

vars == <<done, call, seen>>

TookEffect(w) == \E n \in 1..Len(done) : done[n] = w

Init == /\ done = <<>>
        /\ call = [c \in Write \cup Read |-> "new"]
        /\ seen = [r \in Read |-> 0]
-----------------------------------------------------------------------------
Begin(c) ==
   /\ call[c] = "new"
   /\ call' = [call EXCEPT ![c] = "begun"]
   /\ seen' = [r \in Read |-> IF r = c THEN Len(done) ELSE seen[r]]
   /\ UNCHANGED done

TakeEffect(w) ==
   /\ call[w] = "begun"
   /\ ~ TookEffect(w)
   /\ done' = Append(done, w)
   /\ UNCHANGED <<call, seen>>

(***************************************************************************)
(* The response to a write depends only on its position in the sequence.   *)
(***************************************************************************)
AnswerWrite(w) ==
   /\ call[w] = "begun"
   /\ TookEffect(w)
   /\ call' = [call EXCEPT ![w] = "answered"]
   /\ UNCHANGED <<done, seen>>

(***************************************************************************)
(* A read returns the state of the object at some point since the read was *)
(* invoked. Returning an older state would be a stale read.                *)
(***************************************************************************)
AnswerRead(r, n) ==
   /\ call[r] = "begun"
   /\ n \in seen[r]..Len(done)
   /\ call' = [call EXCEPT ![r] = "answered"]
   /\ seen' = [seen EXCEPT ![r] = n]
   /\ UNCHANGED done

(***************************************************************************)
(* A write may be rejected, and its client notified. A rejected write has  *)
(* not taken effect and never will.                                        *)
(***************************************************************************)
Refuse(w) ==
   /\ call[w] = "begun"
   /\ ~ TookEffect(w)
   /\ call' = [call EXCEPT ![w] = "refused"]
   /\ UNCHANGED <<done, seen>>

Next == \/ \E c \in Write \cup Read : Begin(c)
        \/ \E w \in Write : TakeEffect(w) \/ AnswerWrite(w) \/ Refuse(w)
        \/ \E r \in Read, n \in 0..Cardinality(Write) : AnswerRead(r, n)

Spec == Init /\ [][Next]_vars
-----------------------------------------------------------------------------
Once == \A m, n \in 1..Len(done) : done[m] = done[n] => m = n

Told == \A w \in Write : /\ call[w] = "answered" => TookEffect(w)
                         /\ call[w] = "refused" => ~ TookEffect(w)

L == INSTANCE Log WITH Command <- Write, log <- done,
                       MaxLen <- Cardinality(Write)

THEOREM Spec => []Once /\ []Told /\ L!SpecOne
=============================================================================
