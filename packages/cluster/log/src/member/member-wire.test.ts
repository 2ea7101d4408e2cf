import { expect, test } from 'vitest';
import { decodePeer, encodePeer, otherMembers, type PeerMessage } from './member-wire.js';

const members = ['a1', 'a2', 'a3'];
const messages: readonly PeerMessage[] = [
  { type: 'log', message: { type: '2b', bal: 3, slot: 2 ** 40 } },
  { type: 'offer', slot: 7, index: 300, size: 0 },
  { type: 'pull', slot: 7, from: 262_144 },
  { type: 'piece', slot: 7, from: 262_144, bytes: Buffer.from('state') },
];

test.each(messages)('a message comes as it was sent, with and without a clock: %j', (message) => {
  for (const clock of [undefined, { a1: 1, a2: 0, a3: 2 ** 40 }]) {
    const bytes = encodePeer(message, members, 70_000, clock);
    // Frames are parts of larger buffers.
    const within = Buffer.concat([Buffer.from('xyz'), bytes]).subarray(3);
    expect(decodePeer(within, members)).toEqual({ message, position: 70_000, clock });
  }
});

test('a kind that only later programs know is passed over, and too few bytes are an error', () => {
  expect(decodePeer(Uint8Array.of(99, 0, 0, 0, 0, 0, 0, 7, 1, 2), members)).toBeUndefined();
  expect(() => decodePeer(Uint8Array.of(2, 3, 0), members)).toThrow(RangeError);
  expect(() => decodePeer(Uint8Array.of(1), members)).toThrow(RangeError);
});

test('nothing new is used as long as a member may come back with a program that never said what it knows', () => {
  const versions = otherMembers(['a2', 'a3'], () => {});
  versions.hear('a2', { type: 'versions', wire: 2, ledger: 2, isFull: false });
  const members = [
    { id: 'a2', isNear: true },
    { id: 'a3', isNear: false },
  ];
  expect(versions.ledgerOfAll(members, 1)).toBe(1);
  // In a later configuration it would have to know the second version.
  expect(versions.ledgerOfAll(members, 2)).toBe(2);
  versions.hear('a3', { type: 'versions', wire: 2, ledger: 2, isFull: false });
  for (let tick = 0; tick < 100; tick += 1) versions.tick(false);
  versions.hear('a2', { type: 'versions', wire: 2, ledger: 2, isFull: false });
  expect(versions.ledgerOfAll(members, 1)).toBe(2);
});

test('one that is away holds back the third version in any configuration, also on a member that does not lead', () => {
  const versions = otherMembers(['a2', 'a3'], () => {});
  versions.hear('a2', { type: 'versions', wire: 2, ledger: 3, isFull: false });
  expect([1, 2].map((configuration) => versions.ledgerOfAll([], configuration))).toEqual([1, 2]);
  versions.hear('a3', { type: 'versions', wire: 2, ledger: 3, isFull: false });
  expect(versions.ledgerOfAll([], 2)).toBe(3);
  // It may come back with an earlier program, whatever it has said.
  expect(versions.ledgerOfAll([{ id: 'a3', isNear: false }], 2)).toBe(2);
  for (let tick = 0; tick < 100; tick += 1) versions.tick(false);
  versions.hear('a2', { type: 'versions', wire: 2, ledger: 3, isFull: false });
  expect(versions.ledgerOfAll([], 1)).toBe(2);
});
