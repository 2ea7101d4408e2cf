--------------------------- MODULE MCRaftObserved ---------------------------
(***************************************************************************)
(* Raft refines ObservedRaft. ObservedRaft has history variables, and one  *)
(* step of Raft may write two lines, so this module runs the two side by   *)
(* side: each step of Raft writes its lines, and ObservedRaft reads them.  *)
(* A line determines the next state of ObservedRaft, so it suffices that   *)
(* no line is ever rejected. The terms of Raft start at 1 here.            *)
(***************************************************************************)
EXTENDS Raft, TLC

VARIABLES lines,  \* the lines that ObservedRaft has yet to read
          oTerm, oVotedFor, oLog, configs, votes, campaign, counted, leader,
          led, acked, oCommitted, commitTerm, disk, buffered, snapshot, machine

observed == <<oTerm, oVotedFor, oLog, configs, votes, campaign, counted,
              leader, led, acked, oCommitted, commitTerm, disk, buffered,
              snapshot, machine>>

O == INSTANCE ObservedRaft WITH
        Voters <- Server, FirstIndex <- 1, Command <- {"x"},
        currentTerm <- oTerm, votedFor <- oVotedFor, log <- oLog,
        committed <- oCommitted

(* Servers are symmetric, which reduces the state space.                   *)
Alike == Permutations(Server)

Entries(l) == [i \in DOMAIN l |-> <<l[i], "x">>]

Accepts(line) ==
   CASE line[1] = "Vote" -> O!Vote(line[2], line[3], line[4])
     [] line[1] = "Enter" -> O!Enter(line[2], line[3])
     [] line[1] = "Lead" -> O!Lead(line[2], line[3])
     [] line[1] = "Store" -> O!Store(line[2], line[3], line[4], "x")
     [] line[1] = "StoreBatch" -> O!StoreBatch(line[2], 1, line[3])

(* Server s can have learned from the leader that slot i is committed.     *)
Knows(s, i) ==
   \E t \in Term : t <= term[s] /\ i \in Commits(t) /\ stored[term[s]][s] >= i

Write == \E s \in Server, t \in Term :
   \/ Stand(s, t) /\ lines' = << <<"Vote", s, s, t>> >>
   \/ \E c \in Server : RequestVote(s, c, t) /\ lines' = << <<"Vote", s, c, t>> >>
   \/ Lead(s, t) /\ lines' = << <<"Lead", s, t>> >>
   \/ Propose(s, t) /\ lines' = << <<"Store", s, Len(log'[s]), t>> >>
   \/ \E n \in 0..MaxLen :
         /\ AppendEntries(s, t, n)
         /\ LET enter == <<"Enter", s, t>>
                store == <<"StoreBatch", s, Entries(log'[s])>>
            IN lines' \in {<<enter, store>>, <<store, enter>>}

MCInit == Init /\ O!Init /\ lines = <<>>

MCNext ==
   \/ lines = <<>> /\ Write /\ UNCHANGED observed
   \/ lines # <<>> /\ Accepts(Head(lines)) /\ lines' = Tail(lines) /\ UNCHANGED vars
   \/ /\ lines = <<>>
      /\ \E s \in Server, i \in Slot : Knows(s, i) /\ O!ClaimUpTo(s, i)
      /\ UNCHANGED <<vars, lines, machine>>
-----------------------------------------------------------------------------
(* The next line is accepted.                                              *)
NothingRejected == lines # <<>> => ENABLED Accepts(Head(lines))

(* So is each line that a server may write between the steps of Raft.      *)
ReportsAccepted ==
   lines = <<>> => \A s \in Server :
      /\ ENABLED O!Restart(s, O!Max(0, term[s]), votedFor[s], Len(log[s]))
      /\ \A i \in Slot : Knows(s, i) =>
            /\ ENABLED O!Commit(s, i)
            /\ ENABLED O!Apply(s, i, log[s][i], "x")
            /\ ENABLED O!Snapshot(s, i, log[s][i])

(* The refinement mapping of the persistent state.                         *)
SameState ==
   lines = <<>> => \A s \in Server : /\ oTerm[s] = O!Max(0, term[s])
                                     /\ oVotedFor[s] = votedFor[s]
                                     /\ oLog[s] = Entries(log[s])
=============================================================================
