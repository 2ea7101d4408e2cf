---- MODULE Tree ----
\* A search that gives TLC time for a checkpoint, although it has few states.
EXTENDS Integers
VARIABLES node, side
Init == node = 0 /\ side = "root"
\* Only the fingerprints in the checkpoint show that the root has been seen.
Next == \/ node' = 0 /\ side' = "root"
        \/ node' = 2 * node + 1 /\ side' = "left"
        \/ node' = 2 * node + 2 /\ side' = "right"
Spin(rounds) == \A i \in 1..rounds : \A j \in 1..10000 : i + j > -node
\* The first delay lasts until a checkpoint is due, and the second until it is saved.
Delay == (node = 7 => Spin(12000)) /\ (node = 13 => Spin(60))
Small == node < 22
====
