--------------------------- MODULE PaxosMadeSimple --------------------------
(***************************************************************************)
(* The requirements from which "Paxos Made Simple" derives the algorithm,  *)
(* stated as invariants of Paxos. Agreement requires P2; P2a implies P2,   *)
(* P2b implies P2a, and P2c implies P2b. They are followed by seeded bugs  *)
(* that violate them. A cfg file enables a bug by overriding a definition, *)
(* for example Phase2a <- Phase2aUnasked.                                  *)
(*                                                                         *)
(* In the paper's terms, an acceptor accepts a proposal by voting for it,  *)
(* and a proposal is issued when its 2a message is sent.                   *)
(***************************************************************************)
EXTENDS Paxos

(***************************************************************************)
(* Phase2b with its acceptance condition factored out, so that P1 can      *)
(* refer to it. The cfg file substitutes Phase2b <- Accept.                *)
(***************************************************************************)
MayAccept(a, m) == m.bal >= maxBal[a]

Accept(a) ==
   \E m \in msgs :
      /\ m.type = "2a"
      /\ MayAccept(a, m)
      /\ maxBal' = [maxBal EXCEPT ![a] = m.bal]
      /\ maxVBal' = [maxVBal EXCEPT ![a] = m.bal]
      /\ maxVal' = [maxVal EXCEPT ![a] = m.val]
      /\ Send([type |-> "2b", acc |-> a, bal |-> m.bal, val |-> m.val])

Issued(b, v) == [type |-> "2a", bal |-> b, val |-> v] \in msgs

(***************************************************************************)
(* P1. An acceptor must accept the first proposal that it receives, unless *)
(* it has promised not to. Otherwise, a value might never be chosen.       *)
(***************************************************************************)
P1 == \A a \in Acceptor, m \in msgs :
         m.type = "2a" /\ maxBal[a] = -1 => MayAccept(a, m)

(***************************************************************************)
(* P2. If v is chosen in ballot b, every value chosen in a higher ballot   *)
(* is v.                                                                   *)
(***************************************************************************)
P2 == \A b, c \in Ballot, v, w \in Value :
         V!ChosenAt(b, v) /\ c > b /\ V!ChosenAt(c, w) => w = v

(***************************************************************************)
(* P2a. Every value accepted in a higher ballot is v. This implies P2,     *)
(* because a value must be accepted to be chosen.                          *)
(***************************************************************************)
P2a == \A a \in Acceptor, b, c \in Ballot, v, w \in Value :
          V!ChosenAt(b, v) /\ c > b /\ V!VotedFor(a, c, w) => w = v

(***************************************************************************)
(* P2b. Every value issued in a higher ballot is v. This implies P2a, as   *)
(* only issued values are accepted. The acceptors cannot enforce P2a       *)
(* themselves, because by P1 they must accept the first proposal they see. *)
(***************************************************************************)
P2b == \A b, c \in Ballot, v, w \in Value :
          V!ChosenAt(b, v) /\ c > b /\ Issued(c, w) => w = v

(***************************************************************************)
(* P2c. If w is issued in ballot c, then some quorum either has accepted   *)
(* nothing below c, or its highest accepted proposal below c has value w.  *)
(* A leader can ensure this by querying a quorum, and it implies P2b.      *)
(***************************************************************************)
AcceptedBelow(Q, c) ==
   {vote \in UNION {votes[a] : a \in Q} : vote[1] < c}

P2c == \A c \in Ballot, w \in Value :
          Issued(c, w) =>
             \E Q \in Quorum :
                LET A == AcceptedBelow(Q, c)
                IN  \/ A = {}
                    \/ \E last \in A : /\ last[2] = w
                                       /\ \A vote \in A : vote[1] <= last[1]

NothingChosen == V!chosen = {}

Agreement == V!C!Inv
-----------------------------------------------------------------------------
(* An acceptor rejects the first proposal that it receives.                *)
MayAcceptLater(a, m) == maxVBal[a] # -1 /\ m.bal >= maxBal[a]

(* An acceptor accepts a proposal in violation of its promise.             *)
MayAcceptAnything(a, m) == TRUE

(* A leader issues a proposal without running phase 1.                     *)
Phase2aUnasked(b, v) ==
   /\ ~ \E m \in msgs : m.type = "2a" /\ m.bal = b
   /\ Send([type |-> "2a", bal |-> b, val |-> v])
   /\ UNCHANGED <<maxBal, maxVBal, maxVal>>

(* A leader runs phase 1 but ignores the reported votes.                   *)
Phase2aUnheeded(b, v) ==
   /\ \E Q \in Quorum : \A a \in Q :
         \E m \in msgs : m.type = "1b" /\ m.acc = a /\ m.bal = b
   /\ Phase2aUnasked(b, v)
=============================================================================
