import type { Explanation, Violation } from '../monitor.js';

/** The rules of ObservedRaft.tla. One that follows from a violation of another comes after it. */
export const raftRules = {
  TermNeverDecreases: "a server's term only increases (Raft paper, Figure 2)",
  OneVotePerTerm: 'a server votes for at most one candidate in a term (Raft paper, section 5.2)',
  PersistentState: 'term, vote and log survive a restart (Raft paper, Figure 2)',
  RevertsOnTruncation:
    'a server that removes a configuration entry returns to the previous voters (Ongaro, dissertation, 4.1)',
  VotersAgree: 'the log up to an entry determines the voters (Raft paper, section 6)',
  KeepsConfiguration:
    'a server uses the latest configuration in its snapshot or log (Raft paper, sections 6 and 7)',
  ElectionRestriction:
    "a candidate's log is at least as up to date as its voter's (Raft paper, section 5.4.1)",
  ElectionSafety: 'a term has at most one leader (Raft paper, Figure 3)',
  LeaderCompleteness: 'a leader has every entry committed in earlier terms (Raft paper, Figure 3)',
  ConsistencyCheck: 'an entry directly follows one that the server has (Raft paper, section 5.3)',
  LogMatching: 'logs with the same term at an index are identical up to it (Raft paper, Figure 3)',
  StateMachineSafety: 'no two servers apply different entries at an index (Raft paper, Figure 3)',
  ConfigurationsOverlap: 'the quorums of consecutive configurations intersect (Raft paper, section 6)',
  LeaderAppendOnly: 'a leader never removes entries from its log (Raft paper, Figure 3)',
  TruncatesOnlyConflicts:
    "a follower removes only entries that conflict with a leader's (Raft paper, section 5.3)",
  RejectsStaleLeader:
    'a server accepts no entries from the leader of an earlier term (Raft paper, section 5.1)',
  LeaderHasMajority: 'a leader needs the votes of a majority (Raft paper, section 5.2)',
  OneChangeAtATime: 'a configuration is committed before the next change starts (Raft paper, section 6)',
  CommitsBeforeChange:
    'a leader commits an entry of its term before it adds or removes a voter (Ongaro, "bug in single-server membership changes", 2015)',
  EntryExists: 'a server commits only entries that it has received (Raft paper, Figure 2)',
  CommitRule:
    "an entry is committed when a majority has it, or a later one, of the leader's own term (Raft paper, section 5.4.2)",
} as const;

type Rule = keyof typeof raftRules;

const ruleOrder = Object.keys(raftRules);

/** A violation that no step of another server can undo. */
export function violated(rule: Rule, explain: () => Explanation): Violation {
  return { rule, status: 'final', explain };
}

/** A violation unless another server provides what is missing. Causes tend to be in earlier terms than their effects. */
export function pending(rule: Rule, term: number, explain: () => Explanation): Violation {
  return { rule, status: 'pending', rank: term + ruleOrder.indexOf(rule) / ruleOrder.length, explain };
}
