--------------------------------- MODULE Cart ---------------------------------
(* A shopping cart. A coupon needs a minimum subtotal, and the cart cannot   *)
(* change during a payment. The actions have the names of the slice's.       *)
EXTENDS Integers, Sequences
VARIABLES lines, coupon, status, due
vars == <<lines, coupon, status, due>>

Price == [tea |-> 5, mug |-> 10]
MaxQuantity == 3
CouponMinimum == 20
Discount == 4

RECURSIVE Subtotal(_)
Subtotal(s) == IF s = <<>> THEN 0 ELSE Price[Head(s).sku] * Head(s).quantity + Subtotal(Tail(s))

Positions(sku) == {i \in DOMAIN lines : lines[i].sku = sku}

Edit(new) == /\ status # "paying"
             /\ lines' = new
             /\ coupon' = (coupon /\ Subtotal(new) >= CouponMinimum)
             /\ status' = "shopping"

Init == lines = <<>> /\ coupon = FALSE /\ status = "shopping" /\ due = 0

itemAdded(sku) ==
    /\ IF Positions(sku) = {} THEN Edit(Append(lines, [sku |-> sku, quantity |-> 1]))
       ELSE \E i \in Positions(sku) : /\ lines[i].quantity < MaxQuantity
                                      /\ Edit([lines EXCEPT ![i].quantity = @ + 1])
    /\ UNCHANGED due

quantityChanged(sku, quantity) ==
    /\ quantity \in 0..MaxQuantity
    /\ \E i \in Positions(sku) :
          Edit(SelectSeq([lines EXCEPT ![i].quantity = quantity], LAMBDA line : line.quantity > 0))
    /\ UNCHANGED due

couponApplied == /\ status # "paying"
                 /\ Subtotal(lines) >= CouponMinimum
                 /\ coupon' = TRUE
                 /\ UNCHANGED <<lines, status, due>>

checkoutStarted == /\ status # "paying"
                   /\ lines # <<>>
                   /\ status' = "paying"
                   /\ due' = Subtotal(lines) - (IF coupon THEN Discount ELSE 0)
                   /\ UNCHANGED <<lines, coupon>>

paymentDeclined == /\ status = "paying"
                   /\ status' = "declined" /\ due' = 0
                   /\ UNCHANGED <<lines, coupon>>

paymentSucceeded == /\ status = "paying"
                    /\ lines' = <<>> /\ coupon' = FALSE /\ status' = "shopping" /\ due' = 0

Next == \/ \E sku \in DOMAIN Price : itemAdded(sku)
        \/ \E sku \in DOMAIN Price, quantity \in -1..MaxQuantity + 1 : quantityChanged(sku, quantity)
        \/ couponApplied \/ checkoutStarted \/ paymentDeclined \/ paymentSucceeded

Spec == Init /\ [][Next]_vars

CouponIsEarned == coupon => Subtotal(lines) >= CouponMinimum
NothingIsFree == status = "paying" => due > 0
===============================================================================
