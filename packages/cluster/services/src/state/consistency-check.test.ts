import { expect, test } from 'vitest';
import { encodeEntry } from '../protocol/entry.js';
import type { Divergence } from '../protocol/status.js';
import { type ConsistencyCheck, createConsistencyCheck } from './consistency-check.js';

/** Members that apply the same log. `digests` returns a member's digests after an entry. */
function createCluster(
  members: readonly string[],
  digests: (member: string, index: number) => { readonly results: number; readonly state?: number },
  configuration: readonly string[] = ['a1', 'a2', 'a3'],
): {
  readonly append: (entry: Uint8Array) => Promise<void>;
  readonly divergences: Map<string, Divergence[]>;
  readonly reconfigure: () => void;
  /** Restarts a member from a snapshot at this index. */
  readonly restart: (member: string, snapshot: number) => void;
} {
  const divergences = new Map<string, Divergence[]>(members.map((id) => [id, []]));
  const proposed: Uint8Array[] = [];
  let index = 0;
  const start = (id: string): ConsistencyCheck =>
    createConsistencyCheck({
      id,
      members: () => configuration,
      propose: (entry) => proposed.push(encodeEntry(entry)),
      stateDigest: async () => digests(id, index).state ?? 0,
      onDivergence: (difference) => divergences.get(id)?.push(difference),
      retainedDigests: 200,
    });
  const checks = new Map(members.map((id) => [id, start(id)]));
  return {
    divergences,
    reconfigure() {
      for (const check of checks.values()) check.reset();
    },
    restart(id, snapshot) {
      const restartedMember = start(id);
      restartedMember.restart(snapshot, digests(id, snapshot).results);
      for (let i = snapshot + 1; i <= index; i += 1)
        restartedMember.onApplied(i, digests(id, i).results, command);
      checks.set(id, restartedMember);
    },
    async append(entry) {
      for (let next: Uint8Array | undefined = entry; next !== undefined; next = proposed.shift()) {
        index += 1;
        for (const [id, check] of checks) check.onApplied(index, digests(id, index).results, next);
        if (next !== command) for (let turn = 0; turn < 5; turn += 1) await Promise.resolve();
      }
    },
  };
}

const command = encodeEntry({ type: 'renew', sessions: [] });
const compare = encodeEntry({ type: 'compare', state: true });

test('all members report the first command with different results, and the member that diverged', async () => {
  const { append, divergences } = createCluster(['a1', 'a2', 'a3'], (member, index) => ({
    results: member === 'a3' && index >= 12 ? 7 : index,
  }));
  await append(command);
  await append(compare);
  expect([...divergences.values()].flat()).toEqual([]);
  for (let count = 0; count < 9; count += 1) await append(command);
  await append(compare);
  for (const differences of divergences.values())
    expect(differences.at(-1)).toEqual({ in: 'answers', index: 12, members: ['a3'] });
});

test.each([
  ['the divergence predates the retained digests', 320, undefined, 0, { index: 125, isFirst: false }],
  ['the diverged member has restarted', 198, 'a3', 150, { index: 150, isFirst: false }],
  ['another member has restarted', 198, 'a1', 150, { index: 100 }],
  ['the divergence is at the first index after a snapshot', 198, 'a3', 99, { index: 100 }],
])(
  'reports an index as exact only if it is known to be the first divergence: %s',
  async (_, count, restartedMember, snapshot, expected) => {
    const { append, divergences, restart } = createCluster(['a1', 'a2', 'a3'], (member, index) => ({
      results: member === 'a3' && index >= 100 ? 1_000_000 + index : index,
    }));
    for (let i = 0; i < count; i += 1) await append(command);
    if (restartedMember !== undefined) restart(restartedMember, snapshot);
    await append(compare);
    for (const differences of divergences.values())
      expect(differences.at(-1)).toEqual({ in: 'answers', ...expected, members: ['a3'] });
  },
);

test('a restarted member learns that it has diverged, although the others reported their digests earlier', async () => {
  const { append, divergences, restart } = createCluster(['a1', 'a2', 'a3'], (member, index) => ({
    results: member === 'a3' && index >= 2 ? 1_000_000 + index : index,
  }));
  for (let time = 0; time < 2; time += 1) await append(compare);
  const [before] = divergences.get('a1')?.slice(-1) ?? [];
  restart('a3', 3);
  divergences.get('a3')?.splice(0);
  for (let time = 0; time < 3; time += 1) await append(compare);
  expect(divergences.get('a3')?.at(-1)).toMatchObject({ in: 'answers', isFirst: false, members: ['a3'] });
  expect(divergences.get('a1')?.at(-1)).toEqual(before);
});

test('reports all members if there is no majority', async () => {
  const { append, divergences } = createCluster(['a1', 'a2'], (member, index) => ({
    results: member === 'a1' ? 1 : index,
  }));
  await append(compare);
  await append(compare);
  expect(divergences.get('a1')?.at(-1)).toEqual({ in: 'answers', index: 2, members: ['a1', 'a2'] });
});

test('compares the states if all results agree', async () => {
  const { append, divergences } = createCluster(['a1', 'a2', 'a3'], (member, index) => ({
    results: index,
    state: member === 'a1' ? 5 : 6,
  }));
  await append(command);
  await append(compare);
  expect(divergences.get('a2')?.at(-1)).toEqual({ in: 'state', index: 2, isFirst: false, members: ['a1'] });
});

test('keeps member names through a reconfiguration, and detects the divergence again', async () => {
  const configuration = ['a1', 'a2', 'a3'];
  const digests = (member: string): { results: number } => ({ results: member === 'a3' ? 1 : 2 });
  const { append, divergences, reconfigure } = createCluster(['a2', 'a3', 'a4'], digests, configuration);
  configuration.splice(0, 3, 'a2', 'a3', 'a4');
  for (let time = 1; time < 3; time += 1) {
    await append(compare);
    expect(divergences.get('a2')?.splice(0).at(-1)).toMatchObject({ in: 'answers', members: ['a3'] });
    reconfigure();
  }
});
