----------------------------- MODULE HighBallots ----------------------------
(* State constraints that confine Voting and Paxos to a few runs of five   *)
(* acceptors with ballots up to 12. The checker still takes each step from *)
(* Init, so a correct answer may rely on any invariant.                    *)
EXTENDS Integers, TLC

(* A run is a set of <<ballot, who promises, who votes>>, with any values. *)
(* Ballot 12 gets reports after a gap, the highest from the first, middle  *)
(* or last member of a quorum. Sorted as text, 10 is below 2 and 9.        *)
Runs == {
   {<<2, 1..3, {1}>>, <<9, 2..4, {5}>>, <<10, 2..4, {3}>>,
    <<11, {1, 3, 5}, {}>>, <<12, 1..5, {}>>},
   \* With a single quorum, no other can justify a wrong choice.
   {<<9, 2..4, {1}>>, <<10, 2..4, {5}>>, <<12, {1, 3, 5}, {}>>},
   {<<9, 2..4, {5}>>, <<10, 2..4, {1}>>, <<12, {1, 3, 5}, {}>>},
   \* The older value has more votes, and the leader of ballot 7 is late.
   {<<0, 3..5, {3, 4}>>, <<4, {1, 2, 5}, {2}>>, <<7, 2..4, {}>>,
    <<11, {1, 3, 5}, {1, 3, 5}>>, <<12, 1..3, {1}>>},
   \* Acceptor 1 changes its vote, and a value is chosen twice.
   {<<1, 1..3, {1}>>, <<5, 3..5, {1, 2}>>, <<9, 1..3, 1..3>>,
    <<10, 3..5, 2..4>>}}

(* Code that scans messages also needs three reports in every order, and   *)
(* an acceptor with three proposals to choose from.                        *)
QuorumWithout(n) == IF n = 3 THEN {1, 2, 5} ELSE 2..4
ScanRuns ==
   {{<<2, 2..4, {p[1]}>>, <<9, QuorumWithout(p[1]), {p[3]}>>,
     <<10, QuorumWithout(p[3]), {p[5]}>>, <<12, {1, 3, 5}, {}>>}
       : p \in Permutations({1, 3, 5})}
   \cup {{<<b, 2..4, {2}>> : b \in {2, 9, 10}}}

Phase == "1a" :> 1 @@ "1b" :> 2 @@ "2a" :> 3 @@ "2b" :> 4
Number(a) == CHOOSE n \in 1..5 : ToString(a) = <<"a1", "a2", "a3", "a4", "a5">>[n]

(* Events are numbered in the order in which they occur. The leader is 0.  *)
Event(b, type, sender) == 100 * b + 10 * Phase[type] + sender

Events(run) == UNION {
   {Event(b, "1a", 0)}
      \cup {Event(b, "1b", n) : n \in promisers}
      \cup UNION {{Event(b, "2a", 0), Event(b, "2b", n)} : n \in voters}
   : <<b, promisers, voters>> \in run}

Prefixes(runs) == {{}} \cup UNION {
   {{e \in Events(run) : e <= last} : last \in Events(run)} : run \in runs}

PaxosPrefixes == Prefixes(Runs \cup ScanRuns)

InPaxosRun(msgs) ==
   {Event(m.bal, m.type, IF "acc" \in DOMAIN m THEN Number(m.acc) ELSE 0)
      : m \in msgs} \in PaxosPrefixes

Ballots(events, type, n) == {b \in 0..12 : Event(b, type, n) \in events}
Max(S) == CHOOSE x \in S : \A y \in S : x >= y

VotingPrefixes == {
   {<<n, Ballots(p, "2b", n),
      Max({-1} \cup Ballots(p, "1b", n) \cup Ballots(p, "2b", n))>> : n \in 1..5}
   : p \in Prefixes(Runs)}

InVotingRun(votes, maxBal) ==
   {<<Number(a), {vote[1] : vote \in votes[a]}, maxBal[a]>>
      : a \in DOMAIN votes} \in VotingPrefixes
=============================================================================
