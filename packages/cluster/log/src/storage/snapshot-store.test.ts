import { constants, linkSync, mkdtempSync, readdirSync, rmSync, statSync } from 'node:fs';
import { open } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { clusterOf } from '@synod/roles';
import { type MemoryDisk, memoryDisk } from '@synod/runtime';
import { type LogDisk, nodeDisk } from '@synod/runtime/internal';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { type LogStorage, openLogStorage } from './open.js';

const openOn = (disk: LogDisk, dir = 'data'): Promise<LogStorage> =>
  openLogStorage({ disk, folder: dir, node: 'a1', cluster: clusterOf(['a1']) });

async function takeSnapshot(storage: LogStorage, slot: number, state: Uint8Array): Promise<void> {
  const writer = await storage.writeSnapshot({ slot, index: slot });
  await writer.write(state);
  await writer.commit();
}

/** A gate that is open until `shut`. */
function gate(): {
  readonly pass: () => Promise<void>;
  readonly shut: () => void;
  readonly open: () => void;
} {
  let open = (): void => {};
  let opened = Promise.resolve();
  return {
    pass: () => opened,
    shut() {
      opened = new Promise((resolve) => {
        open = resolve;
      });
    },
    open: () => open(),
  };
}

const large = new Uint8Array(9 * 1024 ** 2).fill(7);

test('the latest snapshot is kept until the rename of the next one is durable', async () => {
  const disk = memoryDisk();
  const syncs = gate();
  const storage = await openOn({
    ...disk,
    async syncFolder(dir) {
      await syncs.pass();
      await disk.syncFolder(dir);
    },
  });
  await takeSnapshot(storage, 1, Uint8Array.of(1));
  const first = await storage.readSnapshot();
  await takeSnapshot(storage, 2, Uint8Array.of(2));
  syncs.shut();
  const third = takeSnapshot(storage, 3, Uint8Array.of(3));
  await expect.poll(() => disk.list('data')).toContain('snapshot.7');
  await first?.close();
  await expect.poll(() => disk.list('data')).not.toContain('snapshot.3');
  const second = await storage.readSnapshot();
  expect(await second?.read(0, 1)).toEqual(Uint8Array.of(2));
  syncs.open();
  await third;
  await second?.close();
  await storage.close();
  expect(await disk.list('data')).toEqual(['segment.1', 'snapshot.7']);
});

test('a discarded snapshot is closed only after its pending writes', async () => {
  const disk: MemoryDisk = memoryDisk();
  const writes = gate();
  const steps: string[] = [];
  const storage = await openOn({
    ...disk,
    async create(path) {
      const file = await disk.create(path);
      if (!path.includes('snapshot')) return file;
      return {
        ...file,
        async write(bytes, position) {
          await writes.pass();
          steps.push('written');
          return file.write(bytes, position);
        },
        async close() {
          steps.push('closed');
        },
      };
    },
  });
  const writer = await storage.writeSnapshot({ slot: 1, index: 1 });
  writes.shut();
  const writing = writer.write(large.subarray(0, 600_000));
  const discarding = writer.discard();
  await new Promise((resolve) => void setTimeout(resolve, 5));
  writes.open();
  await Promise.all([writing, discarding]);
  expect(steps.lastIndexOf('closed')).toBe(steps.length - 1);
  expect(await disk.list('data')).toEqual(['segment.1']);
  await storage.close();
});

test('a member starts on a full disk by first deleting the unfinished snapshot that filled it', async () => {
  const disk = memoryDisk({ files: [['data/snapshot.4.new', large]] });
  const isFull = (): boolean => disk.bytes('data/snapshot.4.new') !== undefined;
  const storage = await openOn({
    ...disk,
    async create(path) {
      if (isFull()) throw Object.assign(new Error('full'), { code: 'ENOSPC' });
      return disk.create(path);
    },
  });
  expect(await disk.list('data')).toEqual(['segment.6']);
  await storage.close();
});

test('a snapshot that cannot be finished leaves neither a file nor a handle', async () => {
  let isFull = false;
  const open = new Set<string>();
  const disk = memoryDisk({
    fault({ type, path }) {
      if (isFull && type === 'sync' && path.includes('snapshot'))
        throw Object.assign(new Error('full'), { code: 'ENOSPC' });
      return undefined;
    },
  });
  const storage = await openOn({
    ...disk,
    async create(path) {
      const file = await disk.create(path);
      open.add(path);
      return { ...file, close: async () => void open.delete(path) };
    },
  });
  isFull = true;
  await expect(takeSnapshot(storage, 1, Uint8Array.of(1))).rejects.toMatchObject({ code: 'disk-full' });
  expect([...open]).toEqual(['data/segment.1.new']);
  expect(await disk.list('data')).toEqual(['segment.1']);
  await storage.close();
});

describe('a large snapshot that is removed while its file is in use', () => {
  let dir = '';
  let storage: LogStorage;
  beforeEach(async () => {
    dir = mkdtempSync(join(tmpdir(), 'synod-log-'));
    storage = await openOn(nodeDisk, dir);
    await takeSnapshot(storage, 1, large);
  });
  afterEach(async () => {
    await storage.close();
    rmSync(dir, { recursive: true });
  });

  const replace = async (): Promise<void> => {
    await takeSnapshot(storage, 2, Uint8Array.of(2));
    await expect.poll(() => readdirSync(dir).filter((name) => name.startsWith('snapshot.3'))).toEqual([]);
  };

  test('stays intact for a copy that uses hard links', async () => {
    const copy = join(dir, 'copy');
    linkSync(join(dir, 'snapshot.3'), copy);
    const { size } = statSync(copy);
    await replace();
    expect(statSync(copy).size).toBe(size);
  });

  test('stays intact for a copy that leaves no access time, as on a noatime mount', async () => {
    const file = await open(join(dir, 'snapshot.3'), constants.O_RDONLY | constants.O_NOATIME);
    try {
      await file.read(Buffer.alloc(1), 0, 1, 0);
      const { size } = await file.stat();
      await replace();
      expect((await file.stat()).size).toBe(size);
    } finally {
      await file.close();
    }
  });
});
