--------------------------- MODULE FinishedCounter --------------------------
EXTENDS Naturals
CONSTANTS Gate, Limit
VARIABLES count, open

Init == count = [g \in Gate |-> 0] /\ open = TRUE

Close == open /\ open' = FALSE /\ UNCHANGED count

Enter(g) == /\ open
            /\ count[g] < Limit
            /\ count' = [count EXCEPT ![g] = count[g] + 1]
            /\ UNCHANGED open

Reset == /\ ~ open
         /\ count' = [g \in Gate |-> 0]
         /\ open' = TRUE

Next == Close \/ Reset \/ \E g \in Gate : Enter(g)
=============================================================================
