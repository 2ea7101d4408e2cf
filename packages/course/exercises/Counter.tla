------------------------------- MODULE Counter ------------------------------
(* A museum counts the visitors at each gate. Replace FALSE in two actions.

   Enter(g)  is enabled while the museum is open and the count of gate g is
             below Limit. It adds 1 to that count, and changes nothing else.
   Reset     is enabled while the museum is closed. It sets the count of
             every gate to 0, and opens the museum.                        *)
EXTENDS Naturals

CONSTANTS Gate,         \* the set of gates
          Limit         \* the most visitors that one gate admits

VARIABLES count,        \* count[g]: the visitors who came through gate g
          open          \* TRUE or FALSE

Init == /\ count = [g \in Gate |-> 0]
        /\ open = TRUE

Close == /\ open
         /\ open' = FALSE
         /\ UNCHANGED count

\* BEGIN ANSWER
Enter(g) == FALSE

Reset == FALSE
\* END ANSWER

Next == Close \/ Reset \/ \E g \in Gate : Enter(g)
=============================================================================
