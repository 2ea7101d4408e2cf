---- MODULE Again ----
(* A traffic light that cycles, and that may break. *)
VARIABLE light
Init == light = "red"
Turn == light # "broken" /\ light' = [red |-> "green", green |-> "yellow", yellow |-> "red"][light]
Break == light = "yellow" /\ light' = "broken"
Turns == Init /\ [][Turn]_light /\ WF_light(Turn)
Breaks == Init /\ [][Turn \/ Break]_light /\ WF_light(Turn)
GreenAgain == []<>(light = "green")
====
