import { type LogMessage, noop } from '@synod/replica';
import { expect, test } from 'vitest';
import { createPeers } from './peers.js';
import { noTrace } from './trace.js';
import { createVersionTracker } from './versions.js';
import { decodePeerMessage, encodePeerMessage, type PeerMessage } from './wire.js';

const members = ['a1', 'a2'];
const log = (message: LogMessage): PeerMessage => ({ type: 'log', message });
const heartbeat = log({ type: 'heartbeat', bal: 0, chosen: 1, round: 1 });
const request = (format: number) =>
  log({ type: 'request', bal: 0, life: 0, id: 1, command: Uint8Array.of(format) });
const withData: readonly PeerMessage[] = [
  log({ type: '1b', bal: 0, base: 0, votes: [] }),
  log({ type: '2a', bal: 0, slot: 1, chosen: 0, batch: noop }),
  log({ type: 'chosen', from: 1, batches: [noop] }),
  log({ type: 'answer', life: 0, id: 1, outcome: { type: 'executed', index: 1 } }),
  { type: 'offer', slot: 1, index: 1, size: 1 },
  { type: 'piece', slot: 1, from: 0, bytes: Uint8Array.of(1) },
];

function setup(version: number) {
  const sent: unknown[] = [];
  const events: string[] = [];
  const versions = createVersionTracker(['a2'], () => {});
  const context = {
    cluster: { acceptors: members },
    channel: { send: (_: string, bytes: Uint8Array) => sent.push(decodePeerMessage(bytes, members)) },
    store: { origin: { position: 0 } },
    handshake: { acceptsFrom: () => true, recordPosition: () => {} },
    log: ({ event }: { event: string }) => events.push(event),
  };
  const peers = createPeers(context as never, noTrace, versions, {
    version,
    ofCommand: ([format = 1]) => format,
  });
  const read = (message: PeerMessage) => peers.read('a2', encodePeerMessage(message, members, 0, undefined));
  return {
    versions,
    events,
    read,
    announce: (ledger: number) =>
      versions.receive('a2', read({ type: 'versions', wire: 2, ledger, isFull: false }) as never),
    countSent: (...messages: readonly PeerMessage[]) => {
      for (const message of messages) peers.send('a2', message);
      return sent.splice(0).length;
    },
  };
}

test('a peer gets entries and read indexes only while its announcement covers the format', () => {
  const { versions, announce, countSent, read, events } = setup(6);
  expect([countSent(...withData), countSent(heartbeat)]).toEqual([0, 1]);
  announce(6);
  for (let tick = 0; tick < 1000; tick += 1) versions.tick(false);
  expect([countSent(...withData), read(heartbeat), events]).toEqual([withData.length, heartbeat, []]);
  versions.onDisconnect('a2');
  expect(countSent(...withData)).toBe(0);
  announce(5);
  expect([countSent(...withData, heartbeat), read(heartbeat), events]).toEqual([
    0,
    undefined,
    ['member-too-old'],
  ]);
});

test('an earlier release participates until the switch, but is not asked to propose it', () => {
  const { announce, countSent, events } = setup(3);
  announce(5);
  expect([countSent(...withData), countSent(request(1)), countSent(request(6)), events]).toEqual([
    withData.length,
    1,
    0,
    [],
  ]);
});

test('a request waits for an announcement only if its own command needs one', () => {
  const { announce, countSent } = setup(6);
  const readRequest = log({ type: 'request', bal: 0, life: 0, id: 1 });
  expect([countSent(readRequest, request(1)), countSent(request(3))]).toEqual([2, 0]);
  announce(5);
  expect(countSent(readRequest, request(1))).toBe(0);
});

test('a log in the first format waits for no announcement', () => {
  expect(setup(1).countSent(...withData)).toBe(withData.length);
});
