------------------------ MODULE ObservedPaxosReplay -------------------------
(***************************************************************************)
(* The model on which TLC validates traces of ObservedPaxos. Unlike        *)
(* ObservedPaxosTrace, it replaces no definition of the module that was    *)
(* proved, and its state has all slots.                                    *)
(*                                                                         *)
(* A run is a record of that module's constants, and of `lanes': sequences *)
(* of lines that happened in that order. A line is                         *)
(*                                                                         *)
(*    <<action, params, needs>>                                            *)
(*                                                                         *)
(* where needs[p], if present, is how many lines of lane p precede it.     *)
(* A promise with a report has a fourth element: the slots that the reply  *)
(* covers, and its set of <<slot, ballot, value>>.                         *)
(* Each run is one behaviour, which ends by printing how far it got.       *)
(***************************************************************************)
EXTENDS Integers, Sequences, TLC

CONSTANT Runs

VARIABLES slots, floor, promisedAll, requested, configured, members,
          learned,  \* the params of the Decide lines, if the run has reports
          run,      \* an index of Runs
          cut,      \* cut[p]: the number of lines taken from lane p
          turns,    \* the unfinished lanes, in the order of their turns
          blocked   \* the number of lanes in a row that could take no line

\* Node, Ballot and Value only bound the parameters in P!Next.
P(r) == INSTANCE ObservedPaxosMembers WITH
           Node <- Nat, Ballot <- Nat, Value <- Nat,
           Acceptor <- r.Acceptor, Quorum1 <- r.Quorum1, Quorum2 <- r.Quorum2,
           Slot <- r.Slot, FirstBallot <- r.FirstBallot, NoOp <- r.NoOp,
           Waived <- r.Waived

Step(r, action, p) ==
   CASE action = "Request"    -> P(r)!Request(p[1], p[2])
     [] action = "Promise"    -> P(r)!Promise(p[1], p[2], p[3])
     [] action = "PromiseAll" -> P(r)!PromiseAll(p[1], p[2])
     [] action = "Propose"    -> P(r)!Propose(p[1], p[2], p[3], p[4])
     [] action = "Accept"     -> P(r)!Accept(p[1], p[2], p[3], p[4])
     [] action = "Decide"     -> P(r)!Decide(p[1], p[2], p[3])
     [] action = "Configure"  -> P(r)!Configure(p[1], p[2], p[3])

Reports(r, node, ballot, covered, votes) ==
   \A s \in covered \cup {vt[1] : vt \in votes} :
      P(r)!ReportsHighestVote(
         node, s, ballot,
         {<<vt[2], vt[3]>> : vt \in {other \in votes : other[1] = s}},
         {v \in P(r)!At(s).chosen : <<node, s, v>> \in learned})

lane == Head(turns)

HasLine(r) == cut[lane] < Len(r.lanes[lane])

TakeLine(r) ==
   /\ HasLine(r)
   /\ \E line \in {r.lanes[lane][cut[lane] + 1]} :
         /\ (\A p \in DOMAIN line[3] : cut[p] >= line[3][p]) = TRUE
         /\ (Len(line) = 4 => Reports(r, line[2][1], line[2][Len(line[2])],
                                      line[4][1], line[4][2])) = TRUE
         /\ Step(r, line[1], line[2])
         /\ learned' = IF r.hasReports /\ line[1] = "Decide"
                       THEN learned \cup {line[2]} ELSE learned
   /\ cut' = [cut EXCEPT ![lane] = @ + 1]
   /\ blocked' = 0
   /\ UNCHANGED <<run, turns>>

NextLane(r) ==
   /\ IF HasLine(r) THEN turns' = Append(Tail(turns), lane) /\ blocked' = blocked + 1
      ELSE turns' = Tail(turns) /\ blocked' = blocked
   /\ UNCHANGED <<slots, floor, promisedAll, requested, configured, members>>
   /\ UNCHANGED <<learned, run, cut>>

Init == \E i \in DOMAIN Runs :
           /\ P(Runs[i])!Init
           /\ learned = {}
           /\ run = i
           /\ cut = [p \in DOMAIN Runs[i].lanes |-> 0]
           /\ turns = [p \in DOMAIN Runs[i].lanes |-> p]
           /\ blocked = 0

\* One interleaving is enough: another node can disable a line only with a
\* second value or configuration, and such a pair fails in either order.
Next == \E i \in {run} :
           IF blocked = Len(turns) THEN PrintT(ToString(<<run, cut>>)) /\ FALSE
           ELSE IF ENABLED TakeLine(Runs[i]) THEN TakeLine(Runs[i])
           ELSE NextLane(Runs[i])

\* These determine the other variables, which need no fingerprint.
Position == <<run, cut, turns, blocked>>
=============================================================================
