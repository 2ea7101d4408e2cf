import { expect, test } from 'vitest';
import { WriteQueue } from './write-queue.js';

test('the backlog is bounded, including the write in flight', async () => {
  const writes: number[] = [];
  let done = (): void => {};
  const disk = new Promise<void>((resolve) => {
    done = resolve;
  });
  const queue = new WriteQueue({
    file: () => 'data/ledger',
    maxBytes: 1000,
    write: (chunks) => {
      writes.push(chunks.length);
      return disk;
    },
    close: async () => {},
  });
  const add = (): void => queue.push([new Uint8Array(400)], 1);
  add();
  add();
  const synced = queue.sync();
  expect(add).toThrow('data/ledger are too slow: 800 bytes are queued');
  done();
  await synced;
  expect([queue.pendingBytes, queue.durable, writes]).toEqual([0, 2, [2]]);
  add();
  await queue.close();
  expect([queue.durable, writes]).toEqual([3, [2, 1]]);
  expect(add).toThrow('data/ledger is closed.');
});
