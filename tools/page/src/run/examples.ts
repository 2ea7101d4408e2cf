/** For each bundled model, a short run that chooses a value. */
const exampleRuns: ReadonlyMap<string, readonly string[]> = new Map([
  [
    'MCPaxosTiny',
    ['0', 'Phase1a(0)', 'Phase1b(a1)', 'Phase1b(a2)', 'Phase2a(0, v1)', 'Phase2b(a1)', 'Phase2b(a2)'],
  ],
  ['MCPaxosThree', ['0', 'Phase1a(0)', 'Phase1b(a1)', 'Phase2a(0, v1)', 'Phase2b(a1)']],
  [
    'MCVoting',
    ['0', 'IncreaseMaxBal(a1, 0)', 'IncreaseMaxBal(a2, 0)', 'VoteFor(a1, 0, v1)', 'VoteFor(a2, 0, v1)'],
  ],
  ['MCMultiPaxosOne', ['0', 'Phase1a(1)', 'Phase1b(a1, 1)', 'Phase2a(1, 1, v1)', 'Phase2b(a1, 1, 1, v1)']],
  [
    'MCReplicatedLog',
    [
      '0',
      'Phase1a(1)',
      'Phase1b(a1, 1)',
      'Phase1b(a2, 1)',
      'Phase2a(1, 1, v1)',
      'Phase2b(a1, 1, 1, v1)',
      'Phase2b(a2, 1, 1, v1)',
    ],
  ],
  [
    'MCRaft',
    [
      '0',
      'Stand(s3, 1)',
      'RequestVote(s1, s3, 1)',
      'Lead(s3, 1)',
      'Propose(s3, 1)',
      'AppendEntries(s2, 1, 1)',
    ],
  ],
]);

export function exampleRun(root: string): readonly string[] {
  return exampleRuns.get(root) ?? [];
}
