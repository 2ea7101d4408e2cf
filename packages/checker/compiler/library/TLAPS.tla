---- MODULE TLAPS ----
\* What it defines are names of provers, which only proofs use. Proofs are not read here.
====
