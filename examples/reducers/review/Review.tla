-------------------------------- MODULE Review --------------------------------
(* An article needs the approval of two editors other than its author, and   *)
(* only an admin may publish it. The third rejection closes it.              *)
EXTENDS Naturals, FiniteSets
VARIABLES stage, author, approvals, rejections
vars == <<stage, author, approvals, rejections>>

User == {[name |-> "ann", role |-> "admin"], [name |-> "bob", role |-> "editor"],
         [name |-> "cy", role |-> "editor"], [name |-> "dee", role |-> "guest"]}

IsReviewer(user) == user.role \in {"editor", "admin"} /\ user.name # author

Init == stage = "empty" /\ author = "" /\ approvals = {} /\ rejections = 0

Create(user) == /\ stage = "empty"
                /\ stage' = "draft" /\ author' = user.name
                /\ UNCHANGED <<approvals, rejections>>

Submit(user) == /\ stage = "draft"
                /\ user.name = author
                /\ stage' = "inReview"
                /\ UNCHANGED <<author, approvals, rejections>>

Edit(user) == /\ stage \in {"inReview", "approved"}
              /\ user.name = author
              /\ stage' = "draft" /\ approvals' = {}
              /\ UNCHANGED <<author, rejections>>

Approve(user) == /\ stage = "inReview"
                 /\ IsReviewer(user)
                 /\ approvals' = approvals \cup {user.name}
                 /\ stage' = IF Cardinality(approvals') = 2 THEN "approved" ELSE stage
                 /\ UNCHANGED <<author, rejections>>

Reject(user) == /\ stage = "inReview"
                /\ IsReviewer(user)
                /\ rejections' = rejections + 1 /\ approvals' = {}
                /\ stage' = IF rejections' = 3 THEN "closed" ELSE "draft"
                /\ UNCHANGED author

Publish(user) == /\ stage = "approved"
                 /\ user.role = "admin"
                 /\ stage' = "published"
                 /\ UNCHANGED <<author, approvals, rejections>>

Close(user) == /\ stage # "published"
               /\ user.name = author \/ user.role = "admin"
               /\ stage' = "closed"
               /\ UNCHANGED <<author, approvals, rejections>>

Next == \E user \in User : \/ Create(user) \/ Submit(user) \/ Edit(user) \/ Approve(user)
                           \/ Reject(user) \/ Publish(user) \/ Close(user)

Spec == Init /\ [][Next]_vars

FourEyes == stage = "published" => Cardinality(approvals \ {author}) >= 2
===============================================================================
