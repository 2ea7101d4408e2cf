---- MODULE Twice ----
EXTENDS Integers
(* --algorithm Twice {
  variable x = 0;
  macro add(n) { x := x + n + n }
  fair process (p = "p") { a:- add(7); b: skip }
} *)
\* BEGIN TRANSLATION (chksum(pcal) = "d4236f21" /\ chksum(tla) = "a4efc41d")
VARIABLES x, pc

vars == << x, pc >>

ProcSet == {"p"}

Init == (* Global variables *)
        /\ x = 0
        /\ pc = [self \in ProcSet |-> "a"]

a == /\ pc["p"] = "a"
     /\ x' = x + 7 + 7
     /\ pc' = [pc EXCEPT !["p"] = "b"]

b == /\ pc["p"] = "b"
     /\ TRUE
     /\ pc' = [pc EXCEPT !["p"] = "Done"]
     /\ x' = x

p == a \/ b

(* Allow infinite stuttering to prevent deadlock on termination. *)
Terminating == /\ \A self \in ProcSet: pc[self] = "Done"
               /\ UNCHANGED vars

Next == p
           \/ Terminating

Spec == /\ Init /\ [][Next]_vars
        /\ WF_vars((pc["p"] # "a") /\ p)

Termination == <>(\A self \in ProcSet: pc[self] = "Done")

\* END TRANSLATION 
====
