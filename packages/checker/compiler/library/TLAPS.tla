---- MODULE TLAPS ----
\* The original defines only the names of provers, which are used only in proofs. Proofs are skipped here.
====
