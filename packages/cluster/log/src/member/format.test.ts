import type { LogRecord } from '@synod/replica';
import { clusterOf } from '@synod/roles';
import { type MemoryDisk, memoryDisk } from '@synod/runtime';
import { expect, test } from 'vitest';
import { readSegmentHeader } from '../storage/member-disk.js';
import { openLogStorage } from '../storage/open.js';
import { listLogFiles } from '../storage/recover.js';
import { applicationFormat, FormatVersion } from './format.js';

/** A vote for a command whose only byte is the format version that it needs. */
function vote(slot: number, format = 1): LogRecord {
  return {
    type: 'vote',
    bal: 0,
    slot,
    chosen: 0,
    batch: { bal: 0, slot, commands: [Uint8Array.of(format)] },
  };
}

const openStore = (disk: MemoryDisk) =>
  openLogStorage({ folder: 'data', node: 'a1', cluster: clusterOf(['a1']), disk });

async function start(disk: MemoryDisk) {
  const store = await openStore(disk);
  const state = { format: 1 };
  const lines: unknown[] = [];
  const application = { ofCommand: (command: Uint8Array) => command[0], ofState: () => state.format };
  const format = new FormatVersion({ [applicationFormat]: application }, ({ fields }) => lines.push(fields));
  format.open(store);
  const append = (...records: LogRecord[]) => {
    format.beforeAppend(records);
    store.append(records);
    return store.sync();
  };
  const snapshot = async (slot: number) => {
    await (await store.writeSnapshot({ slot, index: slot })).commit();
    format.onSnapshot(store, slot);
    store.checkpoint([]);
    await store.sync();
  };
  return { store, state, format, lines, append, snapshot };
}

/** The field of the last segment's header that releases up to 1.5.0 require to be 1. */
async function segmentVersion(disk: MemoryDisk) {
  const logDir = { disk, folder: 'data' };
  return (await readSegmentHeader(logDir, (await listLogFiles(logDir)).segments.at(-1) ?? 0))?.['segment'];
}

test.each([true, false])(
  'no crash leaves a record without its version in the header (renamed: %s)',
  async (renamed) => {
    const outcomes = new Set<string>();
    for (let steps = 0, isDone = false; !isDone; steps += 1) {
      let remaining = Infinity;
      const disk = memoryDisk({
        fault() {
          if ((remaining -= 1) < 0) throw new Error('killed');
          return undefined;
        },
      });
      const { append } = await start(disk);
      await append(vote(1));
      remaining = steps;
      isDone = await append(vote(2), vote(3, 6)).then(
        () => true,
        () => false,
      );
      remaining = Infinity;
      const crashed = disk.crashed({ kept: Infinity, renamed });
      outcomes.add(
        `${await segmentVersion(crashed)} with ${(await openStore(crashed)).recovered.records.length} records`,
      );
    }
    expect([...outcomes]).toEqual(['1 with 1 records', '6 with 3 records']);
  },
);

test('only a snapshot in the new format admits earlier releases again, and the version stays', async () => {
  const disk = memoryDisk();
  const { store, state, format, lines, append, snapshot } = await start(disk);
  await append(vote(1), vote(2, 6));
  expect(format.onApplied(store, 1)).toBe(false);
  format.report();
  state.format = 6;
  expect([format.onApplied(store, 2), format.onApplied(store, 3)]).toEqual([true, false]);
  await snapshot(1);
  expect([await segmentVersion(disk), format.oldestRelease]).toEqual([6, '1.6.0']);
  await snapshot(2);
  await append(vote(4, 6), vote(5, 3));
  format.report();
  format.report();
  expect(await segmentVersion(disk)).toBe(1);
  expect(lines).toEqual([
    { version: 6, oldestRelease: '1.6.0' },
    { version: 6, oldestRelease: '1.5.0' },
  ]);
  await store.close();
  expect((await start(disk)).format).toMatchObject({ version: 6, oldestRelease: '1.5.0' });
});

test('a record that an earlier release has stored raises the version at the next start, unless a snapshot covers it', async () => {
  for (const isCovered of [false, true]) {
    const disk = memoryDisk();
    const earlier = await openStore(disk);
    earlier.append([vote(1, 6)]);
    if (isCovered) await (await earlier.writeSnapshot({ slot: 1, index: 1 })).commit();
    await earlier.close();
    await (await start(disk)).append(vote(2));
    expect(await segmentVersion(disk)).toBe(isCovered ? 1 : 6);
  }
});

test('the log of the next configuration inherits a raised version', async () => {
  const { format, append } = await start(memoryDisk());
  await append(vote(1, 5));
  const disk = memoryDisk();
  const next = await openStore(disk);
  format.open(next);
  next.append([vote(1)]);
  await next.sync();
  expect(await segmentVersion(disk)).toBe(5);
});

test.each([false, true])(
  'a later format is refused, with its version (after a snapshot: %s)',
  async (hasSnapshot) => {
    const disk = memoryDisk();
    const { store, state, format, append, snapshot } = await start(disk);
    await append(vote(1, 7));
    state.format = 7;
    format.onApplied(store, 1);
    if (hasSnapshot) await snapshot(1);
    await store.close();
    await expect(openStore(disk)).rejects.toMatchObject({
      code: 'other-version',
      message: expect.stringContaining('format version is 7'),
    });
  },
);
