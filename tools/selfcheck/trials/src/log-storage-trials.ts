import { isDeepStrictEqual } from 'node:util';
import { type LogStorage, openLogStorage } from '@synod/log';
import { clusterOf } from '@synod/roles';
import { type DiskLedger, type LedgerEntry, type MemoryDisk, openLedger } from '@synod/runtime';
import type { TriedStorage, Written } from './storage-trial.js';

type LogRecord = LogStorage['recovered']['records'][number];

interface WrittenLog extends Written {
  /** The last slot of the latest snapshot that was begun, and of the latest one that was acknowledged. */
  begun: number;
  snapshot: number;
}

const logFolder = 'data';

/** Opens the storage of a member on a disk, as a member does that starts there. Segments are short, so that there are many. */
function openLogOn(disk: MemoryDisk): Promise<LogStorage> {
  return openLogStorage({
    disk,
    folder: logFolder,
    node: 'a1',
    cluster: clusterOf(['a1', 'a2', 'a3']),
    segmentBytes: 800,
  });
}

/** A member writes a vote for each slot. Its commands are zeros to a good part, as binary ones are. */
function voteFor(slot: number): LogRecord {
  const commands = Array.from({ length: slot % 3 }, (_, at) => new Uint8Array(3 * at).fill(at, 0, at));
  return { type: 'vote', bal: 300, slot, batch: { bal: 300, slot, commands }, chosen: slot - 1 };
}

/** The state of a program that has executed so many slots. */
function stateAt(slot: number): Uint8Array {
  return new Uint8Array(slot + 20).fill(slot, 0, slot);
}

/**
 * The storage of a member of a replicated log. The member votes, syncs, takes a snapshot now and then, begins a new segment after it, and
 * is started again.
 */
export const logStorage: TriedStorage<WrittenLog> = {
  name: 'log: ',
  folder: logFolder,
  damage: ['damaged-ledger', 'damaged-snapshot'],
  nothing: { appended: 0, acknowledged: 0, begun: 0, snapshot: 0 },
  async use(disk, slots, written, rest) {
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
        await rest();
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
    return (await problemIn(storage, written)) ?? { ...written, snapshot: snapshot?.slot ?? 0, acknowledged };
  },
};

async function acknowledge(storage: LogStorage, written: WrittenLog): Promise<void> {
  const upTo = written.appended;
  await storage.sync();
  written.acknowledged = upTo;
}

/** Takes a snapshot of all but the last slots. The checkpoint rewrites a tail of one vote, and leaves a longer one in place. */
async function takeSnapshot(storage: LogStorage, written: WrittenLog, tail: number): Promise<void> {
  const slot = written.appended - tail;
  written.begun = slot;
  const writer = await storage.writeSnapshot({ slot, index: 2 * slot });
  await writer.write(stateAt(slot));
  await writer.commit();
  written.snapshot = slot;
  storage.checkpoint(Array.from({ length: tail }, (_, at) => voteFor(slot + 1 + at)));
}

/** Compares what a member finds with what was written. @returns what is wrong, in words; undefined if nothing is */
async function problemIn(storage: LogStorage, written: WrittenLog): Promise<string | undefined> {
  const { snapshot, records } = storage.recovered;
  const base = snapshot?.slot ?? 0;
  if (base < written.snapshot) return `the snapshot of ${written.snapshot} slots is gone`;
  if (base > written.begun) return `there is a snapshot of ${base} slots`;
  let last = base;
  for (const record of records) {
    // It stands for the votes of the segments that were dropped.
    if (isDeepStrictEqual(record, { type: 'promise', bal: 300 })) continue;
    const slot = record.type === 'vote' ? record.slot : 0;
    if (!isDeepStrictEqual(record, voteFor(slot))) return `a record is ${JSON.stringify(record)}`;
    if (slot > last + 1) return `the vote for slot ${last + 1} is gone`;
    last = Math.max(last, slot);
  }
  if (last < written.acknowledged) return `the vote for slot ${last + 1} is gone`;
  if (last > written.appended) return `there is a vote for slot ${last}`;
  const stored = await storage.readSnapshot();
  const state = (await stored?.read(0, 1000)) ?? new Uint8Array();
  await stored?.close();
  return base === 0 || Buffer.compare(state, stateAt(base)) === 0
    ? undefined
    : 'the state in the snapshot differs';
}

const folder = 'data';

/** Opens the ledger on a disk, as a node does that starts there. */
function openOn(disk: MemoryDisk): Promise<DiskLedger> {
  return openLedger(folder, { cluster: 'synod', node: 'a1', disk });
}

/** Entries as roles write them: ballots go up, and are begun, promised and voted in. */
export function entryAt(index: number): LedgerEntry {
  const bal = Math.floor(index / 3);
  const instance = bal % 2 === 0 ? 'law' : 'bill';
  if (index % 3 === 0) return { instance, record: { type: 'ballot', bal } };
  if (index % 3 === 1) return { instance, record: { type: 'promise', bal } };
  return { instance, record: { type: 'vote', bal, val: bal % 4 < 2 ? 'A' : 'K' } };
}

/** In what entries that were found differ from those that were written. */
export function difference(found: readonly LedgerEntry[]): string | undefined {
  const index = found.findIndex((entry, at) => !isSame(entry, entryAt(at)));
  return index === -1 ? undefined : `record ${index + 1} is ${JSON.stringify(found[index])}`;
}

function isSame(one: LedgerEntry, other: LedgerEntry): boolean {
  const [a, b] = [one.record, other.record];
  if (one.instance !== other.instance || a.type !== b.type || a.bal !== b.bal) return false;
  return a.type !== 'vote' || b.type !== 'vote' || a.val === b.val;
}

/** After so many records, the node is started again: its ledger is written anew. */
const many = 100;

/** The ledger of a node, to which records are written one after another, each synced by itself. */
export const ledger: TriedStorage<Written> = {
  name: '',
  folder,
  damage: ['damaged-ledger'],
  nothing: { appended: 0, acknowledged: 0 },
  async use(disk, records, written, rest) {
    let open = await openOn(disk);
    try {
      while (written.appended < records) {
        open.append(entryAt(written.appended));
        written.appended += 1;
        await open.sync();
        written.acknowledged = written.appended;
        if (written.appended === Math.min(many, records)) {
          await open.close();
          open = await openOn(disk);
        }
        await rest();
      }
    } finally {
      await open.close().catch(() => {});
    }
  },
  async open(disk, { appended, acknowledged }) {
    const { entries } = await openOn(disk);
    const wrong = difference(entries);
    if (wrong !== undefined) return wrong;
    const gone = acknowledged - entries.length;
    if (gone > 0) return `${gone} acknowledged are gone`;
    // The one that was being written may be there, if all of it is.
    return entries.length > appended
      ? `there are ${entries.length}`
      : { appended, acknowledged: entries.length };
  },
};
