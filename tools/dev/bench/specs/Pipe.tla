---- MODULE Pipe ----
EXTENDS Integers, Sequences
VARIABLE items
Init == items = <<>>
Put(item) == Len(items) < 10 /\ items' = Append(items, item)
Take(item) == items # <<>> /\ Head(items) = item /\ items' = Tail(items)
Next == \E item \in Nat : Put(item) \/ Take(item)
TypeOK == Len(items) <= 10
====
