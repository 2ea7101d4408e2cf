import { randomUUID } from 'node:crypto';
import type { LogRecord } from '@synod/replica';
import type { AcquaintanceRecord } from '@synod/roles';
import type { Beginning } from './configuration/configuration.js';
import type { LogStore, SnapshotPlace, SnapshotWriter, StoredSnapshot } from './log-store.js';
import type { FirstRecords } from './storage/open-log-storage.js';

/** A disk in memory for one member. It outlives the member, so that this one can start again in one process. */
export interface MemoryLogDisk {
  /** Opens it as a disk is opened after a crash: with all that was synced, and nothing else. */
  open(): LogStore;
  /**
   * The disk of a log that goes on with this one: a new one for each number, if `first` says how it begins. Without it, the
   * members of the log cannot change.
   */
  later?(first?: FirstRecords): MemoryLogDisk | undefined;
  readonly beginning?: Beginning | undefined;
}

interface Snapshot extends SnapshotPlace {
  readonly bytes: Uint8Array;
}

/** Makes a disk in memory: for tests, and for members that may forget everything when the process ends. */
export function memoryLogDisk(): MemoryLogDisk {
  return diskFor({ identity: randomUUID(), acquaintances: [] });
}

function diskFor({
  identity,
  beginning,
  ...first
}: Omit<FirstRecords, 'beginning'> & Partial<FirstRecords>): MemoryLogDisk {
  const acquaintances: AcquaintanceRecord[] = [...first.acquaintances];
  let next: MemoryLogDisk | undefined;
  let records: LogRecord[] = [];
  let position = 0;
  let latest: Snapshot | undefined;
  let lives = 0;
  const open = (): LogStore => {
    let met: AcquaintanceRecord[] = [];
    let added: LogRecord[] = [];
    let isNewSegment = false;
    lives += 1;
    const life = lives;
    return {
      beginning,
      recovered: { snapshot: latest && { slot: latest.slot, index: latest.index }, records: [...records] },
      origin: {
        identity,
        acquaintances: [...acquaintances],
        get position() {
          return position;
        },
        remember: (record) => void met.push(record),
      },
      append(more) {
        for (const record of more) added.push(record);
      },
      async sync() {
        const writing = { met, added, isNewSegment };
        [met, added, isNewSegment] = [[], [], false];
        // A real disk takes a while, too.
        await new Promise((resolve) => {
          setImmediate(resolve);
        });
        // What a crash has interrupted is lost.
        if (life !== lives) return;
        acquaintances.push(...writing.met);
        position += writing.added.length;
        if (writing.isNewSegment) records = writing.added;
        else for (const record of writing.added) records.push(record);
      },
      checkpoint(all) {
        added = [...all];
        isNewSegment = true;
      },
      writeSnapshot: async (place) =>
        snapshotWriter((bytes) => {
          latest = { ...place, bytes };
        }),
      readSnapshot: async () => latest && stored(latest),
      close: async () => {},
    };
  };
  return {
    open,
    beginning,
    later(given) {
      if (given !== undefined) next = diskFor(given);
      return next;
    },
  };
}

function snapshotWriter(commit: (bytes: Uint8Array) => void): SnapshotWriter {
  const chunks: Uint8Array[] = [];
  return {
    write: async (chunk) => void chunks.push(Uint8Array.from(chunk)),
    commit: async () => commit(Buffer.concat(chunks)),
    discard: async () => {},
  };
}

function stored({ slot, index, bytes }: Snapshot): StoredSnapshot {
  return {
    slot,
    index,
    size: bytes.length,
    read: async (from, length) => bytes.subarray(from, from + length),
    close: async () => {},
  };
}
