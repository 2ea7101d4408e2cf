---- MODULE RealTime ----
\* The real-time operators of Specifying Systems, chapter 9. They cannot be model-checked as they are:
\* a model replaces them, or only uses the variable.
EXTENDS Reals
VARIABLE now

\* An A step that changes v takes place after it has been enabled for at least D and at most E time units.
RTBound(A, v, D, E) ==
  LET Tick(t) == t' = IF <<A>>_v \/ ~(ENABLED <<A>>_v)' THEN 0 ELSE t + (now' - now)
  IN \EE t : /\ t = 0
             /\ [][Tick(t)]_<<t, v, now>>
             /\ [](t <= E)
             /\ [][A => t >= D]_v

\* Time advances without bound, in steps that leave v unchanged.
RTnow(v) ==
  LET Advance == now' \in {r \in Real : r > now} /\ UNCHANGED v
  IN /\ now \in Real
     /\ [][Advance]_now
     /\ \A r \in Real : WF_now(Advance /\ now' > r)
====
