---- MODULE Numbers ----
EXTENDS Integers
CONSTANT ℝ
ℕ ≜ 0‥3
ASSUME 5 ∉ ℕ ∧ 5 ∈ Nat ∧ -5 ∈ ℤ ∧ ℝ = 7
====
