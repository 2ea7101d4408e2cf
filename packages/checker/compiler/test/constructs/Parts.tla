---- MODULE Parts ----
(* Subexpression references: by position, by label, with arguments for bound names, and to the whole formula. *)
EXTENDS Naturals
VARIABLES low, high
Init == low = 0 /\ high = 0
Ordered ==
  /\ low \in 0..3
  /\ high \in 0..3
  /\ low <= high
Within(n) == \A k \in 0..n : small(k):: k <= 3
Next ==
  \/ Ordered!2 /\ high < 3 /\ high' = high + 1 /\ UNCHANGED low
  \/ low < 3 /\ low' = low + 1 /\ UNCHANGED high /\ Ordered!3!1 < high
Third == Ordered!3
Whole == Ordered!:
Labelled == Within(3)!small(high)
Bound == Within(3)!(low)
Second == Ordered!3!2 = 0
====
