---- MODULE Toolbox ----
\* The trace specifications that TLC generates extend this module. Its operators have a value only in the
\* Toolbox's trace explorer, so they are rejected if a model uses them.
_TETrace == CHOOSE states : TRUE

_TEPosition == CHOOSE position : TRUE
====
