---- MODULE PostboxSymmetric ----
\* Postbox, with symmetric senders.
EXTENDS Postbox
====
