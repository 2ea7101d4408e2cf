import { compactEntries, readLedger } from '@synod/roles/internal';
import { describe, expect, test } from 'vitest';
import type { DiskLedger } from './disk-ledger.js';
import type { LedgerEntry } from './ledger.js';
import { type DiskOperation, type MemoryDisk, memoryDisk } from './memory-disk.js';
import { openLedger } from './open-ledger.js';

const open = (disk: MemoryDisk, compactAt = 1000): Promise<DiskLedger> =>
  openLedger('data', { cluster: 'synod', node: 'a1', configuration: 'c1', disk, compactAt });

const entry = (instance: string, bal: number): LedgerEntry =>
  bal % 2 === 0
    ? { instance, record: { type: 'promise', bal } }
    : { instance, record: { type: 'vote', bal, val: 'K' } };

async function write(ledger: DiskLedger, entries: readonly LedgerEntry[]): Promise<void> {
  for (const written of entries) ledger.append(written);
  await ledger.sync();
}

const manyEntries = Array.from({ length: 40 }, (_, bal) => entry(bal % 3 === 0 ? 'law' : 'bill', bal));

test('a large WAL is compacted, and restores the same state', async () => {
  const disk = memoryDisk();
  const ledger = await open(disk);
  await write(ledger, manyEntries.slice(0, 5));
  const small = ledger.size;
  await ledger.compactIfLarge();
  expect(ledger.size).toBe(small);
  await write(ledger, manyEntries.slice(5));
  expect(ledger.size).toBeGreaterThan(1000);
  await ledger.compactIfLarge();
  expect(ledger.size).toBeLessThan(400);
  expect(ledger.size).toBe(disk.bytes('data/ledger')?.length);
  await write(ledger, [entry('law', 99)]);
  const { entries } = await open(disk.crashed());
  expect(entries).toEqual([...compactEntries(manyEntries), entry('law', 99)]);
  expect(entries.length).toBeLessThanOrEqual(5);
  const { head } = readLedger(disk.bytes('data/ledger') as Uint8Array);
  const { identity } = ledger.origin;
  // The WAL position (the number of entries ever appended) is preserved, although most entries are gone.
  expect(head).toEqual({
    ledger: 2,
    cluster: 'synod',
    node: 'a1',
    configuration: 'c1',
    identity,
    base: manyEntries.length - compactEntries(manyEntries).length,
  });
  expect((await open(disk.crashed())).origin).toMatchObject({ identity, position: manyEntries.length + 1 });
});

test('a WAL that stays large is not compacted repeatedly', async () => {
  const operations: string[] = [];
  const disk = memoryDisk({ fault: ({ type }) => void operations.push(type) as undefined });
  const ledger = await open(disk, 10);
  await write(ledger, manyEntries);
  for (let times = 0; times < 5; times += 1) await ledger.compactIfLarge();
  expect(operations.filter((type) => type === 'rename')).toHaveLength(2);
});

test('entries synced after the compaction was requested are kept, because their actions may not be traced yet', async () => {
  const disk = memoryDisk();
  const ledger = await open(disk);
  await write(ledger, manyEntries.slice(0, 10));
  // Another write is requested while one is in flight, which is allowed.
  ledger.append(manyEntries[10] as LedgerEntry);
  const inFlight = ledger.sync();
  const done = ledger.compact();
  ledger.append(manyEntries[11] as LedgerEntry);
  const after = ledger.sync();
  await Promise.all([inFlight, done, after]);
  expect((await open(disk.crashed())).entries).toEqual([
    ...compactEntries(manyEntries.slice(0, 10)),
    ...manyEntries.slice(10, 12),
  ]);
});

describe('a crash at any step of a compaction', () => {
  test('loses nothing', async () => {
    let steps = 0;
    for (let crash = 0; crash <= steps; crash += 1) {
      let counting = false;
      let operations = 0;
      const fault = (): undefined => {
        if (!counting) return;
        operations += 1;
        if (operations > crash) throw new Error('crash');
      };
      const disk = memoryDisk({ fault });
      const ledger = await open(disk);
      await write(ledger, manyEntries);
      counting = true;
      const done = await ledger.compact().then(
        () => true,
        () => false,
      );
      if (!done) steps = crash + 1;
      for (const crashedDisk of crashStates(disk)) {
        const { entries } = await open(crashedDisk);
        expect(compactEntries(entries)).toEqual(compactEntries(manyEntries));
        expect([manyEntries.length, compactEntries(manyEntries).length]).toContain(entries.length);
      }
    }
    // The steps are read, create, write, sync, rename, and sync the directory.
    expect(steps).toBe(6);
  });

  /** The disks that a crash may leave: any prefix of the unsynced bytes, with or without the rename. */
  function crashStates(disk: MemoryDisk): readonly MemoryDisk[] {
    const bytes = disk.unsynced('data/ledger') + disk.unsynced('data/ledger.new');
    return Array.from({ length: bytes + 1 }, (_, kept) =>
      [false, true].map((renamed) => disk.crashed({ kept, renamed })),
    ).flat();
  }
});

test('a failed compaction is a disk failure: nothing is acknowledged afterwards', async () => {
  const fault = ({ type, path }: DiskOperation): undefined => {
    if (type === 'write' && path.endsWith('.new') && full)
      throw Object.assign(new Error(), { code: 'ENOSPC' });
  };
  let full = false;
  const disk = memoryDisk({ fault });
  const ledger = await open(disk);
  await write(ledger, manyEntries);
  full = true;
  await expect(ledger.compact()).rejects.toMatchObject({ code: 'disk-full' });
  await expect(ledger.sync()).rejects.toMatchObject({ code: 'disk-full' });
  expect((await open(disk.crashed({ renamed: true }))).entries).toEqual(manyEntries);
});

test('a file that another process has written to is not compacted', async () => {
  const disk = memoryDisk();
  const ledger = await open(disk);
  await write(ledger, manyEntries);
  const other = await disk.open('data/ledger');
  await other.write(Uint8Array.of(1), ledger.size);
  await expect(ledger.compact()).rejects.toMatchObject({ code: 'damaged-ledger' });
});
