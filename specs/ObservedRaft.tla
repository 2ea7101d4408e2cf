---------------------------- MODULE ObservedRaft ----------------------------
(***************************************************************************)
(* Raft as seen from the servers' disks, for validating the logs of any    *)
(* implementation. There are no messages and no bounds. Each action is one *)
(* log line of one server, and determines the next state.                  *)
(*                                                                         *)
(* Section numbers refer to "In Search of an Understandable Consensus      *)
(* Algorithm (Extended Version)" by Ongaro and Ousterhout.                 *)
(***************************************************************************)
EXTENDS Integers, Sequences, FiniteSets, TLC

CONSTANTS Server,      \* all servers, including learners and later members
          Voters,      \* the initial voters
          FirstIndex,  \* the index of the first entry that a leader creates
          Command,     \* the commands that an entry can hold
          None         \* no vote

ASSUME VotersAssumption == Voters \subseteq Server /\ None \notin Server

Term == Nat
Index == Int
Batch == Seq(Term \X Command)

Max(a, b) == IF a > b THEN a ELSE b

(***************************************************************************)
(* A log is a sequence of entries <<term, command>>. It omits the entries  *)
(* before FirstIndex, which many libraries write without an election, and  *)
(* it keeps the entries that a snapshot has replaced. Slot(i) is the       *)
(* position of index i in it, or 0.                                        *)
(***************************************************************************)
Slot(i) == Max(0, i - FirstIndex + 1)
Prefix(l, n) == SubSeq(l, 1, n)
IsPrefix(l, m) == Len(l) <= Len(m) /\ l = Prefix(m, Len(l))
Compatible(l, m) == IsPrefix(l, m) \/ IsPrefix(m, l)
LastTerm(l) == IF l = <<>> THEN -1 ELSE l[Len(l)][1]
CommonLength(l, m) ==
   Cardinality({n \in 1..Len(l) : IsPrefix(Prefix(l, n), m)})
Before(l, t) == SelectSeq(l, LAMBDA e : e[1] < t)

(***************************************************************************)
(* A configuration has one set of voters, or two if it is joint (6). A     *)
(* quorum is a majority of each.                                           *)
(***************************************************************************)
Configuration(n, voters, outgoing) ==
   [slot |-> n, sets |-> {voters} \cup ({outgoing} \ {{}})]
IsQuorum(S, c) == \A V \in c.sets : 2 * Cardinality(S \cap V) > Cardinality(V)
-----------------------------------------------------------------------------
VARIABLES
   currentTerm, votedFor, log,  \* the persistent state of each server
   configs,     \* configs[s]: the configurations that s has adopted
   votes,       \* all votes, each with the log of the voter
   campaign,    \* campaign[<<c, t>>]: the log and configuration of candidate c
   counted,     \* counted[<<c, t>>]: the configurations that c uses in term t
   leader,      \* leader[t]: the candidate with a quorum of votes in term t
   led,         \* led[t]: as much of its log as any server has stored
   acked,       \* acked[<<s, t>>]: the last entry of term t that s has accepted
   committed,   \* the longest log that any server regards as committed
   commitTerm   \* no entry of `committed` was committed in a later term

vars == <<currentTerm, votedFor, log, configs, votes, campaign, counted,
          leader, led, acked, committed, commitTerm>>

Init == /\ currentTerm = [s \in Server |-> 0]
        /\ votedFor = [s \in Server |-> None]
        /\ log = [s \in Server |-> <<>>]
        /\ configs = [s \in Server |-> {Configuration(0, Voters, {})}]
        /\ votes = {} /\ campaign = <<>> /\ counted = <<>>
        /\ leader = <<>> /\ led = <<>> /\ acked = <<>>
        /\ committed = <<>> /\ commitTerm = 0

(* One write may save entries and their term. The entries are logged first. *)
SeenTerm(s) == Max(currentTerm[s], LastTerm(log[s]))
HasLeader(t) == t \in DOMAIN leader
Leads(s) == HasLeader(SeenTerm(s)) /\ leader[SeenTerm(s)] = s
ConfigOf(s) == CHOOSE c \in configs[s] : \A d \in configs[s] : d.slot <= c.slot
ConfigsUpTo(s, n) == {c \in configs[s] : c.slot <= n}
-----------------------------------------------------------------------------
(***************************************************************************)
(* Elections. A candidate is the leader as soon as a quorum has saved its  *)
(* votes, whether or not it ever learns of them.                           *)
(***************************************************************************)

(* Figure 2: currentTerm increases monotonically.                          *)
TermNeverDecreases(s, t) == t >= currentTerm[s]

(* 5.2: a server votes for at most one candidate in a term.                *)
OneVotePerTerm(s, c, t) == t = currentTerm[s] => votedFor[s] \in {None, c}

UpToDate(l, m) == \/ LastTerm(l) > LastTerm(m)
                  \/ LastTerm(l) = LastTerm(m) /\ Len(l) >= Len(m)

(* 5.4.1: the log of the candidate is at least as up to date as that of    *)
(* each voter. A candidate that has already lost is exempt, because the    *)
(* write that saves such a vote may also save entries from the winner.     *)
ElectionRestriction(c, t, l, ballots) ==
   \/ \A v \in ballots : UpToDate(l, v.log)
   \/ HasLeader(t) /\ leader[t] # c

(* Figure 3: a term has at most one leader.                                *)
ElectionSafety(c, t) == HasLeader(t) => leader[t] = c

(* Figure 3: a leader has the entries committed in earlier terms.          *)
LeaderCompleteness(l, entries) == IsPrefix(entries, l)

(* Counts the votes for c in term t, after a new one.                      *)
Count(c, t) ==
   IF <<c, t>> \notin DOMAIN campaign' THEN UNCHANGED <<leader, led>> ELSE
   LET run == campaign'[<<c, t>>]
       ballots == {v \in votes' : v.candidate = c /\ v.term = t}
       wins == /\ IsQuorum({v.voter : v \in ballots}, run.config)
               /\ ~ (HasLeader(t) /\ leader[t] = c)
   IN /\ ElectionRestriction(c, t, run.log, ballots)
      /\ IF ~ wins THEN UNCHANGED <<leader, led>>
         ELSE /\ ElectionSafety(c, t)
              /\ t > commitTerm => LeaderCompleteness(run.log, committed)
              /\ leader' = (t :> c) @@ leader
              /\ led' = (t :> run.log) @@ led

SaveVote(s, c, t) ==
   /\ currentTerm' = [currentTerm EXCEPT ![s] = t]
   /\ votedFor' = [votedFor EXCEPT ![s] = c]
   /\ IF c = None \/ (t = currentTerm[s] /\ c = votedFor[s])
      THEN UNCHANGED <<votes, campaign, counted, leader, led>>
      ELSE LET l == Before(log[s], t) IN
           /\ votes' = votes \cup
                 {[voter |-> s, candidate |-> c, term |-> t, log |-> l]}
           /\ IF c # s THEN UNCHANGED <<campaign, counted>>
              ELSE /\ campaign' = campaign @@
                         (<<s, t>> :> [log |-> l, config |-> ConfigOf(s)])
                   /\ counted' = counted @@
                         (<<s, t>> :> [now |-> ConfigOf(s), earlier |-> {}])
           /\ Count(c, t)

(* The server saves its term. Only a new term clears its vote.             *)
Enter(server, term) ==
   /\ TermNeverDecreases(server, term)
   /\ SaveVote(server,
               IF term = currentTerm[server] THEN votedFor[server] ELSE None,
               term)
   /\ UNCHANGED <<log, configs, acked, committed, commitTerm>>

(* The server saves its term and its vote, which may be None.              *)
Vote(server, candidate, term) ==
   /\ TermNeverDecreases(server, term)
   /\ OneVotePerTerm(server, candidate, term)
   /\ SaveVote(server, candidate, term)
   /\ UNCHANGED <<log, configs, acked, committed, commitTerm>>

(* 5.2: a leader needs the votes of a majority.                            *)
LeaderHasMajority(t) == HasLeader(t)

(* The server believes that it is the leader.                              *)
Lead(server, term) ==
   /\ LeaderHasMajority(term)
   /\ ElectionSafety(server, term)
   /\ UNCHANGED vars
-----------------------------------------------------------------------------
(***************************************************************************)
(* Log replication. A leader may send an entry before its own write is     *)
(* durable, so the first server to store an entry adds it to `led`.        *)
(***************************************************************************)

(* Figure 3: logs with the same term at an index are identical up to it.   *)
(* The argument is a log that ends in a newly stored entry.                *)
LogMatching(l) ==
   LET t == LastTerm(l)
   IN HasLeader(t) => /\ Compatible(l, led[t])
                      /\ \A n \in (Len(led[t]) + 1)..Len(l) : l[n][1] = t

(* 5.3: an entry directly follows one that the server has.                 *)
ConsistencyCheck(s, n) == n <= Len(log[s])

(* 5.1: a server accepts no entries from the leader of an earlier term.    *)
RejectsStaleLeader(s, l) ==
   \/ LastTerm(l) >= SeenTerm(s)
   \/ \E t \in DOMAIN led : t >= SeenTerm(s) /\ IsPrefix(l, led[t])

(* A quorum has accepted entry n of term t. The leader counts replicas in  *)
(* its configuration or, for entries that existed then, in an earlier one. *)
Replicated(t, n) ==
   LET S == {s \in Server : <<s, t>> \in DOMAIN acked /\ acked[<<s, t>>] >= n}
       used == counted[<<leader[t], t>>]
   IN \/ IsQuorum(S, used.now)
      \/ \E e \in used.earlier : n <= e.until /\ IsQuorum(S, e.config)

(* A quorum has accepted a later term's entry, whose log conflicts with    *)
(* that of s. It protects all that s has helped to commit, so s may remove *)
(* matching entries too, as some libraries do before they install a        *)
(* snapshot.                                                               *)
Superseded(s) ==
   \E t \in DOMAIN led :
      /\ LastTerm(log[s]) < t /\ t <= currentTerm[s]
      /\ ~ IsPrefix(log[s], led[t])
      /\ \E n \in 1..Len(led[t]) : led[t][n][1] = t /\ Replicated(t, n)

(* A current leader lacks the entry that follows slot n in the log of s.   *)
Conflicts(s, n) ==
   \/ \E t \in DOMAIN led : /\ t >= SeenTerm(s)
                            /\ ~ IsPrefix(Prefix(log[s], n + 1), led[t])
   \/ Superseded(s)

(* Figure 3: a leader never removes its entries, until it is deposed.      *)
LeaderAppendOnly(s, n) == n < Len(log[s]) /\ Leads(s) => Conflicts(s, n)

(* 5.3: a follower removes entries only from the first conflicting one.    *)
TruncatesOnlyConflicts(s, n) ==
   n < Len(log[s]) /\ ~ Leads(s) => Conflicts(s, n)

(* Replaces the log of s with l.                                           *)
Replace(s, l) ==
   LET kept == CommonLength(log[s], l)
       added == (kept + 1)..Len(l)
       terms == {l[n][1] : n \in added}
       End(t) == CHOOSE n \in added :
                    l[n][1] = t /\ \A m \in added : l[m][1] = t => m <= n
       Acked(t) == IF <<s, t>> \in DOMAIN acked THEN acked[<<s, t>>] ELSE 0
   IN /\ \A n \in added : /\ LeaderHasMajority(l[n][1])
                          /\ LogMatching(Prefix(l, n))
      /\ added # {} => RejectsStaleLeader(s, l)
      /\ LeaderAppendOnly(s, kept)
      /\ TruncatesOnlyConflicts(s, kept)
      /\ log' = [log EXCEPT ![s] = l]
      /\ configs' = IF kept = Len(log[s]) THEN configs
                    ELSE [configs EXCEPT ![s] = ConfigsUpTo(s, kept)]
      /\ led' = [t \in DOMAIN led |->
                   IF t \in terms /\ End(t) > Len(led[t])
                   THEN Prefix(l, End(t)) ELSE led[t]]
      /\ acked' = [p \in {s} \X {t \in terms : t >= currentTerm[s]} |->
                     Max(Acked(p[2]), End(p[2]))] @@ acked
      /\ UNCHANGED <<currentTerm, votedFor, votes, campaign, counted, leader,
                     committed, commitTerm>>

Overwrite(s, i, entries) ==
   LET n == Slot(i - 1)
       new == SubSeq(entries, Max(1, FirstIndex - i + 1), Len(entries))
   IN /\ ConsistencyCheck(s, n)
      /\ Replace(s, Prefix(log[s], IF n < Len(log[s]) THEN n ELSE Len(log[s]))
                    \o new)

(* The server writes one entry, and removes all later ones.                *)
Store(server, index, term, command) ==
   Overwrite(server, index, << <<term, command>> >>)

(* The server replaces its log from `index` on, in one atomic write.       *)
StoreBatch(server, index, entries) == Overwrite(server, index, entries)

(* The server removes the entries after `index`, if there are any.         *)
Truncate(server, index) ==
   IF Slot(index) >= Len(log[server]) THEN UNCHANGED vars
   ELSE Replace(server, Prefix(log[server], Slot(index)))
-----------------------------------------------------------------------------
(***************************************************************************)
(* Commitment.                                                             *)
(***************************************************************************)
CommittedIn(l, t) ==
   /\ IsPrefix(l, led[t])
   /\ \E n \in DOMAIN led[t] :
         n >= Len(l) /\ led[t][n][1] = t /\ Replicated(t, n)

IsCommitted(l) ==
   IsPrefix(l, committed) \/ \E t \in DOMAIN led : CommittedIn(l, t)

(* The terms that have a leader, and follow all that have committed l.     *)
TermsAfter(l) ==
   LET T == {t \in DOMAIN led : CommittedIn(l, t)}
   IN {u \in DOMAIN led : T # {} /\ \A t \in T : t < u}

(* 5.4.2: a majority has stored the last entry of l, or a later one, in    *)
(* the term that created it. Replicas of older entries do not count.       *)
CommitRule(l) == IsCommitted(l)

(* Figure 3: no two servers apply different entries at an index.           *)
StateMachineSafety(l) == Compatible(l, committed)

(* Figure 2: a server commits only entries that a leader has created.      *)
EntryExists(l, n) == n <= Len(l)

(* Server s regards the log l as committed.                                *)
Claim(s, l) ==
   /\ StateMachineSafety(l)
   /\ CommitRule(l)
   /\ IF Len(l) <= Len(committed) THEN UNCHANGED <<committed, commitTerm>>
      ELSE /\ \A u \in TermsAfter(l) : LeaderCompleteness(led[u], l)
           /\ committed' = l
           /\ commitTerm' = LET T == DOMAIN leader \cup {currentTerm[s], commitTerm}
                            IN CHOOSE t \in T : \A u \in T : u <= t
   /\ UNCHANGED <<currentTerm, votedFor, votes, campaign, counted, leader, led,
                  acked>>

(* The server advances its commit index. The write of a leader may lag.    *)
Commit(server, index) ==
   LET n == Slot(index)
       l == IF n > Len(log[server]) /\ Leads(server)
            THEN led[SeenTerm(server)] ELSE log[server]
   IN /\ EntryExists(l, n)
      /\ Claim(server, Prefix(l, IF n < Len(l) THEN n ELSE Len(l)))
      /\ UNCHANGED <<log, configs>>

(* The log that ends with the entry of term t in slot n, or else <<>>.     *)
LogUpTo(n, t) ==
   IF HasLeader(t) /\ n \in 1..Len(led[t]) /\ led[t][n][1] = t
   THEN Prefix(led[t], n) ELSE <<>>

(* The server applies an entry to its state machine.                       *)
Apply(server, index, term, command) ==
   LET n == Slot(index)
       l == LogUpTo(n, term)
   IN /\ EntryExists(l, n)
      /\ Claim(server, IF l = <<>> THEN l
                       ELSE [l EXCEPT ![n] = <<term, command>>])
      /\ UNCHANGED <<log, configs>>

(* The server saves or installs a snapshot that ends with this entry (7).  *)
(* It keeps its log only if that has the entry.                            *)
Snapshot(server, index, term) ==
   LET n == Slot(index)
       l == LogUpTo(n, term)
   IN /\ EntryExists(l, n)
      /\ Claim(server, l)
      /\ IF IsPrefix(l, log[server]) THEN UNCHANGED <<log, configs>>
         ELSE /\ log' = [log EXCEPT ![server] = l]
              /\ configs' = [configs EXCEPT ![server] = ConfigsUpTo(server, n)]
-----------------------------------------------------------------------------
(***************************************************************************)
(* Membership. Some libraries adopt a configuration when they append its   *)
(* entry, and others when they apply it, so each server reports its own.   *)
(***************************************************************************)

(* 6: each quorum of the old configuration meets each of the new one.      *)
ConfigurationsOverlap(old, new) ==
   \E V \in old.sets, W \in new.sets :
      Cardinality(V) \div 2 + Cardinality(W) \div 2 + 2 > Cardinality(V \cup W)

(* 6: a leader changes the configuration only after the last change is     *)
(* committed.                                                              *)
OneChangeAtATime(old, l) == old.slot <= Len(l) /\ IsCommitted(Prefix(l, old.slot))

(* The server adopts the configuration of the entry at `index`.            *)
Configure(server, index, voters, outgoing) ==
   LET n == Slot(index)
       new == Configuration(n, voters, outgoing)
       t == SeenTerm(server)
       used == counted[<<server, t>>]
       until == IF Leads(server) THEN Len(led[t]) ELSE Len(log[server])
   IN /\ configs' = [configs EXCEPT ![server] =
            IF n = 0 THEN ConfigsUpTo(server, 0)
            ELSE ConfigsUpTo(server, n - 1) \cup {new}]
      /\ IF /\ <<server, t>> \in DOMAIN counted
            /\ n > used.now.slot /\ new.sets # used.now.sets
         THEN /\ Leads(server) => ConfigurationsOverlap(used.now, new)
              /\ Leads(server) => OneChangeAtATime(used.now, led[t])
              /\ counted' = [counted EXCEPT ![<<server, t>>] =
                    [now |-> new,
                     earlier |-> used.earlier \cup
                                 {[config |-> used.now, until |-> until]}]]
         ELSE UNCHANGED counted
      /\ UNCHANGED <<currentTerm, votedFor, log, votes, campaign, leader, led,
                     acked, committed, commitTerm>>
-----------------------------------------------------------------------------
(* Figure 2: term, vote and log survive a crash. A crash between a write   *)
(* and its line leaves a later term or vote, or a truncated log.           *)
PersistentState(s, t, v, n) ==
   /\ t > currentTerm[s] \/ (t = currentTerm[s] /\ votedFor[s] \in {None, v})
   /\ n < Len(log[s]) => Conflicts(s, n)

(* The server restarts, and reports what it has read from its disk.        *)
Restart(server, term, vote, index) ==
   LET n == Slot(index)
   IN /\ PersistentState(server, term, vote, n)
      /\ n <= Len(log[server])
      /\ SaveVote(server, vote, term)
      /\ log' = [log EXCEPT ![server] = Prefix(@, n)]
      /\ configs' = [configs EXCEPT ![server] = ConfigsUpTo(server, n)]
      /\ UNCHANGED <<acked, committed, commitTerm>>

Next == \E s \in Server :
   \/ \E t \in Term : Enter(s, t) \/ Lead(s, t)
   \/ \E c \in Server \cup {None}, t \in Term : Vote(s, c, t)
   \/ \E i \in Index : Truncate(s, i) \/ Commit(s, i)
   \/ \E i \in Index, t \in Term, c \in Command :
         Store(s, i, t, c) \/ Apply(s, i, t, c)
   \/ \E i \in Index, b \in Batch : StoreBatch(s, i, b)
   \/ \E i \in Index, t \in Term : Snapshot(s, i, t)
   \/ \E i \in Index, V \in SUBSET Server, W \in SUBSET Server :
         Configure(s, i, V, W)
   \/ \E t \in Term, v \in Server \cup {None}, i \in Index : Restart(s, t, v, i)

Spec == Init /\ [][Next]_vars
=============================================================================
