import type { Scope } from '@synod/testing';
import { compare } from './compare.js';

const Shop = String.raw`---- MODULE Shop ----
EXTENDS Integers, Sequences, FiniteSets
CONSTANTS Client, Max
ASSUME Max > 0
VARIABLES queue, served, till, owed

RECURSIVE Sum(_, _)
Sum(f, S) == IF S = {} THEN 0 ELSE LET c == CHOOSE c \in S : TRUE IN f[c] + Sum(f, S \ {c})
Waiting == {queue[i].client : i \in 1..Len(queue)}
Price(kind) == CASE kind = "tea" -> 1 [] kind = "cake" -> 2 [] OTHER -> 0

Init == /\ queue = <<>>
        /\ served = {}
        /\ till = [open |-> TRUE, sales |-> 0]
        /\ owed = [c \in Client |-> 0]

Order(c, kind) == /\ till.open
                  /\ Len(queue) < Max
                  /\ queue' = Append(queue, [client |-> c, kind |-> kind])
                  /\ UNCHANGED <<served, till, owed>>

Serve == /\ queue # <<>>
         /\ queue' = Tail(queue)
         /\ served' = served \cup {Head(queue).client}
         /\ till' = [till EXCEPT !.sales = @ + 1]
         /\ owed' = [owed EXCEPT ![Head(queue).client] = @ + Price(Head(queue).kind)]

Close == /\ served = Client
         /\ \A c \in Client : owed[c] > 0
         /\ IF till.open THEN till' = [till EXCEPT !.open = FALSE] ELSE UNCHANGED till
         /\ UNCHANGED <<queue, served, owed>>

Next == \/ \E c \in Client \ (served \cup Waiting), kind \in {"tea", "cake"} : Order(c, kind)
        \/ Serve
        \/ Close

Bounded == Sum(owed, Client) <= 2 * till.sales

T == INSTANCE Tally WITH count <- till.sales, Limit <- Cardinality(Client)
Counts == T!Spec
====
`;

const Tally = String.raw`---- MODULE Tally ----
EXTENDS Naturals
CONSTANT Limit
VARIABLE count
Init == count = 0
Next == count < Limit /\ count' = count + 1
Spec == Init /\ [][Next]_count
====
`;

/** A module with sets, sequences, records, recursion and a refinement, and its transcription. */
export const transcribeShop = (clients: string, scope?: Scope) =>
  compare(
    { Shop, Tally },
    `CONSTANTS Client = ${clients} Max = 2 INIT Init NEXT Next INVARIANT Bounded PROPERTY Counts CHECK_DEADLOCK FALSE`,
    scope,
  );
