---- MODULE Strings ----
VARIABLE said
Init == said = "yes"
Next == said' \in {"yes", "no", "maybe"}
IsText == said \in STRING
IsOther == said \in STRING \ {"maybe"}
====
