---- MODULE Lamp ----
VARIABLE on
Init == on = FALSE
Next == (LET after == on' IN after) = ~on
CanLight == ENABLED ((LET after == on' IN after) = TRUE)
====
