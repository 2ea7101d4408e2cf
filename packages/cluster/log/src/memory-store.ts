import { randomUUID } from 'node:crypto';
import type { LogRecord } from '@synod/replica';
import type { HandshakeRecord } from '@synod/roles';
import type { ConfigurationStart } from './configuration/configuration.js';
import type { InitialRecords } from './storage/open.js';
import type { LogStore, SnapshotMeta, SnapshotWriter, StoredSnapshot } from './store.js';

/** An in-memory disk for one member. It outlives the member, which can therefore be restarted within one process. */
export interface MemoryLogDisk {
  /** Opens the disk as if after a crash: only synced data is recovered. */
  open(): LogStore;
  /**
   * Returns the disk for the next cluster configuration (after a membership change), and creates it if `initial` is
   * given. Without this method, the membership cannot change.
   */
  later?(initial?: InitialRecords): MemoryLogDisk | undefined;
  /** The starting point of this disk's log after a membership change. Undefined in the first configuration. */
  readonly beginning?: ConfigurationStart | undefined;
}

interface Snapshot extends SnapshotMeta {
  readonly bytes: Uint8Array;
}

/** Creates an in-memory disk, for tests and for members that may lose everything when the process exits. */
export function memoryLogDisk(): MemoryLogDisk {
  return createDisk({ identity: randomUUID(), acquaintances: [] });
}

function createDisk({
  identity,
  beginning: logStart,
  acquaintances: initialHandshakeRecords,
}: Omit<InitialRecords, 'beginning'> & Partial<InitialRecords>): MemoryLogDisk {
  const handshakeRecords: HandshakeRecord[] = [...initialHandshakeRecords];
  let next: MemoryLogDisk | undefined;
  let records: LogRecord[] = [];
  let position = 0;
  let latest: Snapshot | undefined;
  let incarnations = 0;
  const open = (): LogStore => {
    let addedHandshakeRecords: HandshakeRecord[] = [];
    let addedRecords: LogRecord[] = [];
    let isNewSegment = false;
    incarnations += 1;
    const incarnation = incarnations;
    return {
      beginning: logStart,
      recovered: { snapshot: latest && { slot: latest.slot, index: latest.index }, records: [...records] },
      origin: {
        identity,
        acquaintances: [...handshakeRecords],
        get position() {
          return position;
        },
        remember: (record) => void addedHandshakeRecords.push(record),
      },
      append(appended) {
        for (const record of appended) addedRecords.push(record);
      },
      async sync() {
        const writing = { handshakeRecords: addedHandshakeRecords, added: addedRecords, isNewSegment };
        [addedHandshakeRecords, addedRecords, isNewSegment] = [[], [], false];
        // A real sync is asynchronous too.
        await new Promise((resolve) => {
          setImmediate(resolve);
        });
        // A sync that a crash interrupted is lost.
        if (incarnation !== incarnations) return;
        handshakeRecords.push(...writing.handshakeRecords);
        position += writing.added.length;
        if (writing.isNewSegment) records = writing.added;
        else for (const record of writing.added) records.push(record);
      },
      checkpoint(checkpointRecords) {
        addedRecords = [...checkpointRecords];
        isNewSegment = true;
      },
      writeSnapshot: async (meta) =>
        createSnapshotWriter((bytes) => {
          latest = { ...meta, bytes };
        }),
      readSnapshot: async () => latest && toStoredSnapshot(latest),
      close: async () => {},
    };
  };
  return {
    open,
    beginning: logStart,
    later(initialRecords) {
      if (initialRecords !== undefined) next = createDisk(initialRecords);
      return next;
    },
  };
}

function createSnapshotWriter(commit: (bytes: Uint8Array) => void): SnapshotWriter {
  const chunks: Uint8Array[] = [];
  return {
    write: async (chunk) => void chunks.push(Uint8Array.from(chunk)),
    commit: async () => commit(Buffer.concat(chunks)),
    discard: async () => {},
  };
}

function toStoredSnapshot({ slot, index, bytes }: Snapshot): StoredSnapshot {
  return {
    slot,
    index,
    size: bytes.length,
    read: async (from, length) => bytes.subarray(from, from + length),
    close: async () => {},
  };
}
