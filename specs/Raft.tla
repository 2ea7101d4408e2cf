-------------------------------- MODULE Raft --------------------------------
(***************************************************************************)
(* Raft as a refinement of Paxos. The module follows Figure 2 of "In       *)
(* Search of an Understandable Consensus Algorithm" (Ongaro and            *)
(* Ousterhout): terms, elections, the consistency check and the commit     *)
(* rule. In each slot of the log, a server that stores an entry casts a    *)
(* vote in the sense of Voting. VotesIn defines the refinement mapping for *)
(* these votes.                                                            *)
(*                                                                         *)
(* Clients, timers, snapshots and membership changes are omitted. So are   *)
(* messages: everything that a leader sent is part of its latest log in    *)
(* that term, which other servers may read late, repeatedly or never. They *)
(* read a candidate's request for votes in the same way.                   *)
(***************************************************************************)
EXTENDS Integers, Sequences

CONSTANTS Server,       \* the set of servers
          Quorum,       \* the quorums, each a set of servers
          Term,         \* the term numbers that servers may use
          MaxLen,       \* a bound on log length, so that the model is finite
          None          \* stands for no vote, no request or no leader

ASSUME QuorumAssumption ==
       /\ \A Q \in Quorum : Q \subseteq Server
       /\ \A Q1, Q2 \in Quorum : Q1 \cap Q2 # {}

ASSUME TermAssumption == Term \subseteq Nat

Slot == 1..MaxLen

(***************************************************************************)
(* An entry is represented by the term in which it was created. A leader   *)
(* creates at most one entry per slot, so slot and term identify it.       *)
(***************************************************************************)
Logs == {SubSeq(l, 1, n) : l \in [Slot -> Term], n \in 0..MaxLen}
-----------------------------------------------------------------------------
VARIABLES term,         \* term[s]: the current term of s, or -1
          votedFor,     \* votedFor[s]: the vote of s in term[s], or None
          log,          \* log[s]: the entries that s stores
          asked,        \* asked[t][c]: the log with which c stood in t, or None
          electors,     \* electors[s]: the servers that voted for s in term[s]
          sent,         \* sent[t]: the log of the leader of t, or None
          stored        \* stored[t][s]: how many entries of sent[t] server s
                        \* has acknowledged to the leader of t (matchIndex)

vars == <<term, votedFor, log, asked, electors, sent, stored>>

TypeOK == /\ term \in [Server -> Term \cup {-1}]
          /\ votedFor \in [Server -> Server \cup {None}]
          /\ log \in [Server -> Logs]
          /\ asked \in [Term -> [Server -> Logs \cup {None}]]
          /\ electors \in [Server -> SUBSET Server]
          /\ sent \in [Term -> Logs \cup {None}]
          /\ stored \in [Term -> [Server -> 0..MaxLen]]

Init == /\ term = [s \in Server |-> -1]
        /\ votedFor = [s \in Server |-> None]
        /\ log = [s \in Server |-> <<>>]
        /\ asked = [t \in Term |-> [s \in Server |-> None]]
        /\ electors = [s \in Server |-> {}]
        /\ sent = [t \in Term |-> None]
        /\ stored = [t \in Term |-> [s \in Server |-> 0]]
-----------------------------------------------------------------------------
(***************************************************************************)
(* Leader election (5.2). A server that times out becomes a candidate for  *)
(* a higher term. Other servers learn of that term when they vote or store *)
(* entries in it; learning of it earlier would only disable actions.       *)
(*                                                                         *)
(* A server votes once per term, and then rejects requests from leaders of *)
(* earlier terms. This corresponds to a promise in phase 1 of Paxos.       *)
(***************************************************************************)
Elected(s, t) == /\ term[s] = t
                 /\ \E Q \in Quorum : Q \subseteq electors[s]

Leads(s, t) == Elected(s, t) /\ sent[t] # None

(* Server s becomes a candidate in term t.                                 *)
Stand(s, t) ==
   /\ t > term[s]
   /\ term' = [term EXCEPT ![s] = t]
   /\ votedFor' = [votedFor EXCEPT ![s] = s]
   /\ asked' = [asked EXCEPT ![t][s] = log[s]]
   /\ electors' = [electors EXCEPT ![s] = {s}]
   /\ UNCHANGED <<log, sent, stored>>

(***************************************************************************)
(* The election restriction (5.4.1). A log is more up to date if its last  *)
(* entry has a later term or, if the terms are equal, if it is longer. A   *)
(* server that lacks a committed entry therefore cannot be elected. In     *)
(* Paxos, any process may lead, and learns in phase 1 what it must propose *)
(* again. In Raft, phase 1 restricts which server may lead.                *)
(***************************************************************************)
LastTerm(l) == IF l = <<>> THEN -1 ELSE l[Len(l)]

UpToDate(l, m) == \/ LastTerm(l) > LastTerm(m)
                  \/ /\ LastTerm(l) = LastTerm(m)
                     /\ Len(l) >= Len(m)

(* The vote of s in term t. Entering a higher term clears the vote.        *)
VoteIn(s, t) == IF term[s] = t THEN votedFor[s] ELSE None

(* Server c still counts the votes of term t: it has not stepped down.     *)
Campaigns(c, t) == term[c] = t /\ electors[c] # {}

(* Server s votes for candidate c in term t.                               *)
RequestVote(s, c, t) ==
   /\ asked[t][c] # None
   /\ t >= term[s]
   /\ VoteIn(s, t) \in {None, c}
   /\ UpToDate(asked[t][c], log[s])
   /\ term' = [term EXCEPT ![s] = t]
   /\ votedFor' = [votedFor EXCEPT ![s] = c]
   /\ electors' = [electors EXCEPT
                      ![c] = IF Campaigns(c, t) THEN @ \cup {s} ELSE @,
                      ![s] = IF t > term[s] THEN {} ELSE @]
   /\ UNCHANGED <<log, asked, sent, stored>>

(* Server s has a majority of the votes and becomes leader of term t.      *)
Lead(s, t) ==
   /\ Elected(s, t)
   /\ sent[t] = None
   /\ sent' = [sent EXCEPT ![t] = log[s]]
   /\ stored' = [stored EXCEPT ![t][s] = Len(log[s])]
   /\ UNCHANGED <<term, votedFor, log, asked, electors>>
-----------------------------------------------------------------------------
(* Leader s appends a client command to its log in term t.                 *)
Propose(s, t) ==
   /\ Leads(s, t)
   /\ Len(log[s]) < MaxLen
   /\ log' = [log EXCEPT ![s] = Append(@, t)]
   /\ sent' = [sent EXCEPT ![t] = log'[s]]
   /\ stored' = [stored EXCEPT ![t][s] = Len(log'[s])]
   /\ UNCHANGED <<term, votedFor, asked, electors>>

(***************************************************************************)
(* Log replication (5.3). The leader of t asks s to store its entries      *)
(* after slot k, up to slot n. A request without entries (k = n) is a      *)
(* heartbeat. The consistency check requires that s has the same entry as  *)
(* the leader in slot k. Logs with the same entry in a slot are identical  *)
(* up to that slot.                                                        *)
(***************************************************************************)
Fits(s, t, k) ==
   k > 0 => k <= Len(log[s]) /\ log[s][k] = sent[t][k]

(***************************************************************************)
(* Only a conflicting entry truncates the log of s. A delayed request may  *)
(* carry fewer entries than s has already received from the same leader.   *)
(***************************************************************************)
Merged(l, new, k, n) ==
   IF n <= Len(l) /\ \A i \in (k+1)..n : l[i] = new[i]
      THEN l
      ELSE SubSeq(l, 1, k) \o SubSeq(new, k + 1, n)

(* Server s stores the log of the leader of term t up to slot n.           *)
AppendEntries(s, t, n) ==
   /\ sent[t] # None
   /\ n <= Len(sent[t])
   /\ t >= term[s]
   /\ ~ Leads(s, t)
   /\ \E k \in 0..n :
         /\ Fits(s, t, k)
         /\ log' = [log EXCEPT ![s] = Merged(@, sent[t], k, n)]
   /\ term' = [term EXCEPT ![s] = t]
   /\ votedFor' = [votedFor EXCEPT ![s] = VoteIn(s, t)]
   /\ electors' = [electors EXCEPT ![s] = {}]
   /\ stored' = [stored EXCEPT ![t][s] = IF n > @ THEN n ELSE @]
   /\ UNCHANGED <<asked, sent>>

Next == \/ \E s \in Server, t \in Term :
              Stand(s, t) \/ Lead(s, t) \/ Propose(s, t)
        \/ \E s, c \in Server, t \in Term : RequestVote(s, c, t)
        \/ \E s \in Server, t \in Term, n \in 0..MaxLen :
              AppendEntries(s, t, n)

Spec == Init /\ [][Next]_vars
-----------------------------------------------------------------------------
(***************************************************************************)
(* The commit rule (5.4.2). The leader of t counts the replicas of its     *)
(* first n entries only if it created entry n itself. Committing that      *)
(* entry also commits all earlier ones.                                    *)
(***************************************************************************)
Counts(t, n) == sent[t][n] = t

Majority(t, n) == \E Q \in Quorum : \A s \in Q : stored[t][s] >= n

Commits(t) ==
   {i \in Slot : \E n \in i..MaxLen : Majority(t, n) /\ Counts(t, n)}

(***************************************************************************)
(* The log committed by all leaders. If two leaders disagree on a slot,    *)
(* the later one takes precedence, so a lost entry changes this log.       *)
(***************************************************************************)
Committed(i, e) ==
   \E t \in Term : /\ i \in Commits(t)
                   /\ sent[t][i] = e
                   /\ \A u \in Term : i \in Commits(u) => u <= t

Ready == {i \in Slot : \E e \in Term : Committed(i, e)}

committed == [i \in Ready |-> CHOOSE e \in Term : Committed(i, e)]

L == INSTANCE Log WITH log <- committed, Command <- Term
-----------------------------------------------------------------------------
(***************************************************************************)
(* The refinement mapping. When s acknowledges n entries to the leader of  *)
(* t, it votes for each of them in its slot, in ballot t, provided that    *)
(* the last of these entries is from term t.                               *)
(*                                                                         *)
(* This condition is necessary. A server whose last entry has a later term *)
(* may lack an entry from an earlier term. It can still be elected and     *)
(* overwrite the entry, but only until a majority stores a subsequent      *)
(* entry from term t.                                                      *)
(*                                                                         *)
(* Voting requires a single quorum to show that each vote is safe, which   *)
(* does not always hold here. Raft therefore implements VotingSafe.        *)
(***************************************************************************)
VotesIn(i) ==
   [s \in Server |->
      {<<t, sent[t][i]>> : t \in {u \in Term : /\ stored[u][s] >= i
                                               /\ Counts(u, stored[u][s])}}]

V(i) == INSTANCE VotingSafe WITH
           votes <- VotesIn(i), maxBal <- term,
           Acceptor <- Server, Value <- Term,
           Ballot <- UNION {0..t : t \in Term}

VotingStep == \A i \in Slot : \/ UNCHANGED <<VotesIn(i), term>>
                              \/ V(i)!SafeNext

VotingInEachSlot == (\A i \in Slot : V(i)!Init) /\ [][VotingStep]_vars

(***************************************************************************)
(* An entry is committed in Raft iff it is chosen in the sense of Paxos.   *)
(***************************************************************************)
CommittedIsChosen ==
   \A i \in Slot, e \in Term : Committed(i, e) <=> e \in V(i)!chosen
-----------------------------------------------------------------------------
(***************************************************************************)
(* The properties in Figure 3 of the paper, except Leader Append-Only,     *)
(* which is evident from Propose and AppendEntries.                        *)
(***************************************************************************)

(* At most one leader is elected in each term.                             *)
ElectionSafety ==
   \A s, r \in Server, t \in Term : Leads(s, t) /\ Leads(r, t) => s = r

(* Logs with the same entry in a slot are identical up to that slot.       *)
LogMatching ==
   \A s, r \in Server : \A i \in 1..Len(log[s]) :
      i <= Len(log[r]) /\ log[s][i] = log[r][i]
      => SubSeq(log[s], 1, i) = SubSeq(log[r], 1, i)

(* A committed entry is in the log of every leader of a later term.        *)
LeaderCompleteness ==
   \A t, u \in Term : t < u /\ sent[u] # None =>
      \A i \in Commits(t) : i <= Len(sent[u]) /\ sent[u][i] = sent[t][i]

(* No two leaders commit different entries in one slot.                    *)
StateMachineSafety ==
   \A t, u \in Term : \A i \in Commits(t) \cap Commits(u) :
      sent[t][i] = sent[u][i]

Inv == /\ TypeOK /\ CommittedIsChosen
       /\ ElectionSafety /\ LogMatching /\ LeaderCompleteness
       /\ StateMachineSafety

THEOREM Spec => []Inv /\ VotingInEachSlot /\ L!Spec
-----------------------------------------------------------------------------
(***************************************************************************)
(* An ACTION_CONSTRAINT for the larger models. It omits elections that     *)
(* fail and votes that come too late. Such steps only disable later ones,  *)
(* so every combination of logs remains reachable.                         *)
(***************************************************************************)
NoWastedVotes ==
   \A s \in Server :
      LET t == term'[s]
          c == votedFor'[s]
      IN \* A new vote is for the only candidate of a term without a leader.
         /\ c \notin {None, VoteIn(s, t)} =>
               /\ sent[t] = None
               /\ \A r \in Server \ {c} : asked[t][r] = None
         \* A candidate stays in its term until it has won.
         /\ electors[s] # {} /\ sent[term[s]] = None => t = term[s]
-----------------------------------------------------------------------------
(* Seeded bugs. Each overrides one definition: UpToDate <- AnyLog.         *)

(* A server votes for the first candidate, without comparing logs.         *)
AnyLog(l, m) == TRUE

(* Logs are compared by length only.                                       *)
LongerLog(l, m) == Len(l) >= Len(m)

(* Logs are compared by last term only.                                    *)
LaterLog(l, m) == LastTerm(l) >= LastTerm(m)

(* There is no consistency check.                                          *)
FitsAnything(s, t, k) == k <= Len(log[s])

(* A request truncates the log after its entries, even if it is delayed.   *)
Cut(l, new, k, n) == SubSeq(l, 1, k) \o SubSeq(new, k + 1, n)

(* Replicas of entries from earlier terms also count (Figure 8).           *)
CountsAll(t, n) == TRUE
=============================================================================
