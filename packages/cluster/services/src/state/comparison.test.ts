import { expect, test } from 'vitest';
import { type Comparison, comparison, type Difference } from './comparison.js';
import { encodeEntry } from './entry.js';

/** Members that take one log. `digests` returns what a member has after an entry. */
function compared(
  members: readonly string[],
  digests: (member: string, index: number) => { readonly answers: number; readonly state?: number },
  present: readonly string[] = ['a1', 'a2', 'a3'],
): {
  readonly take: (entry: Uint8Array) => Promise<void>;
  readonly found: Map<string, Difference[]>;
  readonly beginAnew: () => void;
  /** Starts a member again, from a snapshot after this entry. */
  readonly startAgain: (member: string, snapshot: number) => void;
} {
  const found = new Map<string, Difference[]>(members.map((id) => [id, []]));
  const proposed: Uint8Array[] = [];
  let index = 0;
  const start = (id: string): Comparison =>
    comparison({
      id,
      members: () => present,
      propose: (entry) => proposed.push(encodeEntry(entry)),
      stateDigest: async () => digests(id, index).state ?? 0,
      differs: (difference) => found.get(id)?.push(difference),
      remembered: 200,
    });
  const all = new Map(members.map((id) => [id, start(id)]));
  return {
    found,
    beginAnew() {
      for (const one of all.values()) one.beginAnew();
    },
    startAgain(id, snapshot) {
      const again = start(id);
      again.restart(snapshot, digests(id, snapshot).answers);
      for (let at = snapshot + 1; at <= index; at += 1) again.take(at, digests(id, at).answers, command);
      all.set(id, again);
    },
    async take(entry) {
      for (let next: Uint8Array | undefined = entry; next !== undefined; next = proposed.shift()) {
        index += 1;
        for (const [id, one] of all) one.take(index, digests(id, index).answers, next);
        if (next !== command) for (let turn = 0; turn < 5; turn += 1) await Promise.resolve();
      }
    },
  };
}

const command = encodeEntry({ type: 'renew', sessions: [] });
const compare = encodeEntry({ type: 'compare', state: true });

test('all members name the first command that was answered differently, and who did', async () => {
  const { take, found } = compared(['a1', 'a2', 'a3'], (member, index) => ({
    answers: member === 'a3' && index >= 12 ? 7 : index,
  }));
  await take(command);
  await take(compare);
  expect([...found.values()].flat()).toEqual([]);
  for (let count = 0; count < 9; count += 1) await take(command);
  await take(compare);
  for (const differences of found.values())
    expect(differences.at(-1)).toEqual({ in: 'answers', index: 12, members: ['a3'] });
});

test.each([
  ['it is older than all that is remembered', 320, undefined, 0, { index: 125, isFirst: false }],
  ['the member that differs was started again', 198, 'a3', 150, { index: 150, isFirst: false }],
  ['another member was started again', 198, 'a1', 150, { index: 100 }],
  ['it is the first after a snapshot', 198, 'a3', 99, { index: 100 }],
])('no command is named that may not be the first: %s', async (_, count, again, snapshot, expected) => {
  const { take, found, startAgain } = compared(['a1', 'a2', 'a3'], (member, index) => ({
    answers: member === 'a3' && index >= 100 ? 1_000_000 + index : index,
  }));
  for (let at = 0; at < count; at += 1) await take(command);
  if (again !== undefined) startAgain(again, snapshot);
  await take(compare);
  for (const differences of found.values())
    expect(differences.at(-1)).toEqual({ in: 'answers', ...expected, members: ['a3'] });
});

test('a member that was started again finds out that it differs, although the others have told it before', async () => {
  const { take, found, startAgain } = compared(['a1', 'a2', 'a3'], (member, index) => ({
    answers: member === 'a3' && index >= 2 ? 1_000_000 + index : index,
  }));
  for (let time = 0; time < 2; time += 1) await take(compare);
  const [before] = found.get('a1')?.slice(-1) ?? [];
  startAgain('a3', 3);
  found.get('a3')?.splice(0);
  for (let time = 0; time < 3; time += 1) await take(compare);
  expect(found.get('a3')?.at(-1)).toMatchObject({ in: 'answers', isFirst: false, members: ['a3'] });
  expect(found.get('a1')?.at(-1)).toEqual(before);
});

test('without a majority, all that differ are named', async () => {
  const { take, found } = compared(['a1', 'a2'], (member, index) => ({
    answers: member === 'a1' ? 1 : index,
  }));
  await take(compare);
  await take(compare);
  expect(found.get('a1')?.at(-1)).toEqual({ in: 'answers', index: 2, members: ['a1', 'a2'] });
});

test('states are compared where all answers agree', async () => {
  const { take, found } = compared(['a1', 'a2', 'a3'], (member, index) => ({
    answers: index,
    state: member === 'a1' ? 5 : 6,
  }));
  await take(command);
  await take(compare);
  expect(found.get('a2')?.at(-1)).toEqual({ in: 'state', index: 2, isFirst: false, members: ['a1'] });
});

test('members that come and go keep their names, and a difference is found again after that', async () => {
  const present = ['a1', 'a2', 'a3'];
  const digests = (member: string): { answers: number } => ({ answers: member === 'a3' ? 1 : 2 });
  const { take, found, beginAnew } = compared(['a2', 'a3', 'a4'], digests, present);
  present.splice(0, 3, 'a2', 'a3', 'a4');
  for (let time = 1; time < 3; time += 1) {
    await take(compare);
    expect(found.get('a2')?.splice(0).at(-1)).toMatchObject({ in: 'answers', members: ['a3'] });
    beginAnew();
  }
});
