import { setImmediate as nextTurn } from 'node:timers/promises';
import { memoryNetwork, openLog } from '@synod/log';
import { expect, onTestFinished, test, vi } from 'vitest';
import { memoryLogDisk } from '../src/memory-store.js';

const commandBytes = 1000;
const logAllowanceBytes = 10_000;

test('writes are throttled to the pace of a slow snapshot, and all succeed', async () => {
  // The snapshot produces a chunk only when the test grants one.
  let granted = 0;
  let isStarted = false;
  const log = await openLog({
    id: 'a1',
    members: ['a1'],
    transport: memoryNetwork(['a1']).transport('a1'),
    data: memoryLogDisk(),
    tick: 10,
    timing: { requestTimeout: 30_000 },
    limits: { behindBytes: 4 * logAllowanceBytes },
    snapshotEvery: commandBytes,
    snapshotAside: true,
    async *snapshot() {
      isStarted = true;
      for (let chunk = 1; chunk <= 3; chunk += 1) {
        await vi.waitUntil(() => granted >= chunk, { timeout: 60_000, interval: 1 });
        yield new Uint8Array(40 * commandBytes);
      }
    },
  });
  onTestFinished(() => {
    granted = Infinity;
    return log.stop();
  });
  void (async () => {
    for await (const _ of log.entries());
  })();
  await log.propose(new Uint8Array(commandBytes));
  await vi.waitUntil(() => isStarted, { timeout: 60_000 });

  let acknowledged = 0;
  const writing = (async () => {
    for (; acknowledged < 100; acknowledged += 1) await log.propose(new Uint8Array(commandBytes));
  })();
  const expectStallAt = async (count: number): Promise<void> => {
    await vi.waitUntil(() => acknowledged >= count, { timeout: 60_000 });
    // Reads are still served, and give a write that is not held back the time to complete.
    for (let read = 0; read < 20; read += 1) await log.barrier().then(() => nextTurn());
    expect(acknowledged).toBe(count);
  };
  await expectStallAt(11);
  granted = 1;
  await expectStallAt(21);
  granted = Infinity;
  await writing;
  expect(log.status()).toMatchObject({ role: 'leading', index: 101 });
});

test('a snapshot that is requested during another follows it, without a further command', async () => {
  let [started, isHeld] = [0, true];
  const log = await openLog({
    id: 'a1',
    members: ['a1'],
    transport: memoryNetwork(['a1']).transport('a1'),
    data: memoryLogDisk(),
    tick: 10,
    snapshotAside: true,
    async *snapshot() {
      started += 1;
      await vi.waitUntil(() => !isHeld, { timeout: 60_000, interval: 1 });
      yield new Uint8Array(1);
    },
  });
  onTestFinished(() => log.stop());
  void (async () => {
    for await (const _ of log.entries());
  })();
  for (let request = 0; request < 2; request += 1) {
    await log.propose(new Uint8Array(1));
    await log.barrier();
    log.takeSnapshot();
    await nextTurn();
  }
  expect(started).toBe(1);
  isHeld = false;
  await vi.waitUntil(() => log.status().snapshot === log.status().slot, { timeout: 60_000 });
});
