---- MODULE Gauges ----
\* A parameterized INSTANCE of a module with fairness, named tuples, and unused subexpression references.
EXTENDS Naturals
VARIABLES a, b
G(m) == INSTANCE Gauge WITH level <- a, Most <- m
H == INSTANCE Gauge WITH level <- <<b>>, Most <- 3
I(m) == LET J == INSTANCE Gauge WITH level <- b, Most <- m IN J!Low /\ J!Rise
bs == <<b>>
Init == a = 0 /\ b = 0
Next == \/ G(2)!Rise /\ UNCHANGED bs
        \/ I(1) /\ G(1)!Stay
        \/ a = 2 /\ H!Stay /\ LET as == <<<<a>>>> IN UNCHANGED as
Both == \A m \in 2..3 : G(m)!Low
First == Init!1 /\ Next!2!1 /\ G(1)!Rise!1
Ever == \A c : c = a
Can == ENABLED Next
====
