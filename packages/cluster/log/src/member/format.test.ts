import type { LogRecord } from '@synod/replica';
import { clusterOf } from '@synod/roles';
import { type MemoryDisk, memoryDisk } from '@synod/runtime';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { readSegmentHeader } from '../storage/member-disk.js';
import { openLogStorage } from '../storage/open.js';
import { listLogFiles } from '../storage/recover.js';
import { FormatVersion } from './format.js';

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

const openStore = (disk: MemoryDisk, segmentBytes = 2 ** 26) =>
  openLogStorage({ folder: 'data', node: 'a1', cluster: clusterOf(['a1']), disk, segmentBytes });

async function start(disk: MemoryDisk, segmentBytes?: number) {
  const store = await openStore(disk, segmentBytes);
  const state = { format: 1, isSwitching: false };
  const lines: unknown[] = [];
  const application = {
    ofCommand: (command: Uint8Array) => command[0],
    ofState: () => state.format,
    isSwitching: () => state.isSwitching,
  };
  const format = new FormatVersion(application, store, ({ fields }) => lines.push(fields));
  const append = (...records: LogRecord[]) => {
    format.beforeAppend(records);
    store.append(records);
    return store.sync();
  };
  const snapshot = async (slot: number, ...rest: LogRecord[]) => {
    await (await store.writeSnapshot({ slot, index: slot })).commit();
    format.onSnapshot(slot);
    store.checkpoint(rest);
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
        `${String(await segmentVersion(crashed))} with ${(await openStore(crashed)).recovered.records.length} records`,
      );
    }
    expect([...outcomes]).toEqual(['1 with 1 records', '6 with 3 records']);
  },
);

test('only a snapshot in the new format admits earlier releases again, and the version stays', async () => {
  const disk = memoryDisk();
  const { store, state, format, lines, append, snapshot } = await start(disk);
  await append(vote(1), vote(2, 6));
  format.onApplied(1);
  expect(format.wantsSnapshot).toBe(false);
  format.report();
  state.format = 6;
  format.onApplied(2);
  expect(format.wantsSnapshot).toBe(true);
  await snapshot(1);
  expect([await segmentVersion(disk), format.oldestRelease]).toEqual([6, '1.6.0']);
  await snapshot(2);
  await append(vote(4, 6), vote(5, 3));
  format.report();
  format.report();
  expect([await segmentVersion(disk), format.wantsSnapshot]).toEqual([1, false]);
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

test('after a restart, a snapshot from before the record keeps the segment raised', async () => {
  const disk = memoryDisk();
  const first = await start(disk);
  await first.append(vote(1), vote(2, 6));
  await first.store.close();
  const second = await start(disk);
  second.state.format = 6;
  second.format.onApplied(2);
  await second.snapshot(1, vote(2, 6));
  await second.store.close();
  const third = await start(disk);
  expect(third.store).toMatchObject({ format: { segment: 6, format: 6 } });
  await third.snapshot(1, vote(2, 6));
  expect(await segmentVersion(disk)).toBe(6);
});

test('whatever the order of switches, snapshots and crashes, no record is lost or left unguarded', async () => {
  const steps = fc.array(fc.constantFrom('write', 'switch', 'apply', 'snapshot', 'crash'), {
    maxLength: 30,
    size: 'max',
  });
  await fc.assert(
    fc.property(steps, fc.constantFrom(1, 1e6), async (names, segmentBytes) => {
      let disk = memoryDisk();
      let member = await start(disk, segmentBytes);
      const formats: number[] = [];
      const after = (slot: number) => formats.map((format, i) => vote(i + 1, format)).slice(slot);
      let [applied, covered] = [0, 0];
      for (const name of [...names, 'crash']) {
        if (name === 'write' || name === 'switch') {
          formats.push(name === 'write' ? 1 : Math.min(6, Math.max(2, ...formats) + 1));
          await member.append(...after(formats.length - 1));
        } else if (name === 'apply') applied = Math.min(applied + 1, formats.length);
        else if (name === 'snapshot' && applied > covered)
          await member.snapshot((covered = applied), ...after(applied));
        else if (name === 'crash')
          [member, applied] = [await start((disk = disk.crashed()), segmentBytes), covered];
        member.state.format = Math.max(1, ...formats.slice(0, applied));
        member.format.onApplied(applied);
        const refusedBelow = Math.max(Number(await segmentVersion(disk)), ...formats.slice(0, covered));
        expect(refusedBelow).toBeGreaterThanOrEqual(Math.max(...formats));
      }
      const slots = member.store.recovered.records.flatMap((record) =>
        record.type === 'vote' && record.slot > covered ? [record.slot] : [],
      );
      expect([...new Set(slots)]).toEqual(formats.map((_, i) => i + 1).slice(covered));
    }),
    { numRuns: 100 },
  );
});

test('a switch that is cancelled leaves the version as it was', async () => {
  const { state, format, append, snapshot } = await start(memoryDisk());
  await append(vote(1, 5));
  state.isSwitching = true;
  format.onApplied(1);
  expect(format).toMatchObject({ version: 5, oldestRelease: '1.6.0', wantsSnapshot: false });
  state.isSwitching = false;
  expect(format.wantsSnapshot).toBe(true);
  await snapshot(1);
  expect(format).toMatchObject({ version: 1, oldestRelease: '1.0.0', wantsSnapshot: false });
});

test('if a long log follows the snapshot, a second one replaces the raised segment', async () => {
  const { state, format, append, snapshot } = await start(memoryDisk());
  const large = (slot: number): LogRecord => ({
    type: 'learned',
    slot,
    batch: { bal: 0, slot, commands: [new Uint8Array(5e6)] },
  });
  await append(vote(1, 6), large(2));
  state.format = 6;
  format.onApplied(2);
  await snapshot(1, large(2));
  expect(format).toMatchObject({ oldestRelease: '1.6.0', wantsSnapshot: true });
  await append(large(3));
  await snapshot(2, large(3));
  expect(format).toMatchObject({ oldestRelease: '1.5.0', wantsSnapshot: false });
});

test.each([false, true])(
  'a later format is refused, with its version (after a snapshot: %s)',
  async (hasSnapshot) => {
    const disk = memoryDisk();
    const { store, state, format, append, snapshot } = await start(disk);
    await append(vote(1, 7));
    state.format = 7;
    format.onApplied(1);
    if (hasSnapshot) await snapshot(1);
    await store.close();
    await expect(openStore(disk)).rejects.toMatchObject({
      code: 'other-version',
      message: expect.stringContaining('format version is 7'),
    });
  },
);
