import { expect, test } from 'vitest';
import type { LogStore, SnapshotPlace } from '../log-store.js';
import type { PeerMessage } from '../member/member-wire.js';
import { memoryLogDisk } from '../memory-store.js';
import { type Transfers, transfers } from './transfers.js';

type Transfer = Exclude<PeerMessage, { readonly type: 'log' }>;

/** Three pieces, the last one short. */
const state = Buffer.alloc(600_000, 'state ');

async function store(slot: number, bytes: Uint8Array, on = memoryLogDisk().open()): Promise<LogStore> {
  const writer = await on.writeSnapshot({ slot, index: slot * 2 });
  await writer.write(bytes);
  await writer.commit();
  return on;
}

/** A member a1 with a snapshot, and a2, which is behind. `loses` says which messages are lost. */
async function pair(loses: (message: Transfer, count: number) => boolean): Promise<{
  readonly a1: Transfers;
  readonly a2: Transfers;
  readonly from: LogStore;
  /** The places of snapshots that came, and whether they have all bytes. */
  readonly installed: { readonly place: SnapshotPlace; readonly isWhole: boolean }[];
  readonly most: () => number;
}> {
  const from = await store(7, state);
  const to = memoryLogDisk().open();
  const installed: { readonly place: SnapshotPlace; readonly isWhole: boolean }[] = [];
  let count = 0;
  let most = 0;
  const wire = (sender: string, receiver: () => Transfers) => (_: string, message: PeerMessage) => {
    count += 1;
    if (message.type !== 'offer' && message.type !== 'pull' && message.type !== 'piece') return;
    if (loses(message, count)) return;
    if (message.type === 'piece') most = Math.max(most, message.bytes.length);
    setImmediate(() => receiver().hear(sender, message));
  };
  const common = {
    offered: () => 9,
    accepts: async () => true,
    fail: (error: unknown) => {
      throw error;
    },
  };
  const a1: Transfers = transfers({
    ...common,
    store: from,
    send: wire('a1', () => a2),
    executed: () => 7,
    install: async () => {},
  });
  const a2: Transfers = transfers({
    ...common,
    store: to,
    send: wire('a2', () => a1),
    executed: () => 3,
    async install(place, writer) {
      await writer.commit();
      const stored = await to.readSnapshot();
      installed.push({ place, isWhole: state.equals((await stored?.read(0, 1e9)) ?? Buffer.alloc(0)) });
    },
  });
  return { a1, a2, from, installed, most: () => most };
}

const turn = (): Promise<void> => new Promise((resolve) => void setImmediate(resolve));

test('a snapshot comes whole, in small pieces, although messages are lost', async () => {
  const { a1, a2, installed, most } = await pair((_, count) => count % 3 === 2);
  a1.offer('a2');
  while (installed.length === 0) {
    await turn();
    a2.tick();
  }
  expect(installed).toEqual([{ place: { slot: 7, index: 14 }, isWhole: true }]);
  expect(most()).toBeLessThan(state.length);
});

test('a snapshot that is being read stays, while a newer one takes its place', async () => {
  let newer: Promise<unknown> | undefined;
  const { a1, from, installed } = await pair((message) => {
    if (message.type === 'piece') newer ??= store(9, Buffer.from('newer'), from);
    return false;
  });
  a1.offer('a2');
  while (installed.length === 0) await turn();
  await newer;
  expect(installed).toEqual([{ place: { slot: 7, index: 14 }, isWhole: true }]);
});

test('a snapshot of nothing new is not asked for', async () => {
  const asked: string[] = [];
  const { a1, a2 } = await pair((message) => {
    asked.push(message.type);
    return false;
  });
  a2.hear('a1', { type: 'offer', slot: 3, index: 6, size: 10 });
  a1.hear('a2', { type: 'piece', slot: 3, from: 0, bytes: Buffer.from('x') });
  for (let count = 0; count < 5; count += 1) await turn();
  expect(asked).toEqual([]);
});

test('what opens while the member ends is closed, and nobody hears of it', async () => {
  const on = await store(7, state);
  const open = new Set<string>();
  const sent: string[] = [];
  const moved = transfers({
    store: {
      async readSnapshot() {
        const stored = await on.readSnapshot();
        open.add('file to send');
        return stored && { ...stored, close: async () => void open.delete('file to send') };
      },
      async writeSnapshot(place) {
        const writer = await on.writeSnapshot(place);
        open.add('file to write');
        return { ...writer, discard: async () => void open.delete('file to write') };
      },
    },
    send: (_, { type }) => sent.push(type),
    offered: () => 9,
    accepts: async () => true,
    executed: () => 7,
    install: async () => {},
    fail: (error) => {
      throw error;
    },
  });
  moved.offer('a2');
  moved.hear('a3', { type: 'offer', slot: 9, index: 9, size: 10 });
  await moved.end();
  expect([...open, ...sent]).toEqual([]);
  moved.offer('a2');
  moved.hear('a3', { type: 'offer', slot: 9, index: 9, size: 10 });
  for (let count = 0; count < 5; count += 1) await turn();
  expect([...open, ...sent]).toEqual([]);
});
