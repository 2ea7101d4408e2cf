import { store } from '@synod/services';
import { expect, test } from 'vitest';
import { decodeData, encodeData } from '../src/protocol/data.js';
import { decodeEntry, type Entry, encodeEntry } from '../src/protocol/entry.js';
import { createStateMachine, type SessionStateMachine } from '../src/state/machine.js';
import { commandEntry } from './applications.js';

/** Log entries as version 1 wrote them, with their decoded values. These must never change. */
const entries: readonly (readonly [hex: string, entry: Entry])[] = [
  ['01000000002710', { type: 'open', ttl: 10_000 }],
  ['01000000001388', { type: 'open', ttl: 5000 }],
  [
    '0200000000000100000000000100000000000084a474797065a3707574a36b6579c4056c756e6368a576616c7565c4066f6c69766573a56c6561736502',
    {
      type: 'run',
      session: 1,
      sequence: 1,
      ackedSequence: 0,
      command: encodeData({ type: 'put', key: Buffer.from('lunch'), value: Buffer.from('olives'), lease: 2 }),
    },
  ],
  [
    '0200000000000100000000000200000000000183a474797065a3707574a36b6579c40664696e6e6572a576616c7565c4056272656164',
    {
      type: 'run',
      session: 1,
      sequence: 2,
      ackedSequence: 1,
      command: encodeData({ type: 'put', key: Buffer.from('dinner'), value: Buffer.from('bread') }),
    },
  ],
  ['03000000000001000000000002', { type: 'renew', sessions: [1, 2] }],
  ['04000000000002', { type: 'close', session: 2 }],
  ['05000000000001000000000004', { type: 'expire', sessions: [{ session: 1, activity: 4 }] }],
  ['06000000000009', { type: 'forget', sessions: [9] }],
  ['07000000000001', { type: 'compare', state: true }],
  [
    '080000000000020000000000090000ee6b2800000000000007',
    { type: 'digest', member: 2, checkpoint: 9, results: 4_000_000_000, state: 7 },
  ],
  [
    '090000000000010000000000030000000000010000ee6b2800',
    { type: 'digests', member: 1, from: 3, digests: [1, 4_000_000_000] },
  ],
];

/** The snapshot that version 1 wrote after applying `entries`. */
const snapshot =
  'AAAAUYSmZm9ybWF0AahzZXNzaW9uc5GVAc0nEAUCkZICxByBpmFuc3dlcoKkdHlwZaNwdXSocmV2aXNpb24DpWVuZGVkkZICAKZkaWdlc3TOBdwgNAAAADuFpmZvcm1hdAGocmV2aXNpb24EqWNvbXBhY3RlZAClcXVvdGHOQAAAAKxoaXN0b3J5UXVvdGHOBAAAAAAAAH4BAAAABQAAAAYAAAAAAAIAAAAAAAIAAAAAAAEAAAAAAAJsdW5jaG9saXZlcwEAAAAGAAAABQAAAAAAAwAAAAAAAwAAAAAAAQAAAAAAAGRpbm5lcmJyZWFkAgAAAAUAAAAAAAAAAAAAAAAAAAAEAAAAAAAAAAAAAAAAbHVuY2gAAAAA';

async function snapshotBytes(state: SessionStateMachine): Promise<Buffer> {
  const all: Buffer[] = [];
  for await (const chunk of state.snapshot()) all.push(Buffer.from(chunk));
  return Buffer.concat(all);
}

async function restoreFrom(bytes: Uint8Array): Promise<SessionStateMachine> {
  const state = createStateMachine(store() as never);
  async function* chunks(): AsyncGenerator<Uint8Array> {
    yield bytes;
  }
  await state.restore(chunks());
  return state;
}

test('reads entries of version 1, and writes them identically', () => {
  for (const [hex, entry] of entries) {
    const bytes = Buffer.from(hex, 'hex');
    const read = decodeEntry(bytes);
    expect(read?.type === 'run' ? { ...read, command: Uint8Array.from(read.command) } : read).toEqual(entry);
    expect(Buffer.from(encodeEntry(entry)).toString('hex')).toBe(hex);
  }
});

test('restores a snapshot of version 1, and continues its sessions', async () => {
  const state = await restoreFrom(Buffer.from(snapshot, 'base64'));
  expect(state.query({ type: 'range', key: Buffer.from('dinner') })).toMatchObject({
    revision: 4,
    kvs: [{ value: Buffer.from('bread'), modRevision: 3 }],
  });
  expect([...state.ended]).toEqual([[2, 0]]);
  const command = commandEntry(1, 2, 'anything: it ran before');
  state.apply(12, command);
  const outcome = state.outcomeOf(12, command);
  expect(outcome.type === 'answered' && decodeData(outcome.answer)).toEqual({
    answer: { type: 'put', revision: 3 },
  });
  const later = Buffer.from(snapshot, 'base64');
  later[12] = 4;
  await expect(restoreFrom(later)).rejects.toThrow('the state on disk has format version 4');
});

test('reports and switches of the version keep their encoding', () => {
  const numbers = {
    member: 1,
    checkpoint: 2,
    version: 3,
    supported: 4,
    legacyResults: 5,
    results: 0,
    legacyState: 6,
  };
  const samples: readonly (readonly [tag: string, numbers: readonly number[], Entry])[] = [
    ['16', [1, 2, 3, 4, 5, 1, 0, 7, 8], { type: 'report', ...numbers, origins: [8] }],
    [
      '1c',
      [9, 1, 1, 2, 3, 4, 5, 1, 0, 7],
      { type: 'content-report', ...numbers, origins: [], content: { digest: 8, isOwn: true } },
    ],
    ['17', [2], { type: 'switch-version', version: 2 }],
  ];
  for (const [tag, stored, entry] of samples) {
    const hex = tag + stored.map((number) => String(number).padStart(12, '0')).join('');
    expect(Buffer.from(encodeEntry(entry)).toString('hex')).toBe(hex);
    expect(decodeEntry(Buffer.from(hex, 'hex'))).toEqual(entry);
  }
});

test('a restored state produces the same snapshot bytes as the other members', async () => {
  const state = createStateMachine(store() as never);
  for (const [i, [hex]] of entries.entries()) state.apply(i + 1, Buffer.from(hex, 'hex'));
  let other = await restoreFrom(await snapshotBytes(state));
  for (let index = 12; index < 200; index += 1) {
    const key = Buffer.from(`key ${(index * 7) % 11}`);
    const command =
      index % 3 === 0
        ? { type: 'delete', key }
        : index % 50 === 1
          ? { type: 'compact', revision: index / 2 }
          : { type: 'put', key, value: key, lease: 1 };
    const entry = commandEntry(1, index - 9, command, index - 12);
    state.apply(index, entry);
    other.apply(index, entry);
    if (index % 40 === 0) other = await restoreFrom(await snapshotBytes(other));
  }
  expect(other.digest).toBe(state.digest);
  expect((await snapshotBytes(other)).equals(await snapshotBytes(state))).toBe(true);
});
