import { encodeEntry, encodeLedgerHeader, readLedger } from '@synod/roles/internal';
import { describe, expect, test } from 'vitest';
import type { LedgerEntry } from './ledger.js';
import { type MemoryDisk, memoryDisk } from './memory-disk.js';
import { openLedger } from './open-ledger.js';

const file = 'data/ledger';
const header = encodeLedgerHeader('synod', 'a1', 'c1');

const open = (disk: MemoryDisk): ReturnType<typeof openLedger> =>
  openLedger('data', { cluster: 'synod', node: 'a1', configuration: 'c1', disk });

const vote = (bal: number): LedgerEntry => ({ instance: 'law', record: { type: 'vote', bal, val: 'K' } });

function diskWith(...parts: readonly Uint8Array[]): MemoryDisk {
  return memoryDisk({ files: [[file, Uint8Array.from(parts.flatMap((part) => [...part]))]] });
}

test('synced entries survive reopening', async () => {
  const disk = memoryDisk();
  const ledger = await open(disk);
  expect(ledger.entries).toEqual([]);
  ledger.append(vote(1));
  await ledger.sync();
  ledger.append(vote(2));
  ledger.append(vote(3));
  await ledger.sync();
  await ledger.close();
  const reopened = await open(disk.crashed());
  expect(reopened.entries).toEqual([vote(1), vote(2), vote(3)]);
  expect(reopened.size).toBe(disk.bytes(file)?.length);
});

test('a WAL written by an older release opens intact', async () => {
  const written =
    'PwAAAFVQyoFrIEYgeyJsZWRnZXIiOjEsImNsdXN0ZXIiOiJzeW5vZCIsIm5vZGUiOiJhMSIsImNvbmZpZ3VyYXRpb24iOiJj' +
    'MSJ9CjUAAADnwogZAZtKV3siaW5zdGFuY2UiOiJsYXciLCJyZWNvcmQiOnsidHlwZSI6ImJhbGxvdCIsImJhbCI6M319CjYA' +
    'AACckD9AmINQnXsiaW5zdGFuY2UiOiJsYXciLCJyZWNvcmQiOnsidHlwZSI6InByb21pc2UiLCJiYWwiOjN9fQo9AAAA/nOC' +
    'pqA5wz57Imluc3RhbmNlIjoibGF3IiwicmVjb3JkIjp7InR5cGUiOiJ2b3RlIiwiYmFsIjozLCJ2YWwiOiJLIn19Cg==';
  const disk = diskWith(Buffer.from(written, 'base64'));
  const { entries } = await open(disk);
  expect(entries.map(({ instance, record }) => [instance, record.type, record.bal])).toEqual([
    ['law', 'ballot', 3],
    ['law', 'promise', 3],
    ['law', 'vote', 3],
  ]);
  expect(readLedger(disk.bytes(file) as Uint8Array)).toMatchObject({
    head: { cluster: 'synod', node: 'a1', configuration: 'c1' },
    rest: 'whole',
  });
});

test('unsynced entries are lost in a crash', async () => {
  const disk = memoryDisk();
  const ledger = await open(disk);
  ledger.append(vote(1));
  expect((await open(disk.crashed())).entries).toEqual([]);
});

test('creation is atomic: a crash at any point leaves no WAL or an intact one', async () => {
  for (let crash = 0; crash < 8; crash += 1) {
    let operations = 0;
    const disk = memoryDisk({
      fault: () => {
        operations += 1;
        if (operations > crash) throw new Error('crash');
        return undefined;
      },
    });
    await open(disk).catch(() => {});
    for (const renamed of [false, true]) {
      for (let survivingBytes = 0; survivingBytes <= header.length; survivingBytes += 1) {
        expect((await open(disk.crashed({ kept: survivingBytes, renamed }))).entries).toEqual([]);
      }
    }
  }
});

test('a torn tail is truncated, and later entries survive', async () => {
  const last = encodeEntry(vote(2));
  for (let survivingBytes = 0; survivingBytes < last.length; survivingBytes += 1) {
    for (const zeros of [0, 1, 100]) {
      const disk = diskWith(
        header,
        encodeEntry(vote(1)),
        last.subarray(0, survivingBytes),
        new Uint8Array(zeros),
      );
      const ledger = await open(disk);
      const expectedEntries = survivingBytes === last.length - 1 ? [vote(1), vote(2)] : [vote(1)];
      expect(ledger.entries).toEqual(expectedEntries);
      ledger.append(vote(3));
      await ledger.sync();
      expect((await open(disk.crashed())).entries).toEqual([...expectedEntries, vote(3)]);
    }
  }
});

test('a crash while a torn tail is truncated loses nothing', async () => {
  const last = encodeEntry(vote(2));
  for (const survivingBytes of [5, last.length - 5, last.length - 1]) {
    for (let crash = 3; crash < 8; crash += 1) {
      const start = diskWith(
        header,
        encodeEntry(vote(1)),
        last.subarray(0, survivingBytes),
        new Uint8Array(9),
      );
      let operations = 0;
      const disk = memoryDisk({
        files: [[file, start.bytes(file) as Uint8Array]],
        fault: () => {
          operations += 1;
          if (operations > crash) throw new Error('crash');
          return undefined;
        },
      });
      await open(disk).catch(() => {});
      for (const crashedDisk of [disk.crashed(), disk.crashed({ kept: 1 })]) {
        expect((await open(crashedDisk)).entries).toEqual((await open(start.crashed())).entries);
      }
    }
  }
});

test('the recovered contents are made durable before they are used', async () => {
  const operations: string[] = [];
  const disk = memoryDisk({
    files: [[file, header]],
    fault: ({ type }) => void operations.push(type) as undefined,
  });
  await open(disk);
  expect(operations).toEqual(['lock', 'read', 'create', 'write', 'sync', 'rename', 'sync-folder']);
});

describe('after a failed sync, which persists nothing', () => {
  /** The disk of a node that stopped because of a failure, on a machine that keeps running. */
  async function failedDisk(type: 'sync' | 'sync-folder'): Promise<MemoryDisk> {
    let failing = false;
    const disk = memoryDisk({
      files: [[file, header]],
      fault: (operation) => {
        if (failing && operation.type === type) throw Object.assign(new Error(), { code: 'EIO' });
        return undefined;
      },
    });
    const ledger = await open(disk);
    ledger.append(vote(1));
    if (type === 'sync-folder') await ledger.sync();
    ledger.append(vote(2));
    failing = true;
    await expect(type === 'sync' ? ledger.sync() : ledger.compact()).rejects.toThrow('EIO');
    failing = false;
    await ledger.close();
    return disk;
  }

  test.each(['sync', 'sync-folder'] as const)('the entries recovered later are durable: %s', async (type) => {
    const disk = await failedDisk(type);
    const recovered = await open(disk);
    expect(recovered.entries.length).toBeGreaterThan(0);
    expect((await open(disk.crashed())).entries).toEqual(recovered.entries);
    recovered.append(vote(3));
    await recovered.sync();
    expect((await open(disk.crashed())).entries).toEqual([...recovered.entries, vote(3)]);
  });

  test('a second sync succeeds, but does not make the lost writes durable', async () => {
    const disk = await failedDisk('sync');
    await (await disk.open(file)).sync();
    expect(readLedger(disk.bytes(file) as Uint8Array).entries).toHaveLength(2);
    expect((await open(disk.crashed())).entries).toEqual([]);
  });
});

describe('opening fails', () => {
  const corrupt = Uint8Array.from(encodeEntry(vote(1)));
  corrupt[20] = 0;
  test.each([
    [
      'other-cluster',
      diskWith(encodeLedgerHeader('other', 'a1')),
      /belongs to cluster "other", but a1 is configured for "synod"/,
    ],
    ['other-node', diskWith(encodeLedgerHeader('synod', 'a2')), /belongs to a2, not to a1/],
    [
      'other-configuration',
      diskWith(encodeLedgerHeader('synod', 'a1', 'c0')),
      /different configuration of cluster "synod": expected c1, got c0\. Start a1 with/,
    ],
    [
      'damaged-ledger',
      diskWith(header, corrupt),
      new RegExp(`is corrupt at byte ${header.length}: record checksum mismatch`),
    ],
    ['damaged-ledger', diskWith(new Uint8Array()), /at byte 0: the header is incomplete/],
    ['damaged-ledger', diskWith(header.subarray(0, 20)), /at byte 0: the header is incomplete/],
    ['damaged-ledger', diskWith(new Uint8Array(4096)), /at byte 0: the header is incomplete/],
  ])('with the error code %s', async (code, disk, message) => {
    const before = disk.bytes(file);
    await expect(open(disk)).rejects.toMatchObject({ name: 'RuntimeError', code });
    await expect(open(disk)).rejects.toThrow(message);
    expect(disk.bytes(file)).toEqual(before);
  });

  test('while the WAL is already open and locked, but not after it is closed', async () => {
    const disk = memoryDisk();
    const ledger = await open(disk);
    await expect(open(disk)).rejects.toMatchObject({ code: 'locked' });
    await ledger.close();
    await (await open(disk)).close();
  });

  test.each([
    ['EROFS', 'lock', 'read-only', 'data could not be locked (EROFS)'],
    ['EACCES', 'create', 'read-only', 'data/ledger.new could not be created (EACCES)'],
    [
      'ENOSPC',
      'write',
      'disk-full',
      'data/ledger.new could not be written because the disk is full (ENOSPC)',
    ],
    ['EIO', 'read', 'disk-failed', 'data/ledger could not be read (EIO)'],
    ['EIO', 'sync', 'disk-failed', 'data/ledger.new could not be synced (EIO)'],
  ])('with %s in the operation %s: %s', async (code, type, expected, message) => {
    const fault = (operation: { readonly type: string }): undefined => {
      if (operation.type === type) throw Object.assign(new Error(code), { code });
    };
    const disk = memoryDisk({ files: [[file, header]], fault });
    const opened = open(disk);
    await expect(opened).rejects.toMatchObject({ code: expected });
    await expect(opened).rejects.toThrow(message);
  });
});

test('the configuration is not checked if the WAL header or the caller omits it', async () => {
  for (const storedConfiguration of [undefined, 'c0']) {
    const disk = diskWith(encodeLedgerHeader('synod', 'a1', storedConfiguration));
    const ledger = await openLedger('data', { cluster: 'synod', node: 'a1', disk });
    expect(ledger.entries).toEqual([]);
    await ledger.close();
    if (storedConfiguration === undefined) await (await open(disk)).close();
  }
});
