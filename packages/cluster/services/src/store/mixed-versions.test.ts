// During a rolling upgrade, members of two releases apply the same log and compare what they make of it.
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { crc32 } from 'node:zlib';
import { expect, test } from 'vitest';
import { encodeData } from '../protocol/data.js';
import { CommandRejectedError } from '../protocol/errors.js';
import type { CommandV2 } from './commands-v2.js';
import { digestStore } from './live-digest.js';
import { settingNoteName } from './settings.js';
import type { State } from './state.js';
import { stateQuery, storeV2 } from './state-machine.js';

type Store = ReturnType<typeof storeV2>;

const allKeys = { key: Buffer.from('k'), rangeEnd: Buffer.from('l') };
const stateOf = (store: Store): State => store.query(stateQuery as never) as unknown as State;

/** Writes that fill a small store, and deletions and compactions that empty it. */
function nextCommand(revision: number, randomBelow: (limit: number) => number): CommandV2 {
  const key = Buffer.from(`k${randomBelow(12)}`);
  const choice = randomBelow(20);
  if (choice === 0) return { type: 'delete', ...allKeys };
  if (choice < 4) return { type: 'compact', revision: Math.max(1, revision - randomBelow(2)) };
  if (choice < 7) return { type: 'delete', key };
  return { type: 'put', key, value: Buffer.alloc(randomBelow(1000), choice) };
}

function resultOf(store: Store, command: CommandV2, index: number): unknown {
  try {
    return store.apply(command, { index, session: 1, isOpen: () => true });
  } catch (error) {
    if (error instanceof CommandRejectedError) return error.code;
    throw error;
  }
}

function liveDigestOf(store: Store): number {
  const digest = digestStore(stateOf(store));
  let result = digest.step();
  while (result === undefined) result = digest.step();
  digest.release();
  return result;
}

/** What a watch with previous values receives, if it starts at the compaction revision. */
function oldestReplies(store: Store): readonly unknown[] {
  const replies: unknown[] = [];
  const revision = Math.max(1, stateOf(store).compacted);
  const query = { type: 'watch', ...allKeys, revision, prevKv: true };
  store.subscribe?.(
    query as never,
    (reply) => replies.push(reply) > 0,
    () => {},
  )();
  return replies;
}

const note: CommandV2 = { type: 'note', name: settingNoteName('autoCompaction'), text: 'false' };

// The figures are those of release 1.4.0, commit 37116a519. Do not update them to make the test pass.
test.each<[string, CommandV2, object]>([
  [
    'without automatic compaction',
    note,
    {
      refusals: 636,
      results: 475_186_379,
      states: 1_116_168_121,
      snapshots: 2_541_706_021,
      watches: 2_976_870_209,
    },
  ],
  [
    'with a small history limit',
    { type: 'quota', history: 2000 },
    {
      refusals: 94,
      results: 3_629_472_873,
      states: 4_133_527_067,
      snapshots: 4_202_137_866,
      watches: 3_954_269_844,
    },
  ],
])('a store %s agrees with 1.4.0 until it drops previous values', async (_, setting, expected) => {
  let seed = 1;
  const randomBelow = (limit: number): number => (seed = (seed * 48_271) % 2_147_483_647) % limit;
  const seen = { refusals: 0, results: 0, states: 0, snapshots: 0, watches: 0 };
  let store = storeV2();
  resultOf(store, { type: 'quota', bytes: 6000 }, 1);
  resultOf(store, setting, 2);
  for (let index = 3; index < 1000; index += 1) {
    const result = resultOf(store, nextCommand(stateOf(store).revision, randomBelow), index);
    const snapshot = await buffer(Readable.from(store.snapshot()));
    if (result === 'no-space') seen.refusals += 1;
    seen.results = crc32(encodeData([result, store.query({ type: 'status' })]), seen.results);
    seen.states = crc32(String(liveDigestOf(store)), seen.states);
    seen.snapshots = crc32(snapshot, seen.snapshots);
    seen.watches = crc32(encodeData(oldestReplies(store)), seen.watches);
    if (index % 50 !== 0) continue;
    store = storeV2();
    await store.restore(Readable.from([snapshot]));
  }
  expect(seen).toEqual(expected);
});
