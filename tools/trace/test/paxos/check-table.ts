import { expect } from 'vitest';
import { synod } from '../synod.js';

/** The expected output of `synod check`, one row per committed model, with ` | ` between columns and `T` for times. */
export const checkedTable: readonly string[] = [
  'model | states | transitions | operators | refinement transitions | invariants | time | verdict',
  'MCConsensus | 4 | 3 | 2 (8 values) | none | 2 | T | conforms',
  'MCVoting | 6,752 | 26,904 | 19 (567,168 values) | C 26,904 | 7 | T | conforms',
  'MCPaxosOne | 25 | 81 | 24 (775 values) | V 81, V!C 81 | 2 | T | conforms',
  'MCPaxosTiny | 3,921 | 22,994 | 24 (254,865 values) | V 22,994, V!C 22,994 | 2 | T | conforms',
  'MCVotingAll | 110,592 | 0 | 19 (6,635,520 values) | C 0 | 5 | T | conforms',
  'MCVotingInductive | 2,771 | 10,329 | 19 (166,260 values) | C 10,329 | 7 | T | conforms',
  'MCLog | 7 | 10 | 1 (7 values) | none | 1 | T | conforms',
  'MCMultiPaxosOne | 377 | 1,790 | 26 (16,588 values) | V(1) 1,790, L 1,790 | 2 | T | conforms',
  'MCReplicatedLogAlone | 325 | 1,479 | 22 (12,675 values) | V(1) 1,479, V(2) 1,479, L 1,479, E 1,479, M 1,479 | 2 | T | conforms',
  'MCReplicatedLogBehind | 532 | 3,128 | 22 (14,896 values) | V(1) 3,128, V(2) 3,128, L 3,128, E 3,128, M 3,128 | 2 | T | conforms',
  'MCMultiPaxosLeader | 673 | 3,880 | 28 (43,072 values) | V(1) 3,880, V(2) 3,880, L 3,880, MultiPaxos 3,880 | 2 | T | conforms',
  'MCMultiPaxos | 3,913 | 24,846 | 26 (203,476 values) | V(1) 24,846, V(2) 24,846, L 24,846 | 2 | T | conforms',
  'MCReplicatedLog | 6,099 | 41,613 | 22 (237,861 values) | V(1) 41,613, V(2) 41,613, L 41,613, E 41,613, M 41,613 | 2 | T | conforms',
];

/** The quick tests check the small models. The large ones account for most of the running time. */
const groups: Readonly<Record<string, 'small' | 'large'>> = {
  MCConsensus: 'small',
  MCPaxosOne: 'small',
  MCLog: 'small',
  MCVoting: 'large',
  MCVotingAll: 'large',
  MCReplicatedLog: 'large',
};

/** Runs `synod check` on a group of models, and asserts that it prints the expected rows. */
export async function expectChecked(group: 'small' | 'large' | 'others'): Promise<void> {
  const nameOf = (row: string): string => row.slice(0, row.indexOf(' '));
  const [head, ...all] = checkedTable;
  const rows = all.filter((row) => (groups[nameOf(row)] ?? 'others') === group);
  const { status, stdout } = await synod(['check', ...rows.map(nameOf)]);
  expect(status, stdout).toBe(0);
  expect(rowsOf(stdout)).toEqual([head, ...rows]);
  expect(stdout).toContain(`\n\n${rows.length} models conform: `);
  // Nothing else is waived in the bundled project. In particular, its modules define every transcribed operator.
  expect(stdout.match(/^.*not checked.*$/gm) ?? []).toEqual(
    group === 'large' ? ['MCVotingAll: not checked: refinement C: the model has no transitions'] : [],
  );
}

/** Normalizes a printed table to the form of `checkedTable`, and drops the text below it. */
export function rowsOf(printed: string): readonly string[] {
  const [table = ''] = printed.split('\n\n');
  return table
    .replaceAll(/ {2,}/g, ' | ')
    .replaceAll(/\d+\.\d s/g, 'T')
    .trimEnd()
    .split('\n');
}
