----------------------- MODULE MCObservedRaftMembers ------------------------
(***************************************************************************)
(* The membership rules of ObservedRaft keep Leader Completeness, although *)
(* servers try to count the wrong voters. A command is the new set of      *)
(* voters, which a server adopts on append. Each change removes one.       *)
(***************************************************************************)
EXTENDS MCObservedRaft

VARIABLE due  \* the parameters of the Configure line that comes next, or <<>>

Noop == {}
Commands == SUBSET Voters
Always == TRUE

LatestTerm == Cardinality(DOMAIN leader)
Candidates == {c \in Server : <<c, LatestTerm + 1>> \in DOMAIN campaign}
VotersOf(s) == UNION ConfigOf(s).sets

(* There is one election at a time, with one candidate.                    *)
Election == \E s \in Server : \E c \in (IF Candidates = {} THEN {s} ELSE Candidates) :
   /\ LatestTerm < MaxTerm /\ s \in VotersOf(c)
   /\ Vote(s, c, LatestTerm + 1) /\ UNCHANGED due

(* The leader appends a change or, as its first entry, perhaps a no-op.    *)
Propose(s) ==
   \E V \in {VotersOf(s) \ {r} : r \in VotersOf(s) \ {s}} \cup
            IF LastTerm(log[s]) < LatestTerm THEN {Noop} ELSE {} :
      /\ Len(log[s]) < MaxLen
      /\ Store(s, Len(log[s]) + 1, LatestTerm, V)
      /\ due' = IF V = Noop THEN <<>> ELSE <<s, Len(log[s]) + 1, V>>

(* A follower keeps its configuration, or misreads the new one, c, or      *)
(* returns to the initial one.                                             *)
Stale(s, c) == {<<s, ConfigOf(s).slot, VotersOf(s)>>}
Mistakes(s, c) == Stale(s, c) \cup {<<s, c.slot, {s}>>, <<s, 0, Voters>>}

(* It copies the log l, and should adopt the last configuration there.     *)
Copy(s, l) ==
   LET c == Last({Configuration(n, l[n][2], {}) : n \in {n \in DOMAIN l : l[n][2] # Noop}}
                 \cup {Configuration(0, Voters, {})})
   IN /\ log[s] # l /\ StoreBatch(s, 1, l)
      /\ due' \in {<<s, c.slot, UNION c.sets>>} \cup Mistakes(s, c)

MembersInit == Init /\ due = <<>>

(* The last term needs no entries, since its election shows a violation.   *)
MembersNext ==
   IF due # <<>> THEN Configure(due[1], due[2], due[3], {}) /\ due' = <<>>
   ELSE \/ Election
        \/ /\ LatestTerm \in 1..(MaxTerm - 1) /\ Candidates = {}
           /\ \/ Propose(leader[LatestTerm])
              \/ \E s \in Server : Copy(s, log[leader[LatestTerm]])
=============================================================================
