------------------------------ MODULE Sessions ------------------------------
(***************************************************************************)
(* Client sessions ensure that a command is executed only once, although   *)
(* clients retry it until they get a response. Deduplication depends only  *)
(* on the log, so every replica makes the same decision.                   *)
(*                                                                         *)
(* Each step corresponds to a log entry. An entry without a corresponding  *)
(* step, such as a command of a session that has ended, has no effect.     *)
(*                                                                         *)
(* A model-based test checks that machine.ts in packages/cluster/services  *)
(* implements exactly these transitions.                                   *)
(***************************************************************************)
EXTENDS Naturals, Sequences

CONSTANTS Session,      \* the session IDs; each is the log index of the entry
                        \* that opens the session
          Number,       \* the sequence numbers of commands: 1, 2, ...
          MaxLen        \* a bound on log length, so that the model is finite

VARIABLES index,        \* the length of the log
          state,        \* state[s]: "open", "ended", or else "unknown"
          alive,        \* alive[s]: the index of its last command or renewal
          last,         \* last[s]: the number of its last executed command
          answers,      \* answers[s][n]: the result of its command n, or 0
          ran           \* the sequence of executed commands

machine == <<index, state, alive, last, answers, ran>>

NoAnswers == [n \in Number |-> 0]

Init == /\ index = 0
        /\ state = [s \in Session |-> "unknown"]
        /\ alive = [s \in Session |-> 0]
        /\ last = [s \in Session |-> 0]
        /\ answers = [s \in Session |-> NoAnswers]
        /\ ran = <<>>
-----------------------------------------------------------------------------
(***************************************************************************)
(* An entry is appended to the log.                                        *)
(***************************************************************************)
Enter == index < MaxLen /\ index' = index + 1

SignOfLife(s) == state[s] = "open" /\ alive' = [alive EXCEPT ![s] = index + 1]

Open(s) ==
   /\ Enter
   /\ s = index + 1
   /\ state' = [state EXCEPT ![s] = "open"]
   /\ alive' = [alive EXCEPT ![s] = s]
   /\ UNCHANGED <<last, answers, ran>>

(***************************************************************************)
(* Command n of session s is executed if it is next in sequence. If it was *)
(* executed before, its result is still cached: the client acknowledges    *)
(* the results up to command f, and only those are discarded. The result   *)
(* of a command is modelled as its position among all executed commands.   *)
(***************************************************************************)
IsNext(s, n) == n = last[s] + 1

Keep(s, f) == [n \in Number |-> IF n <= f THEN 0 ELSE answers[s][n]]

Run(s, n, f) ==
   /\ Enter
   /\ f < n
   /\ SignOfLife(s)
   /\ IF IsNext(s, n)
         THEN /\ last' = [last EXCEPT ![s] = n]
              /\ ran' = Append(ran, <<s, n>>)
              /\ answers' = [answers EXCEPT
                    ![s] = [Keep(s, f) EXCEPT ![n] = Len(ran) + 1]]
         ELSE /\ answers' = [answers EXCEPT ![s] = Keep(s, f)]
              /\ UNCHANGED <<last, ran>>
   /\ UNCHANGED state

Renew(s) ==
   /\ Enter
   /\ SignOfLife(s)
   /\ UNCHANGED <<state, last, answers, ran>>
-----------------------------------------------------------------------------
(***************************************************************************)
(* An ended session retains the number of its last executed command.       *)
(***************************************************************************)
End(s) ==
   /\ state[s] = "open"
   /\ state' = [state EXCEPT ![s] = "ended"]
   /\ alive' = [alive EXCEPT ![s] = 0]
   /\ answers' = [answers EXCEPT ![s] = NoAnswers]
   /\ UNCHANGED <<last, ran>>

Close(s) == Enter /\ End(s)

(***************************************************************************)
(* The leader proposes to expire a session that has been idle for too long *)
(* since entry i. If the log now has a later entry for the session, the    *)
(* session stays open. The outcome therefore does not depend on a clock.   *)
(***************************************************************************)
Expire(s, i) ==
   /\ Enter
   /\ alive[s] = i
   /\ End(s)

Forget(s) ==
   /\ Enter
   /\ state[s] = "ended"
   /\ state' = [state EXCEPT ![s] = "unknown"]
   /\ last' = [last EXCEPT ![s] = 0]
   /\ UNCHANGED <<alive, answers, ran>>

Next == \E s \in Session :
           \/ Open(s) \/ Renew(s) \/ Close(s) \/ Forget(s)
           \/ \E n \in Number, f \in {0} \cup Number : Run(s, n, f)
           \/ \E i \in 1..MaxLen : Expire(s, i)

Spec == Init /\ [][Next]_machine
-----------------------------------------------------------------------------
(***************************************************************************)
(* Each command is executed only once, and in order within its session.    *)
(***************************************************************************)
Once == \A s \in Session, n \in Number :
           LET places == {p \in 1..Len(ran) : ran[p] = <<s, n>>}
           IN  /\ \A p, q \in places : p = q
               /\ state[s] # "unknown" => (places # {} <=> n <= last[s])
               /\ answers[s][n] # 0 => answers[s][n] \in places

(***************************************************************************)
(* The refinement mapping to Log, which abstracts from the contents of     *)
(* entries. Every step appends exactly one entry.                          *)
(***************************************************************************)
L == INSTANCE Log WITH Command <- {"entry"},
                       log <- [i \in 1..index |-> "entry"]

THEOREM Spec => []Once /\ L!SpecOne
=============================================================================
