--------------------------------- MODULE Bank ---------------------------------
(* Money moves between accounts atomically, and no account is overdrawn.     *)
EXTENDS Integers
CONSTANTS Account, Opening
VARIABLE balance

Init == balance = [a \in Account |-> Opening]

Transfer(from, to, amount) ==
    balance' = [balance EXCEPT ![from] = @ - amount, ![to] = @ + amount]

Next == \E from, to \in Account : \E amount \in 1..balance[from] : Transfer(from, to, amount)

Spec == Init /\ [][Next]_balance
===============================================================================
