import { mkdtempSync, readdirSync, rmSync, truncateSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { LogRecord } from '@synod/replica';
import { clusterOf, frame } from '@synod/roles';
import { type DiskOperation, type MemoryDisk, memoryDisk } from '@synod/runtime';
import { nodeDisk } from '@synod/runtime/internal';
import { describe, expect, it } from 'vitest';
import { inspectLogs } from './inspect.js';
import { type LogStorage, type LogStorageOptions, openLogStorage } from './open.js';
import type { SyncSource, WrittenRecords } from './sync-report.js';

const cluster = clusterOf(['a1', 'a2', 'a3']);

function openOn(disk: MemoryDisk, overrides: Partial<LogStorageOptions> = {}): Promise<LogStorage> {
  return openLogStorage({ disk, folder: 'data', node: 'a1', cluster, ...overrides });
}

/** A vote for each of `count` slots starting at `from`, with a command that ends in zeros. */
function votes(from: number, count: number, length = 3): readonly LogRecord[] {
  return Array.from({ length: count }, (_, offset) => {
    const slot = from + offset;
    const batch = { bal: 3, slot, commands: [new Uint8Array(length).fill(slot, 0, 1)] };
    return { type: 'vote', bal: 3, slot, batch, chosen: slot - 1 };
  });
}

async function takeSnapshot(storage: LogStorage, slot: number, state: Uint8Array): Promise<void> {
  const writer = await storage.writeSnapshot({ slot, index: slot });
  await writer.write(state);
  await writer.commit();
}

/** Writes a log with one sync after each vote, and closes it. */
async function write(disk: MemoryDisk, from: number, count: number): Promise<void> {
  const storage = await openOn(disk);
  for (const vote of votes(from, count)) {
    storage.append([vote]);
    await storage.sync();
  }
  await storage.close();
}

const bytesOf = (disk: MemoryDisk, name: string): Uint8Array =>
  disk.bytes(`data/${name}`) ?? new Uint8Array();

/** A copy of the disk with one file replaced. */
async function withFile(disk: MemoryDisk, name: string, bytes: Uint8Array): Promise<MemoryDisk> {
  const names = await disk.list('data');
  return memoryDisk({
    files: [...names.map((file) => [`data/${file}`, bytesOf(disk, file)] as const), [`data/${name}`, bytes]],
  });
}

describe('log storage', () => {
  it('recovers what was written, across several restarts', async () => {
    const disk = memoryDisk();
    const written: LogRecord[] = [];
    for (let start = 0; start < 4; start += 1) {
      const storage = await openOn(disk);
      expect(storage.recovered).toEqual({ snapshot: undefined, records: written });
      expect(storage.origin.position).toBe(written.length);
      for (let sync = 0; sync < 3; sync += 1) {
        const laterVotes = votes(written.length + 1, sync);
        storage.append(laterVotes);
        written.push(...laterVotes);
        await storage.sync();
      }
      await storage.close();
    }
  });

  it('keeps only the latest snapshot and the records since, so its files do not grow over time', async () => {
    const disk = memoryDisk();
    const storage = await openOn(disk, { segmentBytes: 500 });
    const fileCounts: number[] = [];
    for (let slot = 10; slot <= 100; slot += 10) {
      storage.append(votes(slot - 9, 10));
      await storage.sync();
      storage.append(votes(slot + 1, 1));
      await takeSnapshot(storage, slot, new Uint8Array(100_000).fill(slot));
      storage.checkpoint(votes(slot + 1, 1));
      await storage.sync();
      fileCounts.push((await disk.list('data')).length);
    }
    expect(storage.size).toBeLessThan(500);
    expect(Math.max(...fileCounts)).toBeLessThan(8);
    await storage.close();
    expect(await disk.list('data')).toHaveLength(2);
    const restarted = await openOn(disk);
    expect(restarted.recovered).toEqual({ snapshot: { slot: 100, index: 100 }, records: votes(101, 1) });
    const snapshot = await restarted.readSnapshot();
    expect(snapshot?.size).toBe(100_000);
    expect(await snapshot?.read(65_530, 10)).toEqual(new Uint8Array(10).fill(100));
    expect(await snapshot?.read(99_999, 10)).toEqual(Uint8Array.of(100));
    // Memory does not grow over time either.
    restarted.checkpoint(votes(101, 1));
    expect(restarted.recovered.records).toEqual([]);
  });

  it('rewrites only the last write at startup, not the whole log', async () => {
    const first = memoryDisk();
    await write(first, 1, 200);
    const written: DiskOperation[] = [];
    const disk = memoryDisk({
      files: [['data/segment.1', bytesOf(first, 'segment.1')]],
      fault: (operation) => void written.push(operation),
    });
    const storage = await openOn(disk);
    expect(storage.recovered.records).toHaveLength(200);
    const total = written.reduce((sum, { type, length }) => sum + (type === 'write' ? length : 0), 0);
    expect(total).toBeLessThan(bytesOf(first, 'segment.1').length / 20);
  });

  it('batches all pending appends into one sync, and accepts more appends during the sync', async () => {
    let syncs = 0;
    const disk = memoryDisk({ fault: ({ type }) => void (type === 'sync' && (syncs += 1)) });
    const storage = await openOn(disk);
    syncs = 0;
    storage.append(votes(1, 2));
    const first = storage.sync();
    await Promise.resolve();
    for (const vote of votes(3, 50)) storage.append([vote]);
    const laterSyncs = Array.from({ length: 50 }, () => storage.sync());
    await first;
    expect(storage.origin.position).toBe(2);
    await Promise.all(laterSyncs);
    expect([syncs, storage.origin.position]).toEqual([2, 52]);
  });

  it('reports the promises and the runs of votes in each sync', async () => {
    const storage = (await openOn(memoryDisk())) as LogStorage & SyncSource;
    const reports: WrittenRecords[] = [];
    storage.reportSyncsTo((written) => reports.push(written));
    storage.append([{ type: 'promise', bal: 2 }, ...votes(1, 2), ...votes(4, 1)]);
    await storage.sync();
    storage.append(votes(5, 1));
    await storage.sync();
    expect(reports).toEqual([
      {
        promises: [2],
        votes: [
          [1, 2, 3],
          [4, 4, 3],
        ],
      },
      { promises: [], votes: [[5, 5, 3]] },
    ]);
  });

  it('keeps the snapshot with the higher slot, whichever finishes last', async () => {
    const disk = memoryDisk();
    const storage = await openOn(disk);
    const localSnapshot = await storage.writeSnapshot({ slot: 5, index: 5 });
    await takeSnapshot(storage, 9, Uint8Array.of(9));
    await localSnapshot.commit();
    expect((await storage.readSnapshot())?.slot).toBe(9);
    await storage.close();
    expect((await openOn(disk)).recovered.snapshot?.slot).toBe(9);
  });
});

describe('a checkpoint after many appends during a snapshot', () => {
  const segmentBytes = 2000;

  /**
   * Writes a promise and 50 + `tail` votes, snapshots the first 50 slots, and then writes a checkpoint.
   * In the result, `written` is the number of bytes that the checkpoint wrote.
   */
  async function checkpointAfter(tail: number, fault?: (operation: DiskOperation) => void) {
    let written: number | undefined;
    const disk = memoryDisk({
      fault(operation) {
        if (written === undefined) return;
        if (operation.type === 'write') written += operation.length;
        fault?.(operation);
      },
    });
    const storage = await openOn(disk, { segmentBytes });
    for (const record of [{ type: 'promise', bal: 7 } as const, ...votes(1, 50 + tail, 200)]) {
      storage.append([record]);
      await storage.sync();
    }
    await takeSnapshot(storage, 50, Uint8Array.of(1));
    written = 0;
    storage.checkpoint([...votes(51, tail, 200), { type: 'promise', bal: 7 }]);
    await storage.close();
    return { disk, written, position: storage.origin.position };
  }

  it('costs the same however long the tail is', async () => {
    const [short, long] = [await checkpointAfter(20), await checkpointAfter(500)];
    expect(short.written).toBeGreaterThan(0);
    expect(long.written).toBe(short.written);
  });

  it('drops the covered segments, and keeps the tail, the highest ballot and the position', async () => {
    const { disk, position } = await checkpointAfter(100);
    for (let start = 0; start < 2; start += 1) {
      const storage = await openOn(disk, { segmentBytes });
      const [promise, ...rest] = storage.recovered.records;
      expect(promise).toEqual({ type: 'promise', bal: 7 });
      expect(rest.slice(-100)).toEqual(votes(51, 100, 200));
      // At most one segment of covered votes remains.
      expect(rest.length).toBeLessThanOrEqual(100 + segmentBytes / 200);
      expect(storage.origin.position).toBe(position);
      await storage.close();
    }
    expect(await disk.list('data')).not.toContain('segment.1');
  });

  it('finishes at the next start if the covered segments were not deleted', async () => {
    let isFailing = true;
    const { disk } = await checkpointAfter(20, ({ type }) => {
      if (isFailing && type === 'remove') throw new Error('interrupted');
    });
    expect(await disk.list('data')).toContain('segment.1');
    isFailing = false;
    await (await openOn(disk, { segmentBytes })).close();
    expect(await disk.list('data')).not.toContain('segment.1');
    expect((await openOn(disk)).recovered.records.slice(-20)).toEqual(votes(51, 20, 200));
  });
});

describe('a closed log', () => {
  it('does not commit a snapshot that finishes later, because the directory may be in use again', async () => {
    const disk = memoryDisk();
    const storage = await openOn(disk);
    const late = await storage.writeSnapshot({ slot: 5, index: 5 });
    await storage.close();
    const restarted = await openOn(disk);
    await expect(late.commit()).rejects.toMatchObject({ code: 'closed' });
    await takeSnapshot(restarted, 3, Uint8Array.of(3));
    await restarted.close();
    expect((await openOn(disk)).recovered.snapshot?.slot).toBe(3);
  });

  it('keeps a handshake record that no checkpoint has repeated', async () => {
    const disk = memoryDisk();
    const identityRecord = { type: 'known', node: 'a2', identity: 'i' } as const;
    const storage = await openOn(disk);
    storage.origin.remember(identityRecord);
    await storage.sync();
    await storage.close();
    expect((await openOn(disk)).origin.acquaintances).toEqual([identityRecord]);
  });

  it('keeps its handshake records, even across a checkpoint', async () => {
    const disk = memoryDisk();
    const identityRecord = { type: 'known', node: 'a2', identity: 'i' } as const;
    const storage = await openOn(disk);
    storage.origin.remember(identityRecord);
    for (let position = 1; position < 5; position += 1) {
      storage.origin.remember({ type: 'heard', node: 'a2', position });
      storage.checkpoint(votes(1, 1));
      await storage.sync();
    }
    await storage.close();
    const { origin } = await openOn(disk);
    expect(origin.acquaintances).toEqual([identityRecord, { type: 'heard', node: 'a2', position: 4 }]);
    expect([origin.identity, origin.position]).toEqual([storage.origin.identity, 4]);
  });
});

describe('a disk failure', () => {
  it.each(['write', 'sync'] as const)('in a %s fails the log, even if the disk recovers', async (failing) => {
    let isFailing = false;
    const disk = memoryDisk({
      fault({ type }) {
        if (isFailing && type === failing) throw Object.assign(new Error('full'), { code: 'ENOSPC' });
        return undefined;
      },
    });
    const storage = await openOn(disk);
    storage.append(votes(1, 1));
    isFailing = true;
    await expect(storage.sync()).rejects.toMatchObject({ code: 'disk-full' });
    isFailing = false;
    await expect(storage.sync()).rejects.toMatchObject({ code: 'disk-full' });
    expect(() => storage.append(votes(2, 1))).toThrow('the disk is full');
  });

  it('at startup is retried only if the disk was full', async () => {
    const openAfter = (code: string): Promise<LogStorage> => {
      const errors = [Object.assign(new Error(code), { code })];
      const disk = memoryDisk({
        files: [['data/snapshot.4.new', Uint8Array.of(1)]],
        fault({ type }) {
          if (type === 'write' && errors.length > 0) throw errors.pop();
          return undefined;
        },
      });
      return openOn(disk);
    };
    await expect(openAfter('EIO')).rejects.toMatchObject({ code: 'disk-failed' });
    await expect(openAfter('ENOSPC')).resolves.toMatchObject({ recovered: { records: [] } });
  });

  it('during a snapshot also fails the log', async () => {
    const disk = memoryDisk({
      fault({ type, path }) {
        if (type === 'write' && path.includes('snapshot'))
          throw Object.assign(new Error('EIO'), { code: 'EIO' });
        return undefined;
      },
    });
    const storage = await openOn(disk);
    await expect(takeSnapshot(storage, 1, Uint8Array.of(1))).rejects.toMatchObject({ code: 'disk-failed' });
    await expect(storage.sync()).rejects.toMatchObject({ code: 'disk-failed' });
  });
});

describe('recovery', () => {
  it('discards a torn tail, and reports other corruption with its file and offset', async () => {
    const disk = memoryDisk();
    await write(disk, 1, 3);
    const bytes = bytesOf(disk, 'segment.1');
    const torn = await openOn(await withFile(disk, 'segment.1', bytes.slice(0, -5)));
    expect(torn.recovered.records).toEqual(votes(1, 2));
    const offset = bytes.length - 10;
    await expect(openOn(await withFile(disk, 'segment.1', bytes.with(offset, 1)))).rejects.toThrow(
      /^data\/segment\.1 is corrupt at byte \d+: record checksum mismatch/,
    );
  });

  it('rejects a truncated segment that is not the last, and a missing segment', async () => {
    const disk = memoryDisk();
    await write(disk, 1, 5);
    await write(disk, 6, 5);
    const [first = '', last = ''] = (await disk.list('data')).toSorted();
    const truncated = await withFile(disk, first, bytesOf(disk, first).slice(0, 300));
    await expect(openOn(truncated)).rejects.toThrow(
      /segment\.1 is corrupt at byte \d+: it ends after 2 records, but data\/segment\.2 starts after record 4/,
    );
    const lastSegmentOnly = memoryDisk({ files: [[`data/${last}`, bytesOf(disk, last)]] });
    await expect(openOn(lastSegmentOnly)).rejects.toThrow(
      'segment.2 is corrupt at byte 0: the preceding segment is missing',
    );
  });

  it('rejects a log whose snapshot is missing', async () => {
    const disk = memoryDisk();
    const storage = await openOn(disk);
    await takeSnapshot(storage, 7, Uint8Array.of(7));
    storage.checkpoint([]);
    await storage.close();
    const segment = (await disk.list('data')).find((name) => name.startsWith('segment')) as string;
    const files = [[`data/${segment}`, bytesOf(disk, segment)]] as const;
    await expect(openOn(memoryDisk({ files }))).rejects.toThrow('the snapshot up to slot 7 is missing');
  });

  it.each([
    ['other-node', { node: 'a2' }, 'belongs to a1, not to a2'],
    ['other-cluster', { cluster: { ...cluster, name: 'shop' } }, 'not to shop'],
    ['other-configuration', { configuration: 2 }, 'different members or cluster settings'],
    ['other-configuration', { cluster: clusterOf(['a2', 'a1', 'a3']) }, 'with the original member list'],
  ])(
    'rejects the data directory of another node, cluster or configuration: %s',
    async (code, options, message) => {
      const disk = memoryDisk();
      await write(disk, 1, 1);
      await expect(openOn(disk, options)).rejects.toMatchObject({
        code,
        message: expect.stringContaining(message),
      });
    },
  );

  it('reports a record written by a newer release as a version mismatch, not as corruption', async () => {
    const disk = memoryDisk();
    await write(disk, 1, 1);
    const newerFormat = Buffer.concat([bytesOf(disk, 'segment.1'), frame(Uint8Array.of(77, 1))]);
    await expect(openOn(await withFile(disk, 'segment.1', newerFormat))).rejects.toMatchObject({
      code: 'other-version',
      message: expect.stringContaining('unknown record kind 77'),
    });
  });
});

it('on real files, the log is locked but can be inspected, and a replaced snapshot stays readable', async () => {
  const dir = mkdtempSync(join(tmpdir(), 'synod-log-'));
  try {
    const storage = await openOn(nodeDisk as MemoryDisk, { folder: dir });
    await expect(openOn(nodeDisk as MemoryDisk, { folder: dir })).rejects.toMatchObject({ code: 'locked' });
    storage.append(votes(1, 3));
    await takeSnapshot(storage, 1, Uint8Array.of(1));
    const old = await storage.readSnapshot();
    await takeSnapshot(storage, 2, Uint8Array.of(2));
    expect(await old?.read(0, 9)).toEqual(Uint8Array.of(1));
    await old?.close();
    await storage.close();
    expect(readdirSync(dir).toSorted()).toEqual(['segment.1', 'snapshot.5']);
    const { logs, damage } = await inspectLogs(dir);
    expect(damage).toEqual([]);
    expect(logs.at(-1)).toMatchObject({
      node: 'a1',
      snapshot: { slot: 2, size: 1 },
      records: votes(1, 3),
      position: 3,
    });
    truncateSync(join(dir, 'snapshot.5'), 100);
    expect((await inspectLogs(dir)).damage[0]).toMatchObject({ code: 'damaged-snapshot' });
  } finally {
    rmSync(dir, { recursive: true });
  }
});
