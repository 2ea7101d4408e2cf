import { type DiskLedger, type LedgerEntry, type MemoryDisk, openLedger } from '@synod/runtime';
import type { StorageUnderTest, WriteProgress } from './recovery.js';

const dir = 'data';

/** Opens a node's write-ahead log (WAL) as on startup. */
function openLedgerOn(disk: MemoryDisk): Promise<DiskLedger> {
  return openLedger(dir, { cluster: 'synod', node: 'a1', disk });
}

/** Returns one entry of a realistic sequence: a ballot, a promise and a vote record for each successive ballot. */
export function entryAt(index: number): LedgerEntry {
  const bal = Math.floor(index / 3);
  // Alternate between two Paxos instances, whose names are arbitrary.
  const instance = bal % 2 === 0 ? 'law' : 'bill';
  if (index % 3 === 0) return { instance, record: { type: 'ballot', bal } };
  if (index % 3 === 1) return { instance, record: { type: 'promise', bal } };
  return { instance, record: { type: 'vote', bal, val: bal % 4 < 2 ? 'A' : 'K' } };
}

/** Describes the first recovered entry that differs from the one that was written. */
export function firstMismatch(recovered: readonly LedgerEntry[]): string | undefined {
  const index = recovered.findIndex((entry, i) => !isSame(entry, entryAt(i)));
  return index === -1
    ? undefined
    : `record ${index + 1} was recovered as ${JSON.stringify(recovered[index])}`;
}

function isSame(left: LedgerEntry, right: LedgerEntry): boolean {
  const [a, b] = [left.record, right.record];
  if (left.instance !== right.instance || a.type !== b.type || a.bal !== b.bal) return false;
  return a.type !== 'vote' || b.type !== 'vote' || a.val === b.val;
}

/** The node restarts after this many records, which rewrites its WAL. */
const recordsBeforeRestart = 100;

/** The WAL of a single-decree node. The workload appends and syncs one record at a time. */
export const walStorage: StorageUnderTest<WriteProgress> = {
  name: '',
  folder: dir,
  corruptionCodes: ['damaged-ledger'],
  initial: { appended: 0, acknowledged: 0 },
  async write(disk, records, written, afterRecord) {
    let wal = await openLedgerOn(disk);
    try {
      while (written.appended < records) {
        wal.append(entryAt(written.appended));
        written.appended += 1;
        await wal.sync();
        written.acknowledged = written.appended;
        if (written.appended === Math.min(recordsBeforeRestart, records)) {
          await wal.close();
          wal = await openLedgerOn(disk);
        }
        await afterRecord();
      }
    } finally {
      await wal.close().catch(() => {});
    }
  },
  async open(disk, { appended, acknowledged }) {
    const { entries } = await openLedgerOn(disk);
    const mismatch = firstMismatch(entries);
    if (mismatch !== undefined) return mismatch;
    const lost = acknowledged - entries.length;
    if (lost > 0) return `${lost} acknowledged records were lost`;
    // The record that was being written may survive, provided that it is complete.
    return entries.length > appended
      ? `${entries.length} records were recovered, more than were written`
      : { appended, acknowledged: entries.length };
  },
};
