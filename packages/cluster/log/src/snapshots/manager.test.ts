import { expect, test } from 'vitest';
import { memoryLogDisk } from '../memory-store.js';
import type { LogStore } from '../store.js';
import type { Chunks } from './chunks.js';
import { SnapshotManager, type SnapshotOptions } from './manager.js';

interface Fixture {
  readonly manager: SnapshotManager;
  readonly store: LogStore;
  /** The slots of the snapshots that were reported to the replica. */
  readonly reported: number[];
  readonly failures: unknown[];
}

/** A snapshot manager with concurrent snapshots. */
function setup(state: () => Chunks, overrides: Partial<SnapshotOptions> = {}): Fixture {
  const store = memoryLogDisk().open();
  const reported: number[] = [];
  const failures: unknown[] = [];
  const manager = new SnapshotManager({
    store,
    host: {
      stepInOrder(input, callback) {
        if (input.type === 'snapshot') reported.push(input.slot);
        callback();
      },
      step: () => {},
      checkpoint: () => {},
    },
    serialize: state,
    maySend: () => true,
    isConcurrent: true,
    thresholdBytes: 10,
    logAllowanceBytes: 100,
    staggerFactor: 1,
    send: () => {},
    flushTrace: () => {},
    executed: () => 9,
    hasSpaceFor: async () => true,
    fail: (error) => failures.push(error),
    ...overrides,
  });
  return { manager, store, reported, failures };
}

/** Chunks that are held back until `release` is called. */
function gatedChunks(...parts: readonly string[]): { readonly chunks: Chunks; readonly release: () => void } {
  let release = (): void => {};
  const gate = new Promise<void>((resolve) => {
    release = resolve;
  });
  async function* chunks(): AsyncGenerator<string> {
    yield 'first ';
    await gate;
    yield* parts;
  }
  return { chunks: chunks(), release };
}

const nextTurn = (): Promise<void> => new Promise((resolve) => void setImmediate(resolve));

test('the application continues during a snapshot, and no second snapshot starts', async () => {
  const { chunks, release } = gatedChunks('last');
  let calls = 0;
  const { manager, store, reported } = setup(() => {
    calls += 1;
    return chunks;
  });
  expect(await manager.maybeSnapshot({ slot: 1, index: 1 }, 9)).toBe(false);
  expect(await manager.maybeSnapshot({ slot: 1, index: 1 }, 10)).toBe(true);
  expect(await manager.maybeSnapshot({ slot: 2, index: 2 }, 10)).toBe(false);
  expect([calls, reported]).toEqual([1, []]);
  release();
  while (reported.length === 0) await nextTurn();
  expect(reported).toEqual([1]);
  const stored = await store.readSnapshot();
  expect(Buffer.from((await stored?.read(0, 99)) ?? []).toString()).toBe('first last');
});

test('the application gets each chunk back once it is copied, to reuse its memory', async () => {
  const parts: readonly unknown[] = [Uint8Array.of(1), Uint8Array.of(2)];
  const returned: unknown[] = [];
  const { manager, reported } = setup(async function* () {
    for (const chunk of parts) returned.push(yield chunk as Uint8Array);
  });
  await manager.maybeSnapshot({ slot: 1, index: 1 }, 10);
  while (reported.length === 0) await nextTurn();
  expect(returned.map((chunk) => parts.indexOf(chunk))).toEqual([0, 1]);
});

test('the next snapshot starts when the log has reached a third of the size of the last snapshot', async () => {
  const { manager } = setup(() => ['x'.repeat(3000)], { isConcurrent: false });
  expect(await manager.maybeSnapshot({ slot: 1, index: 1 }, 10)).toBe(true);
  expect(await manager.maybeSnapshot({ slot: 2, index: 2 }, 999)).toBe(false);
  expect(await manager.maybeSnapshot({ slot: 3, index: 3 }, 1000)).toBe(true);
});

test('the size estimate for the next snapshot is the last snapshot plus the commands executed since', async () => {
  const { manager } = setup(() => ['x'.repeat(3000)], { isConcurrent: false });
  const batch = { bal: 1, slot: 1, commands: [new Uint8Array(500)] };
  manager.onExecute(batch, 2);
  await manager.maybeSnapshot({ slot: 1, index: 1 }, 500);
  expect(manager.nextSize).toBe(3000);
  manager.onExecute(batch, 3);
  expect(manager.nextSize).toBe(3500);
});

test('a snapshot from another member is pulled only when it fits on the disk', async () => {
  let freeBytes = 999;
  const sent: string[] = [];
  const { manager } = setup(() => [], {
    hasSpaceFor: async (bytes) => bytes <= freeBytes,
    send: (_, { type }) => sent.push(type),
  });
  const offer = async (): Promise<void> => {
    manager.transfers.receive('a2', { type: 'offer', slot: 20, index: 20, size: 1000 });
    await nextTurn();
  };
  await offer();
  expect([sent, manager.nextSize]).toEqual([[], 1000]);
  freeBytes = 1000;
  await offer();
  expect(sent).toEqual(['pull']);
});

test('a failing snapshot stops the member', async () => {
  const { manager, failures, store } = setup(async function* () {
    yield 'half';
    await nextTurn();
    throw new Error('no state');
  });
  expect(await manager.maybeSnapshot({ slot: 1, index: 1 }, 10)).toBe(true);
  while (failures.length === 0) await nextTurn();
  expect(failures).toEqual([new Error('no state')]);
  expect(await store.readSnapshot()).toBeUndefined();
});

test('stopping waits until the snapshot in progress is discarded', async () => {
  const { chunks, release } = gatedChunks('last');
  const { manager, reported, failures, store } = setup(() => chunks);
  await manager.maybeSnapshot({ slot: 1, index: 1 }, 10);
  for (let count = 0; count < 5; count += 1) await nextTurn();
  let hasEnded = false;
  const end = async (): Promise<void> => {
    await manager.stop();
    hasEnded = true;
  };
  const ending = end();
  for (let count = 0; count < 5; count += 1) await nextTurn();
  expect(hasEnded).toBe(false);
  release();
  await ending;
  expect([reported, failures, await store.readSnapshot()]).toEqual([[], [], undefined]);
  expect(await manager.maybeSnapshot({ slot: 2, index: 2 }, 99)).toBe(false);
});
