/** A ring buffer whose Push writes to the wrong slot. */
export const ring = {
  'Ring.tla': String.raw`---- MODULE Ring ----
EXTENDS Naturals, Sequences
CONSTANTS Item, N
VARIABLES buf, head, size
vars == <<buf, head, size>>
Init == buf \in [0..N-1 -> Item] /\ head = 0 /\ size = 0
Push(x) == /\ size < N
           /\ buf' = [buf EXCEPT ![head] = x]
           /\ size' = size + 1
           /\ UNCHANGED head
Pop == /\ size > 0
       /\ head' = (head + 1) % N
       /\ size' = size - 1
       /\ UNCHANGED buf
Next == Pop \/ \E x \in Item : Push(x)
Spec == Init /\ [][Next]_vars
F == INSTANCE Fifo WITH q <- [i \in 1..size |-> buf[(head + i - 1) % N]]
Refines == F!Spec
====`,
  'Fifo.tla': String.raw`---- MODULE Fifo ----
EXTENDS Naturals, Sequences
CONSTANTS Item, N
VARIABLE q
Init == q = <<>>
Put(x) == Len(q) < N /\ q' = Append(q, x)
Get == q # <<>> /\ q' = Tail(q)
Next == Get \/ \E x \in Item : Put(x)
Spec == Init /\ [][Next]_q
====`,
  'Ring.cfg': 'CONSTANTS Item = {a, b} N = 2 SPECIFICATION Spec PROPERTY Refines',
};

/** Nested bullets in a guard and in a mapping. */
export const door = {
  'Door.tla': String.raw`---- MODULE Door ----
VARIABLES key, card, power
Init == key = TRUE /\ card = FALSE /\ power = FALSE
Swipe == /\ \/ /\ \/ key
                  \/ card
               /\ power
            \/ card
         /\ card' = ~card
         /\ UNCHANGED <<key, power>>
Toggle == power' = ~power /\ UNCHANGED <<key, card>>
Next == Swipe \/ Toggle
unlocked == /\ \/ key
               \/ card
            /\ power
A == INSTANCE Flag WITH on <- unlocked
Refines == A!Spec
====`,
  'Flag.tla': String.raw`---- MODULE Flag ----
VARIABLE on
Flip == on' = ~on
Spec == on = FALSE /\ [][Flip]_on
====`,
  'Door.cfg': 'INIT Init NEXT Next PROPERTY Refines',
};
