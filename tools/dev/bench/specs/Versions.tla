---- MODULE Versions ----
EXTENDS Integers
VARIABLE v
Key == 1..1000
Init == v = [k \in Key |-> 0]
Bump(k) == v' = [v EXCEPT ![k] = @ + 1]
Next == \E k \in Key : Bump(k)
StaysWritten == \A k \in Key : [](v[k] > 0 => [](v[k] > 0))
TypeOK == v \in [Key -> Nat]
====
