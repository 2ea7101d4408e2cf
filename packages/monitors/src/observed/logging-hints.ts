const buffered = 'a buffered write is logged only once it is durable (log Buffer, then Flush)';
const unlocked = 'two threads log their writes in another order than they make them';
const voters = 'Voters is wrong, or a Configure line is missing or waits for its entry to be durable';
const quorums = `quorums other than majorities are not declared, as in "constants": {"Quorums": [{"voters": 4, "election": 3, "commit": 2}]}`;
const lateWrite = 'a write is logged after its reply is sent';
const command = 'the logged command differs between servers or kinds of line';
const clusters = 'two clusters write to one file';
const removal =
  'Truncate names the first removed entry instead of the last kept one; compaction is logged as Truncate; rewriting one entry is logged as Store, which removes all later ones';
const survived = 'a buffered overwrite survives a crash, and Restart has no lastTerm';
const resumed = 'a Restart or Snapshot line is missing, or comes too late';

/** For each rule, the usual reasons for which a correct library violates it. */
export const loggingHints: { readonly [rule: string]: string } = {
  TermNeverDecreases: `${unlocked}; a pre-vote is logged; a server with an erased disk keeps its name`,
  OneVotePerTerm:
    'a pre-vote, or the id of a known leader, is logged as Vote; a write of only the term is logged as a vote for "None" (log Enter)',
  PersistentState: `a write is logged as Store before it is durable (log Buffer, then Flush); the index of Restart ignores the snapshot; a server with an erased disk keeps its name; ${survived}`,
  ElectionRestriction: `${buffered}; the id of a known leader is logged as Vote; a Snapshot or Truncate line is missing; ${survived}`,
  ElectionSafety: `${voters}; a pre-vote is logged as Vote`,
  LeaderCompleteness: `${voters}; an installed snapshot is not logged`,
  ConsistencyCheck:
    'an installed snapshot is not logged; FirstIndex is wrong; the trace does not start with the cluster',
  LogMatching: `${command}; ${buffered}; ${clusters}; ${survived}`,
  StateMachineSafety: `${command}; Commit is logged before the entries that it covers; ${survived}`,
  ConfigurationsOverlap: 'a joint configuration is logged without "outgoing"; learners are listed as voters',
  LeaderAppendOnly: removal,
  TruncatesOnlyConflicts: `${removal}; Truncate is logged before the Snapshot that covers it; ${survived}`,
  RejectsStaleLeader: `${buffered}; one write saves entries and a term, and the term is logged first; StoreBatch repeats a replaced write before Restart (give Restart a lastTerm)`,
  LeaderHasMajority: `a candidate's own vote is not logged before its entries; ${lateWrite}; ${voters}; ${quorums}`,
  OneChangeAtATime: `Configure has another index than its entry; ${lateWrite}`,
  CommitsBeforeChange: `the leader's no-op has no line; ${lateWrite}; a Flush line is missing`,
  VotersAgree:
    'Configure has another index than its entry; some servers list learners as voters; a server logs its Snapshot before the Configure lines that it covers',
  RevertsOnTruncation:
    'Configure is logged before the library has reverted; a leader logs Configure after it has sent the entry',
  KeepsConfiguration:
    'a Configure line is missing after a Restart or an installed Snapshot, or precedes the write that replaces its entry; AdoptsOnAppend is set, but the library adopts on apply',
  EntryExists: `${buffered}; Commit is logged before the entries or the snapshot that it covers`,
  CommitRule: `${lateWrite}; a Flush line is missing; ${survived}; ${voters}; ${quorums}`,
  Agreement: `${command}; an index is relative to a compacted log; ${clusters}`,
  DecidedOnMajority: `${lateWrite}; ${voters}; ${quorums}`,
  DecidedEntrySurvives:
    'compaction is logged as Truncate; one atomic write is logged as Truncate and Write (log WriteBatch)',
  SnapshotIsDecided: 'no-ops have no Decide line; FirstIndex is wrong',
  ConfigurationAgreement: 'Configure names the slot of the change instead of the first slot that it governs',
  AppliesInOrder: `${resumed}; each command of a batch is logged as Apply (log Execute)`,
  AppliesEveryEntry: `${resumed}; only some servers log no-ops or queries; a state machine on disk was killed between an entry and its line`,
  CommitNeverDecreases: `a Restart line is missing; ${unlocked}; a follower logs the commit index of a message instead of its own`,
  ReplicasAgree:
    'the digest depends on the order of a hash table or on local data; the index and the state are not read together',
  UsesOnlyCommitted:
    'the Commit, Apply or Decide line of the entry is missing, or comes later; Read has the commit index instead of that of the last Apply line',
  ExecutedOnce: `two requests share an id; a suppressed duplicate is logged; the client retries, and the library does not promise to deduplicate; ${resumed}`,
  AcknowledgedIsExecuted:
    'Execute is logged after the reply, or with another form of the id; a failure is logged as Acknowledge',
  ReadIsFresh:
    'StartRead is logged after the call; the read was not meant to be linearizable; the index is not that of the last Apply line, as after a snapshot that ends with a no-op; Apply is logged before readers can see it',
};
