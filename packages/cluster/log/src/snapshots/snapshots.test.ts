import { expect, test } from 'vitest';
import type { LogStore } from '../log-store.js';
import { memoryLogDisk } from '../memory-store.js';
import type { Chunks } from './paced.js';
import { type SnapshotOptions, Snapshots } from './snapshots.js';

interface Tested {
  readonly made: Snapshots;
  readonly store: LogStore;
  /** The slots of snapshots that the member was told of. */
  readonly told: number[];
  readonly failures: unknown[];
}

/** The snapshots of a program that goes on while its state is written. */
function given(state: () => Chunks, more: Partial<SnapshotOptions> = {}): Tested {
  const store = memoryLogDisk().open();
  const told: number[] = [];
  const failures: unknown[] = [];
  const made = new Snapshots({
    store,
    host: {
      takeInTurn(input, then) {
        if (input.type === 'snapshot') told.push(input.slot);
        then();
      },
      take: () => {},
      checkpoint: () => {},
    },
    state,
    isAside: true,
    every: 10,
    maxLeadBytes: 100,
    factor: 1,
    send: () => {},
    flush: () => {},
    executed: () => 9,
    hasRoom: async () => true,
    fail: (error) => failures.push(error),
    ...more,
  });
  return { made, store, told, failures };
}

/** Pieces that come when `go` is called. */
function slowly(...pieces: readonly string[]): { readonly chunks: Chunks; readonly go: () => void } {
  let go = (): void => {};
  const gate = new Promise<void>((resolve) => {
    go = resolve;
  });
  async function* chunks(): AsyncGenerator<string> {
    yield 'first ';
    await gate;
    yield* pieces;
  }
  return { chunks: chunks(), go };
}

const turn = (): Promise<void> => new Promise((resolve) => void setImmediate(resolve));

test('a program goes on while its state is written, and no second snapshot begins meanwhile', async () => {
  const { chunks, go } = slowly('last');
  let asked = 0;
  const { made, store, told } = given(() => {
    asked += 1;
    return chunks;
  });
  expect(await made.atRest({ slot: 1, index: 1 }, 9)).toBe(false);
  expect(await made.atRest({ slot: 1, index: 1 }, 10)).toBe(true);
  expect(await made.atRest({ slot: 2, index: 2 }, 10)).toBe(false);
  expect([asked, told]).toEqual([1, []]);
  go();
  while (told.length === 0) await turn();
  expect(told).toEqual([1]);
  const stored = await store.readSnapshot();
  expect(Buffer.from((await stored?.read(0, 99)) ?? []).toString()).toBe('first last');
});

test('a program gets its pieces back once they are copied, to use their memory again', async () => {
  const pieces: readonly unknown[] = [Uint8Array.of(1), Uint8Array.of(2)];
  const back: unknown[] = [];
  const { made, told } = given(async function* () {
    for (const piece of pieces) back.push(yield piece as Uint8Array);
  });
  await made.atRest({ slot: 1, index: 1 }, 10);
  while (told.length === 0) await turn();
  expect(back.map((piece) => pieces.indexOf(piece))).toEqual([0, 1]);
});

test('the next snapshot starts when the log has reached a third of the last one', async () => {
  const { made } = given(() => ['x'.repeat(3000)], { isAside: false });
  expect(await made.atRest({ slot: 1, index: 1 }, 10)).toBe(true);
  expect(await made.atRest({ slot: 2, index: 2 }, 999)).toBe(false);
  expect(await made.atRest({ slot: 3, index: 3 }, 1000)).toBe(true);
});

test('disk space is reserved for the last snapshot and for the commands since', async () => {
  const { made } = given(() => ['x'.repeat(3000)], { isAside: false });
  const batch = { bal: 1, slot: 1, commands: [new Uint8Array(500)] };
  made.onExecute(batch);
  await made.atRest({ slot: 1, index: 1 }, 500);
  expect(made.nextSize).toBe(3000);
  made.onExecute(batch);
  expect(made.nextSize).toBe(3500);
});

test('a snapshot from another member is pulled only when it fits on the disk', async () => {
  let freeBytes = 999;
  const sent: string[] = [];
  const { made } = given(() => [], {
    hasRoom: async (bytes) => bytes <= freeBytes,
    send: (_, { type }) => sent.push(type),
  });
  const offer = async (): Promise<void> => {
    made.transfers.hear('a2', { type: 'offer', slot: 20, index: 20, size: 1000 });
    await turn();
  };
  await offer();
  expect([sent, made.nextSize]).toEqual([[], 1000]);
  freeBytes = 1000;
  await offer();
  expect(sent).toEqual(['pull']);
});

test('a state that cannot be written ends the member', async () => {
  const { made, failures, store } = given(async function* () {
    yield 'half';
    await turn();
    throw new Error('no state');
  });
  expect(await made.atRest({ slot: 1, index: 1 }, 10)).toBe(true);
  while (failures.length === 0) await turn();
  expect(failures).toEqual([new Error('no state')]);
  expect(await store.readSnapshot()).toBeUndefined();
});

test('whoever stops waits for the snapshot to be given up', async () => {
  const { chunks, go } = slowly('last');
  const { made, told, failures, store } = given(() => chunks);
  await made.atRest({ slot: 1, index: 1 }, 10);
  for (let count = 0; count < 5; count += 1) await turn();
  let hasEnded = false;
  const end = async (): Promise<void> => {
    await made.end();
    hasEnded = true;
  };
  const ending = end();
  for (let count = 0; count < 5; count += 1) await turn();
  expect(hasEnded).toBe(false);
  go();
  await ending;
  expect([told, failures, await store.readSnapshot()]).toEqual([[], [], undefined]);
  expect(await made.atRest({ slot: 2, index: 2 }, 99)).toBe(false);
});
