---------------------------- MODULE ObservedRaft ----------------------------
(***************************************************************************)
(* Raft as seen from the servers' disks, for validating the logs of any    *)
(* implementation. There are no messages and no bounds. Each action is one *)
(* log line of one server, and determines the next state.                  *)
(*                                                                         *)
(* Section numbers refer to "In Search of an Understandable Consensus      *)
(* Algorithm (Extended Version)" by Ongaro and Ousterhout.                 *)
(***************************************************************************)
EXTENDS ObservedStateMachine

CONSTANTS Voters,      \* the initial voters
          Command,     \* the commands, digests, and ids of requests and reads
          None         \* no vote

ASSUME VotersAssumption == Voters \subseteq Server /\ None \notin Server

(* Whether a server adopts a configuration as soon as it appends its entry. *)
(* A trace's header or a cfg file may override this.                       *)
AdoptsOnAppend == FALSE

Term == Nat
Batch == Seq(Term \X Command)

(***************************************************************************)
(* A log is a sequence of entries <<term, command>>. It omits the entries  *)
(* before FirstIndex, which many libraries write without an election, and  *)
(* it keeps the entries that a snapshot has replaced. Slot(i) is the       *)
(* position of index i in it, or 0.                                        *)
(***************************************************************************)
Slot(i) == Max(0, i - FirstIndex + 1)
Prefix(l, n) == SubSeq(l, 1, Min(n, Len(l)))
IsPrefix(l, m) == Len(l) <= Len(m) /\ l = Prefix(m, Len(l))
Compatible(l, m) == IsPrefix(l, m) \/ IsPrefix(m, l)
LastTerm(l) == IF l = <<>> THEN -1 ELSE l[Len(l)][1]
CommonLength(l, m) ==
   Cardinality({n \in 1..Len(l) : IsPrefix(Prefix(l, n), m)})
Before(l, t) == SelectSeq(l, LAMBDA e : e[1] < t)

(***************************************************************************)
(* A configuration has one set of voters, or two if it is joint (6). A     *)
(* quorum has a quorum of each.                                            *)
(***************************************************************************)
Configuration(n, voters, outgoing) ==
   [slot |-> n, sets |-> {voters} \cup ({outgoing} \ {{}})]
IsQuorum(S, c, purpose) == \A V \in c.sets : HasQuorum(S, V, purpose)
-----------------------------------------------------------------------------
VARIABLES
   currentTerm, votedFor, disk,  \* the persistent state of each server
   log,         \* log[s]: disk[s] after the writes that are still buffered
   buffered,    \* buffered[s]: the slots that count in `acked` once flushed
   snapshot,    \* snapshot[s]: the number of slots that its snapshot covers
   configs,     \* configs[s]: the configurations of s, as described at Init
   votes,       \* all votes, each with the log of the voter
   campaign,    \* campaign[<<c, t>>]: the log and configuration of candidate c
   counted,     \* counted[<<c, t>>]: the configurations that c uses in term t
   leader,      \* leader[t]: the candidate with a quorum of votes in term t
   led,         \* led[t]: as much of its log as any server has stored
   acked,       \* acked[<<s, t>>]: the last entry of term t that s has accepted
                \* in that term or before it, and has made durable
   committed,   \* the longest log that any server regards as committed
   commitTerm   \* no entry of `committed` was committed in a later term

storage == <<log, disk, buffered, snapshot, acked>>
elections == <<currentTerm, votedFor, votes, campaign, counted, leader>>
logVars == <<storage, elections, configs, led, committed, commitTerm>>
vars == <<logVars, machine>>

Init == /\ currentTerm = [s \in Server |-> 0]
        /\ votedFor = [s \in Server |-> None]
        /\ log = [s \in Server |-> <<>>] /\ disk = log
        /\ buffered = [s \in Server |-> {}] /\ snapshot = [s \in Server |-> 0]
        /\ configs = [s \in Server |-> [
              held |-> {Configuration(0, Voters, {})},  \* the last is in force
              reached |-> 0,     \* the last entry of its log that it has adopted
              truncated |-> {},  \* those of removed entries, until a Configure
              reported |-> {}]]  \* those that it was first to report, with terms
        /\ votes = {} /\ campaign = <<>> /\ counted = <<>>
        /\ leader = <<>> /\ led = <<>> /\ acked = <<>>
        /\ committed = <<>> /\ commitTerm = 0
        /\ MachineInit

(* One write may save entries and their term. The entries are logged first. *)
SeenTerm(s) == Max(currentTerm[s], LastTerm(log[s]))
HasLeader(t) == t \in DOMAIN leader
Leads(s) == HasLeader(SeenTerm(s)) /\ leader[SeenTerm(s)] = s
Last(C) == CHOOSE c \in C : \A d \in C : d.slot <= c.slot
ConfigOf(s) == Last(configs[s].held)
LastCommitted == Origin + Len(committed)

(* The value of `configs` after s has removed the entries after slot n.    *)
ConfigsUpTo(s, n) ==
   LET gone == {c \in configs[s].held : c.slot > n}
   IN [configs EXCEPT ![s].held = @ \ gone, ![s].reached = Min(@, n),
                      ![s].truncated = @ \cup gone]

(* The configurations that any server has reported for the first n         *)
(* entries of the log l, if the entries after l are of term t.             *)
TermAt(l, t, n) == IF n <= Len(l) THEN l[n][1] ELSE t
Reports(l, t, n) ==
   {[slot |-> r.slot, sets |-> r.sets] :
       r \in {r \in UNION {configs[s].reported : s \in Server} :
                 r.slot <= n /\ r.term = TermAt(l, t, r.slot)}}
   \cup {Configuration(0, Voters, {})}
Reported(l, t, n) == Last(Reports(l, t, n))

(* 6: the log determines the voters. An entry has those that another line  *)
(* has reported for it, and a snapshot adds no configuration.              *)
VotersAgree(s, new, known) ==
   known.slot = new.slot \/ new.slot <= snapshot[s] => new.sets = known.sets

(* 6: the first n entries in the log of s have no later configuration than *)
(* the one that it uses.                                                   *)
KeepsConfiguration(s, n) ==
   LET c == Reported(log[s], -1, n)
   IN c.slot <= ConfigOf(s).slot \/ c.sets = ConfigOf(s).sets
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

Elect(c, t, l, config) ==
   /\ ElectionSafety(c, t)
   /\ config.slot \in DOMAIN l => VotersAgree(c, config, Reported(l, -1, config.slot))
   /\ t > commitTerm => LeaderCompleteness(l, committed)
   /\ leader' = (t :> c) @@ leader

(* A candidate has adopted the configurations in its snapshot, and perhaps *)
(* those in its log.                                                       *)
Campaign(s, t, l) ==
   /\ <<s, t>> \notin DOMAIN campaign /\ ~ HasLeader(t) =>
         KeepsConfiguration(s, IF AdoptsOnAppend THEN Len(l) ELSE Min(snapshot[s], Len(l)))
   /\ campaign' = campaign @@ (<<s, t>> :> [log |-> l, config |-> ConfigOf(s)])
   /\ counted' = counted @@ (<<s, t>> :> [now |-> ConfigOf(s), earlier |-> {}])

(* Counts the votes for c in term t, after a new one.                      *)
Count(c, t) ==
   IF <<c, t>> \notin DOMAIN campaign' THEN UNCHANGED <<leader, led>> ELSE
   LET run == campaign'[<<c, t>>]
       ballots == {v \in votes' : v.candidate = c /\ v.term = t}
       wins == /\ IsQuorum({v.voter : v \in ballots}, run.config, "election")
               /\ ~ (HasLeader(t) /\ leader[t] = c)
   IN /\ ElectionRestriction(c, t, run.log, ballots)
      /\ IF ~ wins THEN UNCHANGED <<leader, led>>
         ELSE Elect(c, t, run.log, run.config) /\ led' = (t :> run.log) @@ led

SaveVote(s, c, t) ==
   /\ currentTerm' = [currentTerm EXCEPT ![s] = t]
   /\ votedFor' = [votedFor EXCEPT ![s] = c]
   /\ IF c = None \/ (t = currentTerm[s] /\ c = votedFor[s])
      THEN UNCHANGED <<votes, campaign, counted, leader, led>>
      ELSE LET l == Before(log[s], t) IN
           /\ votes' = votes \cup
                 {[voter |-> s, candidate |-> c, term |-> t, log |-> l]}
           /\ IF c # s THEN UNCHANGED <<campaign, counted>> ELSE Campaign(s, t, l)
           /\ Count(c, t)

(* The server saves its term. Only a new term clears its vote.             *)
Enter(server, term) ==
   /\ TermNeverDecreases(server, term)
   /\ SaveVote(server,
               IF term = currentTerm[server] THEN votedFor[server] ELSE None,
               term)
   /\ UNCHANGED <<storage, configs, committed, commitTerm, machine>>

(* The server saves its term and its vote, which may be None.              *)
Vote(server, candidate, term) ==
   /\ TermNeverDecreases(server, term)
   /\ OneVotePerTerm(server, candidate, term)
   /\ SaveVote(server, candidate, term)
   /\ UNCHANGED <<storage, configs, committed, commitTerm, machine>>

(* 5.2: a leader needs the votes of a majority.                            *)
LeaderHasMajority(t) == HasLeader(t)

(* A sole voter needs no messages, so it may lead before its vote is       *)
(* saved.                                                                  *)
WinsAlone(s, t) ==
   /\ ConfigOf(s).sets = {{s}} /\ ~ HasLeader(t) /\ t > LastTerm(log[s])
   /\ t > currentTerm[s] \/ (t = currentTerm[s] /\ votedFor[s] = None)

(* The server believes that it is the leader.                              *)
Lead(server, term) ==
   /\ ~ WinsAlone(server, term) => LeaderHasMajority(term)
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
(* A deposed leader that has not voted may finish its own write.           *)
RejectsStaleLeader(s, l) ==
   \/ HasLeader(LastTerm(l)) /\ leader[LastTerm(l)] = s /\ votedFor[s] = None
   \/ LastTerm(l) >= SeenTerm(s)
   \/ \E t \in DOMAIN led : t >= SeenTerm(s) /\ IsPrefix(l, led[t])

(* A quorum has accepted entry n of term t. The leader counts replicas in  *)
(* its configuration or, for entries that existed then, in an earlier one. *)
Replicated(t, n) ==
   LET S == {s \in Server : <<s, t>> \in DOMAIN acked /\ acked[<<s, t>>] >= n}
       used == counted[<<leader[t], t>>]
   IN \/ IsQuorum(S, used.now, "commit")
      \/ \E e \in used.earlier : n <= e.until /\ IsQuorum(S, e.config, "commit")

(* A quorum has accepted a later term's entry, whose log conflicts with    *)
(* that of s. It protects all that s has helped to commit, so s may remove *)
(* matching entries too, as some libraries do before they install a        *)
(* snapshot.                                                               *)
Superseded(s) ==
   \E t \in DOMAIN led :
      /\ LastTerm(log[s]) < t /\ t <= currentTerm[s]
      /\ ~ IsPrefix(log[s], led[t])
      /\ \E n \in 1..Len(led[t]) : led[t][n][1] = t /\ Replicated(t, n)

(* The entry that follows slot n in the log of s is only buffered, or a    *)
(* current leader lacks it.                                                *)
MayRemove(s, n) ==
   \/ ~ IsPrefix(Prefix(log[s], n + 1), disk[s])
   \/ \E t \in DOMAIN led : /\ t >= SeenTerm(s)
                            /\ ~ IsPrefix(Prefix(log[s], n + 1), led[t])
   \/ Superseded(s)

(* Figure 3: a leader never removes its entries, until it is deposed.      *)
LeaderAppendOnly(s, n) == n < Len(log[s]) /\ Leads(s) => MayRemove(s, n)

(* 5.3: a follower removes entries only from the first conflicting one.    *)
TruncatesOnlyConflicts(s, n) ==
   n < Len(log[s]) /\ ~ Leads(s) => MayRemove(s, n)

(* The last of the slots N in which l has an entry of term t.              *)
End(l, N, t) == CHOOSE n \in N : l[n][1] = t /\ \A m \in N : l[m][1] = t => m <= n

(* Sets the log of s to l and its disk to d. It has just accepted the      *)
(* slots in `new`, and has a snapshot of at least `covered` slots.         *)
Save(s, l, d, new, covered) ==
   LET kept == CommonLength(log[s], l)
       accepted == {n \in buffered[s] : n <= kept} \cup new
       flushed == accepted \cap 1..CommonLength(l, d)
       Acked(t) == IF <<s, t>> \in DOMAIN acked THEN acked[<<s, t>>] ELSE 0
   IN /\ log' = [log EXCEPT ![s] = l]
      /\ disk' = [disk EXCEPT ![s] = d]
      /\ buffered' = [buffered EXCEPT ![s] = accepted \ flushed]
      /\ snapshot' = [snapshot EXCEPT ![s] = Max(Min(@, kept), covered)]
      /\ acked' = [p \in {s} \X {l[n][1] : n \in flushed} |->
                     Max(Acked(p[2]), End(l, flushed, p[2]))] @@ acked

(* Replaces the log of s with l, and its disk with d.                      *)
Replace(s, l, d) ==
   LET kept == CommonLength(log[s], l)
       added == (kept + 1)..Len(l)
       terms == {l[n][1] : n \in added}
   IN /\ \A n \in added : /\ LeaderHasMajority(l[n][1])
                          /\ LogMatching(Prefix(l, n))
      /\ added # {} => RejectsStaleLeader(s, l)
      /\ LeaderAppendOnly(s, kept)
      /\ TruncatesOnlyConflicts(s, kept)
      /\ Save(s, l, d, {n \in added : l[n][1] >= currentTerm[s]}, 0)
      /\ added # {} /\ AdoptsOnAppend =>
            KeepsConfiguration(s, Min(configs[s].reached, kept))
      /\ configs' = IF kept = Len(log[s]) THEN configs ELSE ConfigsUpTo(s, kept)
      /\ led' = [t \in DOMAIN led |->
                   IF t \in terms /\ End(l, added, t) > Len(led[t])
                   THEN Prefix(l, End(l, added, t)) ELSE led[t]]
      /\ UNCHANGED <<elections, committed, commitTerm, machine>>

(* A sole voter extends its log to l. The entries stand in for its vote.   *)
StoreAlone(s, l) ==
   /\ Campaign(s, LastTerm(l), log[s])
   /\ Elect(s, LastTerm(l), log[s], ConfigOf(s))
   /\ led' = (LastTerm(l) :> l) @@ led
   /\ Save(s, l, l, (Len(log[s]) + 1)..Len(l), 0)
   /\ UNCHANGED <<currentTerm, votedFor, votes, configs, committed, commitTerm,
                  machine>>

(* No write removes what the snapshot of s covers.                         *)
WithSnapshot(s, l) ==
   LET m == Prefix(log[s], snapshot[s]) IN IF IsPrefix(l, m) THEN m ELSE l

Overwrite(s, i, entries, durable) ==
   LET n == Slot(i - 1)
       new == SubSeq(entries, Max(1, FirstIndex - i + 1), Len(entries))
       l == WithSnapshot(s, Prefix(log[s], n) \o new)
   IN /\ ConsistencyCheck(s, n)
      /\ IF /\ durable /\ n = Len(log[s]) /\ WinsAlone(s, LastTerm(new))
            /\ \A k \in DOMAIN new : new[k][1] = LastTerm(new)
         THEN StoreAlone(s, l)
         ELSE Replace(s, l, IF durable THEN l ELSE disk[s])

(* The server writes one entry, and removes all later ones.                *)
Store(server, index, term, command) ==
   Overwrite(server, index, << <<term, command>> >>, TRUE)

(* The server replaces its log from `index` on, in one atomic write.       *)
StoreBatch(server, index, entries) == Overwrite(server, index, entries, TRUE)

(* The same, but the write is not yet durable.                             *)
Buffer(server, index, entries) == Overwrite(server, index, entries, FALSE)

(* The server's log is durable up to `index`.                              *)
Flush(server, index) ==
   LET l == Prefix(log[server], Slot(index))
       d == IF l # log[server] /\ IsPrefix(l, disk[server]) THEN disk[server] ELSE l
   IN Replace(server, log[server], d)

(* The server removes the entries after `index`, if there are any.         *)
Truncate(server, index) ==
   LET l == WithSnapshot(server, Prefix(log[server], Slot(index)))
   IN IF Slot(index) >= Len(log[server]) THEN UNCHANGED vars
      ELSE Replace(server, l, Prefix(disk[server], Len(l)))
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
   /\ UNCHANGED <<elections, led>>

(* The server's log is committed up to `index`. A leader's write may lag.  *)
ClaimUpTo(server, index) ==
   LET n == Slot(index)
       l == IF n > Len(log[server]) /\ Leads(server)
            THEN led[SeenTerm(server)] ELSE log[server]
   IN /\ EntryExists(l, n)
      /\ Claim(server, Prefix(l, n))
      /\ UNCHANGED <<storage, configs>>

(* The server advances its commit index.                                   *)
Commit(server, index) == ClaimUpTo(server, index) /\ OnCommit(server, index)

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
      /\ OnApply(server, index, Leads(server) /\ SeenTerm(server) = term)
      /\ UNCHANGED <<storage, configs>>

(* The number of slots that a snapshot of l keeps from being removed.      *)
Covered(l) == Len(l)

(* The server saves or installs a snapshot that ends with this entry (7).  *)
(* It keeps its log only if that has the entry.                            *)
Snapshot(server, index, term) ==
   LET n == Slot(index)
       l == LogUpTo(n, term)
       After(m) == IF IsPrefix(l, m) THEN m ELSE l
   IN /\ EntryExists(l, n)
      /\ Claim(server, l)
      /\ Save(server, After(log[server]), After(disk[server]), {}, Covered(l))
      /\ configs' = IF IsPrefix(l, log[server]) THEN configs ELSE ConfigsUpTo(server, n)
      /\ OnSnapshot(server, index)
-----------------------------------------------------------------------------
(***************************************************************************)
(* Membership. Some libraries adopt a configuration when they append its   *)
(* entry, and others when they apply it, so each server reports its own.   *)
(***************************************************************************)

(* 6: each majority of the old configuration meets each of the new one.    *)
ConfigurationsOverlap(old, new) ==
   \E V \in old.sets, W \in new.sets :
      Cardinality(V) \div 2 + Cardinality(W) \div 2 + 2 > Cardinality(V \cup W)

(* 6: a leader changes the configuration only after the last change is     *)
(* committed.                                                              *)
OneChangeAtATime(old, l) == old.slot <= Len(l) /\ IsCommitted(Prefix(l, old.slot))

(* A leader commits an entry of its term t before it changes the voters,   *)
(* or an earlier leader's change may yet come into force (Ongaro, "bug in  *)
(* single-server membership changes", 2015). Joint consensus needs none.   *)
CommitsBeforeChange(t, old, new) ==
   \/ new.slot <= Len(campaign[<<leader[t], t>>].log)
   \/ old.sets \subseteq new.sets \/ new.sets \subseteq old.sets
   \/ \E n \in DOMAIN led[t] : led[t][n][1] = t /\ Replicated(t, n)

(* 6: a server does not keep the voters of an entry that it has removed.   *)
(* A later entry may repeat the change.                                    *)
RevertsOnTruncation(s, new, known) ==
   \A c \in configs[s].truncated :
      c.sets = new.sets /\ c.slot >= new.slot => new.sets = known.sets

(* A new server may be started with the voters that it will have, and      *)
(* report them while it catches up with the entry that adds it.            *)
Joins(s, new, reports) ==
   s \in UNION new.sets /\ \A c \in reports : s \notin UNION c.sets

(* Server s holds the configuration `new`. If its log does not reach that  *)
(* far yet, the entry is of its own campaign, or else the latest leader's. *)
Adopt(s, new) ==
   LET n == new.slot
       stands == /\ <<s, SeenTerm(s)>> \in DOMAIN campaign
                 /\ counted[<<s, SeenTerm(s)>>].now.slot <= ConfigOf(s).slot
       latest == CHOOSE u \in DOMAIN led \cup {-1} : \A v \in DOMAIN led : v <= u
       t == IF stands THEN SeenTerm(s) ELSE latest
       isCertain == n > 0 /\ (n <= Len(log[s]) \/ stands)
       l == IF isCertain \/ t = -1 THEN log[s] ELSE led[t]
       known == Reported(l, t, n)
       counts == isCertain /\ ~ Joins(s, new, Reports(l, t, n))
       \* The line may be for an entry that is about to replace this one.
       isDoomed == latest > TermAt(l, t, n) /\ ~ IsPrefix(Prefix(l, n), led[latest])
       report == [slot |-> n, term |-> TermAt(l, t, n), sets |-> new.sets]
   IN /\ n > 0 /\ ~ (Leads(s) /\ TermAt(l, t, n) = SeenTerm(s)) =>
            RevertsOnTruncation(s, new, known)
      /\ counts /\ ~ isDoomed => VotersAgree(s, new, known)
      /\ configs' = [configs EXCEPT ![s] = [
            held |-> {c \in @.held : c.slot < Max(1, n)} \cup IF n > 0 THEN {new} ELSE {},
            reached |-> Max(@.reached, n),
            truncated |-> {},
            reported |-> @.reported \cup IF counts /\ known.slot < n THEN {report} ELSE {}]]

(* The server adopts the configuration of the entry at `index`.            *)
Configure(server, index, voters, outgoing) ==
   LET n == Slot(index)
       new == Configuration(n, voters, outgoing)
       t == SeenTerm(server)
       used == counted[<<server, t>>]
       until == IF Leads(server) THEN Len(led[t]) ELSE Len(log[server])
   IN /\ Adopt(server, new)
      /\ IF /\ <<server, t>> \in DOMAIN counted
            /\ n > used.now.slot /\ new.sets # used.now.sets
         THEN /\ Leads(server) => ConfigurationsOverlap(used.now, new)
              /\ Leads(server) => OneChangeAtATime(used.now, led[t])
              /\ Leads(server) => CommitsBeforeChange(t, used.now, new)
              /\ counted' = [counted EXCEPT ![<<server, t>>] =
                    [now |-> new,
                     earlier |-> used.earlier \cup
                                 {[config |-> used.now, until |-> until]}]]
         ELSE UNCHANGED counted
      /\ UNCHANGED <<currentTerm, votedFor, storage, votes, campaign, leader,
                     led, committed, commitTerm, machine>>
-----------------------------------------------------------------------------
(* Figure 2: term, vote and log survive a crash. A crash between a write   *)
(* and its line leaves a later term or vote, or a truncated log.           *)
PersistentState(s, t, v, n) ==
   /\ t > currentTerm[s] \/ (t = currentTerm[s] /\ votedFor[s] \in {None, v})
   /\ n < Len(log[s]) => MayRemove(s, n)

(* The server restarts, and reports what it has read from its disk.        *)
(* Buffered entries may have reached the disk without a flush.             *)
Restart(server, term, vote, index) ==
   LET n == Slot(index)
       l == Prefix(IF n > Len(disk[server]) THEN log[server] ELSE disk[server], n)
   IN /\ PersistentState(server, term, vote, n)
      /\ n = Len(l)
      /\ SaveVote(server, vote, term)
      /\ Save(server, l, l, {}, 0)
      /\ configs' = ConfigsUpTo(server, CommonLength(log[server], l))
      /\ OnRestart(server)
      /\ UNCHANGED <<committed, commitTerm>>
-----------------------------------------------------------------------------
(* The state of the server after the entries up to `index`.                *)
Digest(server, index, digest) == OnDigest(index, digest) /\ UNCHANGED logVars

(* A request takes effect in the entry at `index`.                         *)
Execute(server, index, request) ==
   OnExecute(server, index, request, LastCommitted) /\ UNCHANGED logVars

(* The client is told that its request has succeeded.                      *)
Acknowledge(server, request) == OnAcknowledge(request) /\ UNCHANGED logVars

(* A linearizable read arrives.                                            *)
StartRead(server, read) == OnStartRead(server, read) /\ UNCHANGED logVars

(* It is answered from the state after the entry at `index`.               *)
Read(server, read, index) ==
   OnRead(server, read, index, LastCommitted) /\ UNCHANGED logVars

Next == \E s \in Server :
   \/ \E t \in Term : Enter(s, t) \/ Lead(s, t)
   \/ \E c \in Server \cup {None}, t \in Term : Vote(s, c, t)
   \/ \E i \in Index : Truncate(s, i) \/ Flush(s, i) \/ Commit(s, i)
   \/ \E i \in Index, t \in Term, c \in Command :
         Store(s, i, t, c) \/ Apply(s, i, t, c)
   \/ \E i \in Index, b \in Batch : StoreBatch(s, i, b) \/ Buffer(s, i, b)
   \/ \E i \in Index, t \in Term : Snapshot(s, i, t)
   \/ \E i \in Index, V \in SUBSET Server, W \in SUBSET Server :
         Configure(s, i, V, W)
   \/ \E t \in Term, v \in Server \cup {None}, i \in Index : Restart(s, t, v, i)
   \/ \E i \in Index, c \in Command :
         Digest(s, i, c) \/ Execute(s, i, c) \/ Read(s, c, i)
   \/ \E c \in Command : Acknowledge(s, c) \/ StartRead(s, c)

Spec == Init /\ [][Next]_vars
=============================================================================
