import { expect, test } from 'vitest';
import type { PeerMessage } from '../member/wire.js';
import { memoryLogDisk } from '../memory-store.js';
import type { LogStore, SnapshotMeta } from '../store.js';
import { createTransfers, type Transfers } from './transfers.js';

type Transfer = Exclude<PeerMessage, { readonly type: 'log' }>;

/** Three chunks, the last of them short. */
const state = Buffer.alloc(600_000, 'state ');

async function storeWithSnapshot(
  slot: number,
  bytes: Uint8Array,
  target = memoryLogDisk().open(),
): Promise<LogStore> {
  const writer = await target.writeSnapshot({ slot, index: slot * 2 });
  await writer.write(bytes);
  await writer.commit();
  return target;
}

/** Member a1 with a snapshot, and a lagging member a2. `shouldDrop` selects the messages to drop. */
async function pair(
  shouldDrop: (message: Transfer, count: number) => boolean,
  maySend = () => true,
): Promise<{
  readonly a1: Transfers;
  readonly a2: Transfers;
  readonly from: LogStore;
  /** The installed snapshots, and whether each is intact. */
  readonly installed: { readonly meta: SnapshotMeta; readonly isIntact: boolean }[];
  readonly maxChunkBytes: () => number;
}> {
  const from = await storeWithSnapshot(7, state);
  const to = memoryLogDisk().open();
  const installed: { readonly meta: SnapshotMeta; readonly isIntact: boolean }[] = [];
  let count = 0;
  let maxChunkBytes = 0;
  const wire = (sender: string, receiver: () => Transfers) => (_: string, message: PeerMessage) => {
    count += 1;
    if (message.type !== 'offer' && message.type !== 'pull' && message.type !== 'piece') return;
    if (shouldDrop(message, count)) return;
    if (message.type === 'piece') maxChunkBytes = Math.max(maxChunkBytes, message.bytes.length);
    setImmediate(() => receiver().receive(sender, message));
  };
  const common = {
    maySend,
    offeredSlot: () => 9,
    canAccept: async () => true,
    fail: (error: unknown) => {
      throw error;
    },
  };
  const a1: Transfers = createTransfers({
    ...common,
    store: from,
    send: wire('a1', () => a2),
    executed: () => 7,
    install: async () => {},
  });
  const a2: Transfers = createTransfers({
    ...common,
    store: to,
    send: wire('a2', () => a1),
    executed: () => 3,
    async install(meta, writer) {
      await writer.commit();
      const stored = await to.readSnapshot();
      installed.push({ meta, isIntact: state.equals((await stored?.read(0, 1e9)) ?? Buffer.alloc(0)) });
    },
  });
  return { a1, a2, from, installed, maxChunkBytes: () => maxChunkBytes };
}

const nextTurn = (): Promise<void> => new Promise((resolve) => void setImmediate(resolve));

test('a snapshot arrives intact, in small chunks, despite message loss', async () => {
  const { a1, a2, installed, maxChunkBytes } = await pair((_, count) => count % 3 === 2);
  a1.offer('a2');
  while (installed.length === 0) {
    await nextTurn();
    a2.tick();
  }
  expect(installed).toEqual([{ meta: { slot: 7, index: 14 }, isIntact: true }]);
  expect(maxChunkBytes()).toBeLessThan(state.length);
});

test('a transfer completes even if a newer snapshot replaces its source', async () => {
  let newer: Promise<unknown> | undefined;
  const { a1, from, installed } = await pair((message) => {
    if (message.type === 'piece') newer ??= storeWithSnapshot(9, Buffer.from('newer'), from);
    return false;
  });
  a1.offer('a2');
  while (installed.length === 0) await nextTurn();
  await newer;
  expect(installed).toEqual([{ meta: { slot: 7, index: 14 }, isIntact: true }]);
});

test('a member that is quarantined during a transfer sends nothing more', async () => {
  const sent: string[] = [];
  const { a1 } = await pair(
    ({ type }) => sent.push(type) < 0,
    () => !sent.includes('piece'),
  );
  a1.offer('a2');
  while (sent.length < 4) await nextTurn();
  a1.offer('a2');
  for (let count = 0; count < 5; count += 1) await nextTurn();
  expect(sent).toEqual(['offer', 'pull', 'piece', 'pull']);
});

test('a snapshot that is not ahead of the receiver is not requested', async () => {
  const sent: string[] = [];
  const { a1, a2 } = await pair((message) => {
    sent.push(message.type);
    return false;
  });
  a2.receive('a1', { type: 'offer', slot: 3, index: 6, size: 10 });
  a1.receive('a2', { type: 'piece', slot: 3, from: 0, bytes: Buffer.from('x') });
  for (let count = 0; count < 5; count += 1) await nextTurn();
  expect(sent).toEqual([]);
});

test('files that are opened during shutdown are closed, and nothing is sent', async () => {
  const target = await storeWithSnapshot(7, state);
  const open = new Set<string>();
  const sent: string[] = [];
  const subject = createTransfers({
    maySend: () => true,
    store: {
      async readSnapshot() {
        const stored = await target.readSnapshot();
        open.add('file to send');
        return stored && { ...stored, close: async () => void open.delete('file to send') };
      },
      async writeSnapshot(meta) {
        const writer = await target.writeSnapshot(meta);
        open.add('file to write');
        return { ...writer, discard: async () => void open.delete('file to write') };
      },
    },
    send: (_, { type }) => sent.push(type),
    offeredSlot: () => 9,
    canAccept: async () => true,
    executed: () => 7,
    install: async () => {},
    fail: (error) => {
      throw error;
    },
  });
  subject.offer('a2');
  subject.receive('a3', { type: 'offer', slot: 9, index: 9, size: 10 });
  await subject.stop();
  expect([...open, ...sent]).toEqual([]);
  subject.offer('a2');
  subject.receive('a3', { type: 'offer', slot: 9, index: 9, size: 10 });
  for (let count = 0; count < 5; count += 1) await nextTurn();
  expect([...open, ...sent]).toEqual([]);
});
