---------------------------- MODULE EndlessPaxos ----------------------------
(***************************************************************************)
(* Paxos with unbounded ballots but a finite state space. Paxos depends    *)
(* only on the order of ballot numbers, so after each step the numbers in  *)
(* use are renumbered 0, 1, 2 and so on, preserving their order. A         *)
(* behaviour can therefore return to an earlier state.                     *)
(*                                                                         *)
(* A proposer proposes its value as soon as a majority has promised. It    *)
(* starts a new ballot only after a node has rejected it for a higher one, *)
(* and never after a value is decided. Votes are broadcast.                *)
(***************************************************************************)
EXTENDS Study

CONSTANTS Proposer,     \* the processes that lead ballots
          Leader,       \* the distinguished proposer of CalmSpec
          Wish          \* Wish[p]: the value that p proposes if unconstrained

VARIABLES ballot,       \* ballot[p]: the ballot that p leads, 0 for none
          promises,     \* promises[p]: the nodes that have promised it
          reported,     \* reported[p]: the highest vote that they reported
          named,        \* named[p]: the value that p has proposed in it
          maxBal,       \* maxBal[n]: the highest ballot that n has seen
          vote          \* vote[n]: its last vote, as <<ballot, value>>

vars == <<ballot, promises, reported, named, maxBal, vote, common>>

NoVote == <<0, None>>

IsMajority(S) == 2 * Cardinality(S) > Cardinality(Node)

Decided == answers

(* Assigns all variables that contain ballot numbers, replacing each       *)
(* number by its rank among the numbers in use.                            *)
Ranked(b, r, m, w) ==
   LET Used == {0} \cup {b[p] : p \in Proposer}
                   \cup {r[p][1] : p \in Proposer}
                   \cup {m[n] : n \in Node} \cup {w[n][1] : n \in Node}
       Rank == [x \in Used |-> Cardinality({y \in Used : y < x})]
   IN  /\ ballot' = [p \in Proposer |-> Rank[b[p]]]
       /\ reported' = [p \in Proposer |-> <<Rank[r[p][1]], r[p][2]>>]
       /\ maxBal' = [n \in Node |-> Rank[m[n]]]
       /\ vote' = [n \in Node |-> <<Rank[w[n][1]], w[n][2]>>]

(* Greater than every ballot number in use.                                *)
Higher == 1 + 2 * Cardinality(Proposer) + 2 * Cardinality(Node)

(* Proposer p starts a ballot that is higher than all others.              *)
Phase1a(p) == /\ answers = {}
              /\ \/ ballot[p] = 0
                 \/ \E n \in Node : maxBal[n] > ballot[p]
              /\ Ranked([ballot EXCEPT ![p] = Higher],
                        [reported EXCEPT ![p] = NoVote], maxBal, vote)
              /\ promises' = [promises EXCEPT ![p] = {}]
              /\ named' = [named EXCEPT ![p] = None]
              /\ UNCHANGED common

(* Node n promises p not to vote in a lower ballot, and reports its last   *)
(* vote. Once a majority has promised, p proposes the value of the highest *)
(* reported vote, or its own value if there is none.                       *)
Phase1b(n, p) ==
   /\ n \in Up
   /\ named[p] = None /\ ballot[p] > maxBal[n]
   /\ LET latest == IF vote[n][1] > reported[p][1] THEN vote[n]
                    ELSE reported[p]
          all == promises[p] \cup {n}
          enough == IsMajority(all)
      IN  /\ promises' = [promises EXCEPT ![p] = IF enough THEN {} ELSE all]
          /\ named' = [named EXCEPT ![p] =
                         IF ~enough THEN None
                         ELSE IF latest = NoVote THEN Wish[p]
                         ELSE latest[2]]
          /\ Ranked(ballot,
                    [reported EXCEPT ![p] = IF enough THEN NoVote
                                            ELSE latest],
                    [maxBal EXCEPT ![n] = ballot[p]], vote)
   /\ UNCHANGED common

(* Node n votes for the proposal of p, unless it promised a higher ballot. *)
Phase2b(n, p) ==
   /\ n \in Up
   /\ named[p] # None /\ ballot[p] >= maxBal[n]
   /\ vote[n] # <<ballot[p], named[p]>>
   /\ LET votes == [vote EXCEPT ![n] = <<ballot[p], named[p]>>]
      IN  /\ Ranked(ballot, reported, [maxBal EXCEPT ![n] = ballot[p]],
                    votes)
          /\ answers' = IF IsMajority({m \in Node : votes[m] = votes[n]})
                           THEN answers \cup {named[p]} ELSE answers
   /\ UNCHANGED <<promises, named, proposed, crashed>>

Init == /\ proposed = {Wish[p] : p \in Proposer}
        /\ answers = {} /\ crashed = {}
        /\ ballot = [p \in Proposer |-> 0]
        /\ promises = [p \in Proposer |-> {}]
        /\ reported = [p \in Proposer |-> NoVote]
        /\ named = [p \in Proposer |-> None]
        /\ maxBal = [n \in Node |-> 0]
        /\ vote = [n \in Node |-> NoVote]

Next == \/ \E p \in Proposer : Phase1a(p)
        \/ \E n \in Node, p \in Proposer : Phase1b(n, p)
        \/ \E n \in Node, p \in Proposer : Phase2b(n, p)

Answering == \A n \in Node, p \in Proposer : /\ WF_vars(Phase1b(n, p))
                                             /\ WF_vars(Phase2b(n, p))

Spec == /\ Init /\ [][Next]_vars
        /\ Answering
        /\ \A p \in Proposer : WF_vars(Phase1a(p))

(* Like Spec, but eventually only Leader starts ballots.                   *)
CalmSpec == /\ Init /\ [][Next]_vars
            /\ Answering
            /\ WF_vars(Phase1a(Leader))
            /\ <>[][\A p \in Proposer \ {Leader} : ~Phase1a(p)]_vars
=============================================================================
