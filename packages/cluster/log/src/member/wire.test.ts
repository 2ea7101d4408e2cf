import { expect, test } from 'vitest';
import { decodePeerMessage, encodePeerMessage, type PeerMessage } from './wire.js';

const members = ['a1', 'a2', 'a3'];
const messages: readonly PeerMessage[] = [
  { type: 'log', message: { type: '2b', bal: 3, slot: 2 ** 40 } },
  { type: 'offer', slot: 7, index: 300, size: 0 },
  { type: 'pull', slot: 7, from: 262_144 },
  { type: 'piece', slot: 7, from: 262_144, bytes: Buffer.from('state') },
];

test.each(messages)('a message round-trips with and without a vector clock: %j', (message) => {
  for (const clock of [undefined, { a1: 1, a2: 0, a3: 2 ** 40 }]) {
    const bytes = encodePeerMessage(message, members, 70_000, clock);
    // Frames are views into larger buffers.
    const view = Buffer.concat([Buffer.from('xyz'), bytes]).subarray(3);
    expect(decodePeerMessage(view, members)).toEqual({ message, position: 70_000, clock });
  }
});

test('an unknown message type from a newer version is ignored, and truncated input is an error', () => {
  expect(decodePeerMessage(Uint8Array.of(99, 0, 0, 0, 0, 0, 0, 7, 1, 2), members)).toBeUndefined();
  expect(() => decodePeerMessage(Uint8Array.of(2, 3, 0), members)).toThrow(RangeError);
  expect(() => decodePeerMessage(Uint8Array.of(1), members)).toThrow(RangeError);
});
