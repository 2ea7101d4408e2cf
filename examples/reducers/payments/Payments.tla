------------------------------- MODULE Payments -------------------------------
(* Card payments: an authorization puts a hold on the payer's money, which   *)
(* is later captured, in full or in part, or voided.                         *)
EXTENDS Integers
CONSTANTS Account, Id, Opening
VARIABLES balance, holds, frozen
vars == <<balance, holds, frozen>>

\* The range includes invalid amounts, so that the program must reject them.
Amount == -1..3

RECURSIVE Total(_)
Total(ids) == IF ids = {} THEN 0
              ELSE LET id == CHOOSE i \in ids : TRUE IN holds[id].amount + Total(ids \ {id})

Available(a) == balance[a] - Total({id \in DOMAIN holds : holds[id].from = a})

Remove(id) == holds' = [i \in DOMAIN holds \ {id} |-> holds[i]]

Init == /\ balance = [a \in Account |-> Opening]
        /\ holds = [id \in {} |-> {}]
        /\ frozen = {}

Authorize(id, from, to, amount) ==
    /\ id \notin DOMAIN holds
    /\ from # to
    /\ from \notin frozen
    /\ amount \in 1..Available(from)
    /\ holds' = [i \in DOMAIN holds \cup {id} |->
                    IF i = id THEN [from |-> from, to |-> to, amount |-> amount] ELSE holds[i]]
    /\ UNCHANGED <<balance, frozen>>

Capture(id, amount) ==
    /\ id \in DOMAIN holds
    /\ holds[id].to \notin frozen
    /\ amount \in 1..holds[id].amount
    /\ balance' = [balance EXCEPT ![holds[id].from] = @ - amount, ![holds[id].to] = @ + amount]
    /\ Remove(id)
    /\ UNCHANGED frozen

Void(id) == id \in DOMAIN holds /\ Remove(id) /\ UNCHANGED <<balance, frozen>>

Freeze(account) == frozen' = frozen \cup {account} /\ UNCHANGED <<balance, holds>>

Unfreeze(account) == frozen' = frozen \ {account} /\ UNCHANGED <<balance, holds>>

Next == \/ \E id \in Id, from, to \in Account, amount \in Amount : Authorize(id, from, to, amount)
        \/ \E id \in Id, amount \in Amount : Capture(id, amount)
        \/ \E id \in Id : Void(id)
        \/ \E account \in Account : Freeze(account) \/ Unfreeze(account)

Spec == Init /\ [][Next]_vars

HoldsAreCovered == \A a \in Account : Available(a) >= 0

B == INSTANCE Bank
RefinesBank == B!Spec
===============================================================================
