--------------------------- MODULE MCObservedRaft ---------------------------
(***************************************************************************)
(* The local rules of ObservedRaft imply the properties in Figure 3 of the *)
(* Raft paper, if the membership is fixed. The cfg files switch off the    *)
(* three rules that state such a property directly.                        *)
(***************************************************************************)
EXTENDS ObservedRaft

CONSTANTS MaxTerm, MaxLen

MCTerm == 1..MaxTerm

(* Servers are symmetric, which reduces the state space.                   *)
Alike == Permutations(Voters)

(* The lines that change a log or commit it. Shorter batches than these    *)
(* equal a Store or a Truncate.                                            *)
LogNext == \E s \in Server, i \in 1..MaxLen :
   \/ Truncate(s, i - 1) \/ Commit(s, i)
   \/ \E t \in MCTerm : Snapshot(s, i, t) \/ \E c \in Command : Store(s, i, t, c)
   \/ \E n \in 2..(MaxLen - i + 1) :
         \E b \in [1..n -> MCTerm \X Command] : StoreBatch(s, i, b)

(* Every line about a log without a buffer, except Configure.              *)
MCNext ==
   \/ LogNext
   \/ \E s \in Server, t \in MCTerm :
         \/ Enter(s, t) \/ Lead(s, t)
         \/ \E c \in Voters : Vote(s, c, t)
         \/ \E i \in 1..MaxLen, c \in Command : Apply(s, i, t, c)
         \/ \E v \in Voters \cup {None}, i \in 0..MaxLen : Restart(s, t, v, i)

(* For models with more terms or slots: there is one election at a time,   *)
(* and it has one candidate. Logs may still change during it.              *)
OrderlyNext ==
   \/ LogNext
   \/ \E s \in Server, t \in DOMAIN leader : Enter(s, t)
   \/ LET t == Cardinality(DOMAIN leader) + 1
          C == {c \in Server : <<c, t>> \in DOMAIN campaign}
      IN \E s \in Server : \E c \in (IF C = {} THEN {s} ELSE C) :
            t <= MaxTerm /\ Vote(s, c, t)

(* Adds buffered writes, and crashes that lose them.                       *)
BufferedNext ==
   \/ OrderlyNext
   \/ \E s \in Server, i \in 0..MaxLen :
         Flush(s, i) \/ Restart(s, currentTerm[s], votedFor[s], i)
   \/ \E s \in Server, i \in 1..MaxLen :
         Buffer(s, i, <<>>) \/ \E e \in MCTerm \X Command : Buffer(s, i, <<e>>)

(* Replaces Quorums.                                                       *)
Flexible == {[voters |-> 3, election |-> 3, commit |-> 1],
             [voters |-> 4, election |-> 3, commit |-> 2]}

(* Replaces Covered, for fewer states. No behaviour of the logs is lost: a *)
(* write below a snapshot has the effect of one at its end.                *)
Uncovered(l) == 0

(* Replaces Track: the state machines do not affect the log.               *)
Untracked(m) == UNCHANGED machine

(* Replacements that switch a rule off, by number of parameters.           *)
Off1(a) == TRUE
Off2(a, b) == TRUE
Off3(a, b, c) == TRUE
Off4(a, b, c, d) == TRUE

(* Replaces CommitRule: replicas of older entries also count (Figure 8).   *)
CountsAll(l) ==
   \/ IsPrefix(l, committed)
   \/ IsQuorum({s \in Server : IsPrefix(l, log[s])}, Configuration(0, Voters, {}),
               "commit")
-----------------------------------------------------------------------------
Supporters(c, t) ==
   {v.voter : v \in {w \in votes : w.candidate = c /\ w.term = t}}

(* Election Safety: at most one server has a majority of a term's votes.   *)
OneLeaderPerTerm ==
   \A t \in MCTerm :
      Cardinality({c \in Server :
         2 * Cardinality(Supporters(c, t)) > Cardinality(Voters)}) <= 1

(* Leader Append-Only: the log of a term only grows, and so does that of   *)
(* the latest leader.                                                      *)
AppendOnlyStep ==
   \A t \in DOMAIN led :
      /\ IsPrefix(led[t], led'[t])
      /\ (\A u \in DOMAIN led : u <= t) => IsPrefix(log[leader[t]], log'[leader[t]])

(* Replaces it if there are buffers: a leader may lose what it has not     *)
(* flushed.                                                                *)
DurableAppendOnlyStep ==
   \A t \in DOMAIN led :
      /\ IsPrefix(led[t], led'[t])
      /\ (\A u \in DOMAIN led : u <= t) =>
            CommonLength(led[t], disk[leader[t]]) <= CommonLength(led[t], disk'[leader[t]])

LeadersOnlyAppend == [][AppendOnlyStep]_vars

(* Log Matching: logs with the same term in a slot are identical up to it. *)
LogsMatch ==
   \A s, r \in Server : \A n \in DOMAIN log[s] \cap DOMAIN log[r] :
      log[s][n][1] = log[r][n][1] => Prefix(log[s], n) = Prefix(log[r], n)

(* Leader Completeness: a leader has the entries that were committed in    *)
(* earlier terms, whether or not a server has logged that.                 *)
LeadersAreComplete ==
   \A u \in DOMAIN led :
      /\ u > commitTerm => IsPrefix(committed, led[u])
      /\ \A t \in DOMAIN led : \A n \in DOMAIN led[t] :
            t < u /\ led[t][n][1] = t /\ Replicated(t, n)
            => IsPrefix(Prefix(led[t], n), led[u])

(* The logs that a server could now report as committed.                   *)
Committable ==
   LET logs == {log[s] : s \in Server} \cup {led[t] : t \in DOMAIN led}
   IN {l \in UNION {{Prefix(m, n) : n \in DOMAIN m} : m \in logs} : CommitRule(l)}

(* State Machine Safety: those logs agree with the earlier reports.        *)
StateMachinesAgree == \A l \in Committable : Compatible(l, committed)
=============================================================================
