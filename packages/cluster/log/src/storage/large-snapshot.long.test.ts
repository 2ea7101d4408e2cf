import { clusterOf } from '@synod/roles';
import { type DiskOperation, type MemoryDisk, memoryDisk } from '@synod/runtime';
import { expect, it } from 'vitest';
import { inspectLogs } from './inspect.js';
import { type LogStorage, openLogStorage } from './open.js';

const openOn = (disk: MemoryDisk): Promise<LogStorage> =>
  openLogStorage({ disk, folder: 'data', node: 'a1', cluster: clusterOf(['a1']) });

async function takeSnapshot(storage: LogStorage, slot: number, state: Uint8Array): Promise<void> {
  const writer = await storage.writeSnapshot({ slot, index: slot });
  await writer.write(state);
  await writer.commit();
}

const mebibyte = 1024 ** 2;
const large = (fill: number): Uint8Array => {
  const state = new Uint8Array(9 * mebibyte + 5).fill(fill);
  for (let offset = 0; offset < state.length; offset += 1000) state[offset] = offset >>> 10;
  return state;
};

it('a large snapshot is written with little memory, and round-trips', async () => {
  const lengths: number[] = [];
  const fault = ({ type, path, length }: DiskOperation): undefined => {
    if (type === 'write' && path.includes('snapshot')) lengths.push(length);
  };
  const storage = await openOn(memoryDisk({ fault }));
  const writer = await storage.writeSnapshot({ slot: 1, index: 1 });
  const state = large(7);
  for (let from = 0; from < state.length; from += 99_991)
    await writer.write(Uint8Array.from(state.subarray(from, from + 99_991)));
  await writer.commit();
  expect(Math.max(...lengths)).toBeLessThan(mebibyte);
  const stored = await storage.readSnapshot();
  expect(Buffer.compare((await stored?.read(0, state.length)) ?? state, state)).toBe(0);
  await stored?.close();
  await storage.close();
});

it('a large snapshot is removed once it has no readers, and is never truncated', async () => {
  const steps: string[] = [];
  const fault = ({ type, path }: DiskOperation): undefined => {
    if (type === 'truncate' || type === 'remove') steps.push(`${type} ${path}`);
  };
  const disk = memoryDisk({ fault });
  const storage = await openOn(disk);
  await takeSnapshot(storage, 1, large(1));
  const old = await storage.readSnapshot();
  await takeSnapshot(storage, 2, Uint8Array.of(2));
  await takeSnapshot(storage, 3, Uint8Array.of(3));
  await expect.poll(() => steps).toContain('remove data/snapshot.5');
  expect(Buffer.compare((await old?.read(0, 10 * mebibyte)) ?? large(2), large(1))).toBe(0);
  steps.length = 0;
  await old?.close();
  await expect.poll(() => steps).toEqual(['remove data/snapshot.3']);
  await storage.close();
});

it('inspectLogs reads the next snapshot if compaction removes a large snapshot while it is being read', async () => {
  let hasCompacted = false;
  const disk = memoryDisk();
  const storage = await openOn(disk);
  await takeSnapshot(storage, 1, large(1));
  const other: typeof disk = {
    ...disk,
    async openToRead(path) {
      const reader = await disk.openToRead(path);
      if (hasCompacted || !path.includes('snapshot')) return reader;
      hasCompacted = true;
      await takeSnapshot(storage, 2, Uint8Array.of(2));
      await expect.poll(() => disk.list('data')).not.toContain('snapshot.3');
      // A member of an earlier release truncates the file, which affects all readers.
      return reader && { ...reader, size: mebibyte };
    },
  };
  expect(await inspectLogs('data', other)).toMatchObject({
    logs: [{ snapshot: { slot: 2, size: 1 } }],
    damage: [],
  });
  expect(hasCompacted).toBe(true);
  await storage.close();
});

it('a crash at any step of replacing a large snapshot leaves the old or the new one intact', async () => {
  const crashes: (readonly [operation: string, acknowledged: number, left: MemoryDisk])[] = [];
  let acknowledged = 0;
  const disk: MemoryDisk = memoryDisk({
    fault({ type, path }) {
      // Reads change nothing, and the other operations cover the writes well enough.
      if (acknowledged === 0 || ['open', 'list', 'write'].includes(type)) return undefined;
      const operation = `${type} ${path}`;
      for (const options of [{}, { kept: Infinity }, { renamed: true }, { renamed: true, kept: Infinity }])
        crashes.push([`${operation} ${JSON.stringify(options)}`, acknowledged, disk.crashed(options)]);
      return undefined;
    },
  });
  const storage = await openOn(disk);
  const states = [1, 2].map((fill) => new Uint8Array(4.5 * mebibyte).fill(fill));
  for (const state of states) {
    await takeSnapshot(storage, acknowledged + 1, state);
    acknowledged += 1;
  }
  await expect.poll(() => disk.list('data')).toEqual(['segment.1', 'snapshot.5']);
  for (const [operation, minSlot, left] of crashes) {
    const restarted = await openOn(left);
    const stored = await restarted.readSnapshot();
    const slot = stored?.slot ?? 0;
    const state = await stored?.read(0, 5 * mebibyte);
    expect([
      operation,
      slot >= minSlot,
      Buffer.compare(state ?? Buffer.alloc(0), states[slot - 1] ?? Buffer.alloc(1)),
    ]).toEqual([operation, true, 0]);
  }
  expect(crashes.length).toBeGreaterThan(30);
  await storage.close();
});
