---- MODULE NaturalsInduction ----
EXTENDS Integers
====
