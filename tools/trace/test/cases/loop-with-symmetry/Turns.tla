---- MODULE Turns ----
(* Processes take turns. The model checks liveness under SYMMETRY. *)
EXTENDS TLC
CONSTANT People
VARIABLE turn
Init == turn \in People
Next == turn' \in People \ {turn}
Spec == Init /\ [][Next]_turn /\ WF_turn(Next)
EveryOne == \A p \in People : []<>(turn = p)
Same == Permutations(People)
====
