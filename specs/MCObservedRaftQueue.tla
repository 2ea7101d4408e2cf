------------------------ MODULE MCObservedRaftQueue -------------------------
(***************************************************************************)
(* The properties of MCObservedRaft also hold if a replaced write survives *)
(* a crash.                                                                *)
(***************************************************************************)
EXTENDS MCObservedRaft, ObservedRaftQueue

(* The lines of BufferedNext, and restarts that name their last term.      *)
MCQueuedNext ==
   \/ \E s \in Server, t \in DOMAIN leader : QueuedEnter(s, t)
   \/ LET t == Cardinality(DOMAIN leader) + 1
          C == {c \in Server : <<c, t>> \in DOMAIN campaign}
      IN \E s \in Server : \E c \in (IF C = {} THEN {s} ELSE C) :
            t <= MaxTerm /\ QueuedVote(s, c, t)
   \/ \E s \in Server, i \in 1..MaxLen :
         \/ QueuedTruncate(s, i - 1) \/ QueuedCommit(s, i) \/ QueuedBuffer(s, i, <<>>)
         \/ \E t \in MCTerm : QueuedSnapshot(s, i, t)
         \/ \E t \in MCTerm, c \in Command :
               QueuedStore(s, i, t, c) \/ QueuedBuffer(s, i, << <<t, c>> >>)
         \/ \E n \in 2..(MaxLen - i + 1) :
               \E b \in [1..n -> MCTerm \X Command] : QueuedStoreBatch(s, i, b)
   \/ \E s \in Server, i \in 0..MaxLen :
         \/ QueuedFlush(s, i) \/ QueuedRestart(s, currentTerm[s], votedFor[s], i)
         \/ \E t \in MCTerm : QueuedRestartWith(s, currentTerm[s], votedFor[s], i, t)
=============================================================================
