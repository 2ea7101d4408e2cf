import { expect } from 'vitest';
import { synod } from '../synod.js';

/** The expected output of `synod conform`, one row per committed model, with ` | ` between columns and `T` for times. */
export const checkedTable: readonly string[] = [
  'model | states | transitions | operators | invariants | steps refine | time | verdict',
  'MCConsensus | 4 | 3 | 2 | 2 | – | T | conforms',
  'MCVoting | 6,752 | 26,904 | 19 | 7 | Consensus | T | conforms',
  'MCPaxosOne | 25 | 81 | 24 | 2 | Voting, Consensus | T | conforms',
  'MCPaxosTiny | 3,921 | 22,994 | 24 | 2 | Voting, Consensus | T | conforms',
  'MCVotingAll | 110,592 | 0 | 19 | 5 | – | T | conforms',
  'MCVotingInductive | 2,771 | 10,329 | 19 | 7 | Consensus | T | conforms',
  'MCLog | 7 | 10 | 1 | 1 | – | T | conforms',
  'MCLogByOne | 7 | 6 | 1 | 1 | – | T | conforms',
  'MCMultiPaxosOne | 377 | 1,790 | 26 | 2 | Voting, Log | T | conforms',
  'MCReplicatedLogAlone | 325 | 1,479 | 22 | 2 | Voting, Log, MultiPaxos | T | conforms',
  'MCReplicatedLogBehind | 532 | 3,128 | 22 | 2 | Voting, Log, MultiPaxos | T | conforms',
  'MCMultiPaxosLeader | 673 | 3,880 | 28 | 2 | Voting, Log, MultiPaxos | T | conforms',
  'MCMultiPaxos | 3,913 | 24,846 | 26 | 2 | Voting, Log | T | conforms',
  'MCReplicatedLog | 6,099 | 41,613 | 22 | 2 | Voting, Log, MultiPaxos | T | conforms',
  'MCPaxosSampled | 216 | 314 | 24 | 2 | Voting, Consensus | T | conforms',
  'MCMultiPaxosSampled | 117 | 173 | 86 | 2 | Voting, Log | T | conforms',
  'MCMultiPaxosLeaderSampled | 355 | 506 | 88 | 2 | Voting, Log, MultiPaxos | T | conforms',
  'MCReplicatedLogSampled | 440 | 557 | 24 | 2 | Voting, Log, MultiPaxos | T | conforms',
];

/** The quick tests check the small models. The large ones account for most of the running time. */
const groups: Readonly<Record<string, 'small' | 'large'>> = {
  MCConsensus: 'small',
  MCPaxosOne: 'small',
  MCLog: 'small',
  MCLogByOne: 'small',
  MCVoting: 'large',
  MCVotingAll: 'large',
  MCReplicatedLog: 'large',
};

/** Runs `synod conform` on a group of models, and asserts that it prints the expected rows. */
export async function expectChecked(group: 'small' | 'large' | 'others'): Promise<void> {
  const nameOf = (row: string): string => row.slice(0, row.indexOf(' '));
  const [head, ...all] = checkedTable;
  const rows = all.filter((row) => (groups[nameOf(row)] ?? 'others') === group);
  const { status, stdout } = await synod(['conform', ...rows.map(nameOf)]);
  expect(status, stdout).toBe(0);
  expect(stdout).toMatch(/^All \d+ definitions are the same formula as their TLA\+, for all constants\.\n/);
  expect(rowsOf(stdout)).toEqual([head, ...rows]);
  expect(stdout.trimEnd().split('\n\n').at(-1)).toMatch(new RegExp(`^${rows.length} models conform: `));
  // Nothing else is waived in the bundled project. In particular, its modules define every transcribed operator.
  expect(stdout.match(/^.*not checked.*$/gm) ?? []).toEqual(
    group === 'large' ? ['MCVotingAll: not checked: refinement C: the model has no transitions'] : [],
  );
}

/** Normalizes a printed table to the form of `checkedTable`, and drops the text around it. */
export function rowsOf(printed: string): readonly string[] {
  const table = printed.split('\n\n').find((paragraph) => paragraph.startsWith('model ')) ?? printed;
  return table
    .replaceAll(/ {2,}/g, ' | ')
    .replaceAll(/\d+\.\d s/g, 'T')
    .trimEnd()
    .split('\n');
}
