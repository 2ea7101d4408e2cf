---- MODULE Forum ----
EXTENDS Integers
VARIABLES users, posts
Init == users = {} /\ posts = {}
Join(u, mail) == users' = users \cup {[id |-> u, mail |-> mail]} /\ UNCHANGED posts
Post(p, u) == posts' = posts \cup {[id |-> p, by |-> u]} /\ UNCHANGED users
Next == \E u \in Nat : (\E mail \in STRING : Join(u, mail)) \/ \E p \in Nat : Post(p, u)
AuthorsExist == \A p \in posts : \E u \in users : u.id = p.by
MailsDiffer == \A a, b \in users : a.mail = b.mail => a.id = b.id
TypeOK == AuthorsExist /\ MailsDiffer
====
