import { crc32 } from 'node:zlib';
import { expect, test } from 'vitest';
import { encodeEntry } from '../../src/protocol/entry.js';
import { decodeResult } from '../../src/protocol/results.js';
import type { StateMachine } from '../../src/state/application.js';
import { createStateMachine, type SessionStateMachine } from '../../src/state/machine.js';
import { store } from '../../src/store/state-machine.js';
import { commandEntry } from '../applications.js';
import { hostileLog, rereadingTransaction } from './hostile-commands.js';

// An exception that a client can cause would stop every member, again after each restart. The expected digests were
// recorded from a release in which exceptions were results, because its logs must still replay.

function replay(entries: Iterable<Uint8Array>): SessionStateMachine {
  const machine = createStateMachine(store() as StateMachine, { stopOnError: true });
  const watch = { type: 'watch', key: Buffer.of(0), rangeEnd: Buffer.of(0), prevKv: true };
  machine.subscribe(
    watch,
    () => true,
    () => {},
  );
  for (const entry of entries) machine.apply((machine.index ?? 0) + 1, entry);
  return machine;
}

async function digests(machine: SessionStateMachine): Promise<readonly number[]> {
  let state = 0;
  for await (const chunk of machine.snapshot()) state = crc32(chunk, state);
  return [machine.digest, state];
}

test.each([
  [1, [2_060_311_455, 2_561_236_973]],
  [2, [1_944_068_958, 2_105_004_818]],
])(
  'malformed and extreme commands stop nothing, and keep their results (seed %i)',
  async (seed, expected) => {
    expect(await digests(replay(hostileLog(seed, 4000)))).toEqual(expected);
  },
);

test('a transaction whose result is too large is executed, and its result is measured exactly', async () => {
  const entry = commandEntry(1, 1, rereadingTransaction(1_400_000, 60));
  const machine = replay([encodeEntry({ type: 'open', ttl: 1 }), entry]);
  expect(() => decodeResult(machine.sessions.get(1)?.results.get(1) ?? entry)).toThrow(
    /was executed.* 84081472 bytes/,
  );
  expect(await digests(machine)).toEqual([2_968_421_352, 236_528_847]);
});
