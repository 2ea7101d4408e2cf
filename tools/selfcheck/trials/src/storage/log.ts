import { isDeepStrictEqual } from 'node:util';
import { type LogStorage, openLogStorage } from '@synod/log/internal';
import { clusterOf } from '@synod/roles';
import type { MemoryDisk } from '@synod/runtime';
import type { StorageUnderTest, WriteProgress } from './recovery.js';

type LogRecord = LogStorage['recovered']['records'][number];

interface LogWriteProgress extends WriteProgress {
  /** The last slot of the latest snapshot that was started. */
  startedSnapshot: number;
  /** The last slot of the latest snapshot that was committed. */
  snapshot: number;
}

const dataDir = 'data';

/** Opens a member's storage as the member does at startup. Segments are small, so that the test covers many of them. */
function openLogOn(disk: MemoryDisk): Promise<LogStorage> {
  return openLogStorage({
    disk,
    folder: dataDir,
    node: 'a1',
    cluster: clusterOf(['a1', 'a2', 'a3']),
    segmentBytes: 800,
  });
}

/** The vote for a slot. Its commands contain many zeros, as binary commands do. */
function voteFor(slot: number): LogRecord {
  const commands = Array.from({ length: slot % 3 }, (_, i) => new Uint8Array(3 * i).fill(i, 0, i));
  return { type: 'vote', bal: 300, slot, batch: { bal: 300, slot, commands }, chosen: slot - 1 };
}

/** The application state after executing `slot` slots. */
function stateAt(slot: number): Uint8Array {
  return new Uint8Array(slot + 20).fill(slot, 0, slot);
}

/**
 * The storage of a replicated-log member. The workload appends votes, syncs, periodically takes a snapshot and
 * compacts the log, and restarts.
 */
export const logStorage: StorageUnderTest<LogWriteProgress> = {
  name: 'log: ',
  folder: dataDir,
  corruptionCodes: ['damaged-ledger', 'damaged-snapshot'],
  initial: { appended: 0, acknowledged: 0, startedSnapshot: 0, snapshot: 0 },
  async write(disk, slots, written, afterRecord) {
    let storage = await openLogOn(disk);
    try {
      for (let slot = 1; slot <= slots; slot += 1) {
        written.appended = slot;
        storage.append([voteFor(slot)]);
        if (slot % 2 === 0) await acknowledge(storage, written);
        if (slot % 6 === 3) await takeSnapshot(storage, written, slot % 12 === 3 ? 1 : 3);
        if (slot % 6 === 5) {
          await storage.close();
          storage = await openLogOn(disk);
        }
        await afterRecord();
      }
      await acknowledge(storage, written);
    } finally {
      await storage.close().catch(() => {});
    }
  },
  async open(disk, written) {
    const storage = await openLogOn(disk);
    const { snapshot, records } = storage.recovered;
    const votes = records.map((record) => (record.type === 'vote' ? record.slot : 0));
    const acknowledged = Math.max(written.acknowledged, ...votes);
    return (
      (await checkRecovered(storage, written)) ?? { ...written, snapshot: snapshot?.slot ?? 0, acknowledged }
    );
  },
};

/** Syncs the log, and records that all votes appended so far are durable. */
async function acknowledge(storage: LogStorage, written: LogWriteProgress): Promise<void> {
  const lastSlot = written.appended;
  await storage.sync();
  written.acknowledged = lastSlot;
}

/**
 * Takes a snapshot of all but the last `tail` slots, and compacts the log. If `tail` is 1, compaction copies the remaining
 * vote to a new segment. A longer tail stays in its existing segments.
 */
async function takeSnapshot(storage: LogStorage, written: LogWriteProgress, tail: number): Promise<void> {
  const slot = written.appended - tail;
  written.startedSnapshot = slot;
  const writer = await storage.writeSnapshot({ slot, index: 2 * slot });
  await writer.write(stateAt(slot));
  await writer.commit();
  written.snapshot = slot;
  storage.checkpoint(Array.from({ length: tail }, (_, i) => voteFor(slot + 1 + i)));
}

/**
 * Compares the recovered state with what was written.
 *
 * @returns a description of the first problem, if any
 */
async function checkRecovered(storage: LogStorage, written: LogWriteProgress): Promise<string | undefined> {
  const { snapshot, records } = storage.recovered;
  const base = snapshot?.slot ?? 0;
  if (base < written.snapshot) return `the snapshot of ${written.snapshot} slots was lost`;
  if (base > written.startedSnapshot) return `an unexpected snapshot of ${base} slots was recovered`;
  let last = base;
  for (const record of records) {
    // Compaction writes this promise record in place of the votes in the dropped segments.
    if (isDeepStrictEqual(record, { type: 'promise', bal: 300 })) continue;
    const slot = record.type === 'vote' ? record.slot : 0;
    if (!isDeepStrictEqual(record, voteFor(slot)))
      return `an unexpected record was recovered: ${JSON.stringify(record)}`;
    if (slot > last + 1) return `the vote for slot ${last + 1} was lost`;
    last = Math.max(last, slot);
  }
  if (last < written.acknowledged) return `the vote for slot ${last + 1} was lost`;
  if (last > written.appended) return `an unexpected vote for slot ${last} was recovered`;
  const stored = await storage.readSnapshot();
  const state = (await stored?.read(0, 1000)) ?? new Uint8Array();
  await stored?.close();
  return base === 0 || Buffer.compare(state, stateAt(base)) === 0
    ? undefined
    : 'the recovered snapshot differs from the one written';
}
