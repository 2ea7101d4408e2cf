import { RuntimeError } from '@synod/runtime';
import { expect, test, vi } from 'vitest';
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
      flush: async () => {},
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
    freeBytes: async () => Infinity,
    isPausedForSpace: () => false,
    onPostponed: () => {},
    onCommit: () => {},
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

test('a snapshot from another member is pulled only when it fits and leaves space for the log', async () => {
  let freeBytes = 1100;
  const sent: string[] = [];
  const { manager } = setup(() => [], {
    freeBytes: async () => freeBytes,
    send: (_, { type }) => sent.push(type),
  });
  const offer = async (): Promise<void> => {
    manager.transfers.receive('a2', { type: 'offer', slot: 20, index: 20, size: 1000 });
    await nextTurn();
  };
  await offer();
  expect([sent, manager.nextSize]).toEqual([[], 1000]);
  freeBytes = 1200;
  await offer();
  expect(sent).toEqual(['pull']);
});

test.each([true, false])(
  'a snapshot that does not fit is postponed until it may (concurrent: %s)',
  async (isConcurrent) => {
    const now = vi.spyOn(performance, 'now').mockReturnValue(0);
    let freeBytes = 2000;
    const onPostponed = vi.fn<() => void>();
    const { manager, reported, failures } = setup(() => Array.from({ length: 30 }, () => 'x'.repeat(100)), {
      isConcurrent,
      onPostponed,
      freeBytes: async () => freeBytes,
    });
    expect(await manager.maybeSnapshot({ slot: 1, index: 1 }, 10)).toBe(true);
    await expect(manager.idle()).rejects.toMatchObject({ code: 'disk-full' });
    now.mockReturnValue(1);
    expect([reported, onPostponed.mock.calls.length, await manager.shouldRetry()]).toEqual([[], 1, false]);
    freeBytes = 3500;
    expect(await manager.shouldRetry()).toBe(true);
    await manager.maybeSnapshot({ slot: 1, index: 1 }, Infinity);
    await manager.idle();
    expect([reported, failures, await manager.shouldRetry()]).toEqual([[1], [], false]);
  },
);

test('a snapshot that fits is taken, however large the previous one was', async () => {
  let size = 3000;
  const { manager, reported } = setup(() => ['x'.repeat(size)], {
    isConcurrent: false,
    freeBytes: async () => 2 * size,
  });
  await manager.maybeSnapshot({ slot: 1, index: 1 }, Infinity);
  size = 100;
  await manager.maybeSnapshot({ slot: 2, index: 2 }, Infinity);
  expect(reported).toEqual([1, 2]);
});

test('a snapshot ends when another program fills the disk', async () => {
  const measurements = [100e6, 99e6, 5e6];
  let chunks = 0;
  const { manager, failures } = setup(
    function* () {
      for (; chunks < 20; chunks += 1) yield new Uint8Array(2 ** 20);
    },
    { freeBytes: async () => measurements.shift() ?? 0 },
  );
  await manager.maybeSnapshot({ slot: 1, index: 1 }, 10);
  await expect(manager.idle()).rejects.toMatchObject({ code: 'disk-full' });
  expect([chunks, failures]).toEqual([1, []]);
});

test.each(['create', 'write', 'commit'])(
  'a disk that is full at the %s of a snapshot stops no member',
  async (step) => {
    const failAt = async (name: string) => {
      if (name === step) throw new RuntimeError('disk-full', 'no space');
    };
    const discard = vi.fn<() => Promise<void>>(async () => {});
    let isClosed = false;
    const { manager, store, failures } = setup(function* () {
      try {
        yield 'state';
      } finally {
        isClosed = true;
      }
    });
    store.writeSnapshot = () =>
      failAt('create').then(() => ({
        write: () => failAt('write'),
        commit: () => failAt('commit'),
        discard,
      }));
    await manager.maybeSnapshot({ slot: 1, index: 1 }, 10);
    await expect(manager.idle()).rejects.toMatchObject({ code: 'disk-full' });
    manager.transfers.receive('a2', { type: 'offer', slot: 20, index: 20, size: 1 });
    await nextTurn();
    manager.transfers.receive('a2', { type: 'piece', slot: 20, from: 0, bytes: Uint8Array.of(1) });
    await nextTurn();
    expect([failures, isClosed, manager.transfers.incoming]).toEqual([[], true, undefined]);
    expect(discard).toHaveBeenCalledTimes(step === 'create' ? 0 : 2);
  },
);

test('a member that is paused for space installs only a snapshot that is smaller than its own data', async () => {
  const { manager, store } = setup(() => [], { isPausedForSpace: () => true });
  manager.onExecute({ bal: 1, slot: 1, commands: [new Uint8Array(500)] }, 1);
  for (const size of [500, 499]) {
    manager.transfers.receive('a2', { type: 'offer', slot: size, index: size, size });
    await nextTurn();
    manager.transfers.receive('a2', { type: 'piece', slot: size, from: 0, bytes: new Uint8Array(size) });
    await nextTurn();
    expect(manager.nextSize).toBe(size);
    expect((await store.readSnapshot())?.size).toBe(size < 500 ? size : undefined);
  }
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

test.each([500, 501])('a checkpoint of %d bytes follows a snapshot only if it fits twice', async (bytes) => {
  const checkpoint = vi.fn<() => void>();
  const { manager } = setup(() => ['state'], {
    host: { step: () => {}, stepInOrder: () => {}, checkpoint, flush: async () => {} },
    freeBytes: async () => 1000,
    checkpointBytes: () => bytes,
  });
  await manager.maybeSnapshot({ slot: 1, index: 1 }, Infinity);
  await manager.idle();
  expect(checkpoint).toHaveBeenCalledTimes(bytes === 500 ? 1 : 0);
});
