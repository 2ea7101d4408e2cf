------------------------------ MODULE Retries -------------------------------
(***************************************************************************)
(* Clients that retry a command within their session until they learn its  *)
(* outcome. Each command is still executed at most once: this module       *)
(* refines Clients.                                                        *)
(*                                                                         *)
(* A command that was sent may be appended to the log at any time and any  *)
(* number of times, even after the client has stopped waiting for it.      *)
(***************************************************************************)
EXTENDS Sessions

VARIABLE heard          \* heard[c]: the client's view of the status of command
                        \* c = <<s, n>>: "new", "begun", "answered", "refused"

Command == Session \X Number

RetryInit == Init /\ heard = [c \in Command |-> "new"]
-----------------------------------------------------------------------------
(***************************************************************************)
(* A client need not wait for responses to its earlier commands.           *)
(***************************************************************************)
Send(s, n) ==
   /\ heard[<<s, n>>] = "new"
   /\ index >= s
   /\ \A m \in 1..(n-1) : heard[<<s, m>>] # "new"
   /\ heard' = [heard EXCEPT ![<<s, n>>] = "begun"]
   /\ UNCHANGED machine

Arrive(s, n, f) ==
   /\ heard[<<s, n>>] # "new"
   /\ \A m \in 1..f : heard[<<s, m>>] = "answered"
   /\ Run(s, n, f)
   /\ UNCHANGED heard

(***************************************************************************)
(* The client learns the result, or that the session ended before the      *)
(* command ran. Otherwise it must retry, or the outcome remains unknown.   *)
(***************************************************************************)
Answer(s, n) ==
   /\ heard[<<s, n>>] = "begun"
   /\ answers[s][n] # 0
   /\ heard' = [heard EXCEPT ![<<s, n>>] = "answered"]
   /\ UNCHANGED machine

Refuse(s, n) ==
   /\ heard[<<s, n>>] = "begun"
   /\ state[s] = "ended"
   /\ n > last[s]
   /\ heard' = [heard EXCEPT ![<<s, n>>] = "refused"]
   /\ UNCHANGED machine

RetryNext ==
   \/ \E s \in Session, n \in Number : Send(s, n) \/ Answer(s, n) \/ Refuse(s, n)
   \/ \E s \in Session, n \in Number, f \in {0} \cup Number : Arrive(s, n, f)
   \/ \E s \in Session : /\ Open(s) \/ Renew(s) \/ Close(s) \/ Forget(s)
                         /\ UNCHANGED heard
   \/ \E s \in Session, i \in 1..MaxLen : Expire(s, i) /\ UNCHANGED heard

RetrySpec == RetryInit /\ [][RetryNext]_<<machine, heard>>
-----------------------------------------------------------------------------
C == INSTANCE Clients WITH Write <- Command, Read <- {},
                           done <- ran, call <- heard, seen <- <<>>

Linearizable == C!Spec

THEOREM RetrySpec => Linearizable
-----------------------------------------------------------------------------
(* Seeded bugs. Each overrides one definition: IsNext <- Anyone.           *)

(* Commands have no sequence numbers, so every log entry is executed.      *)
Anyone(s, n) == TRUE

(* Commands of a session that has ended are also executed.                 *)
SignOfAnything(s) == state[s] # "unknown" /\ UNCHANGED alive
=============================================================================
