import type { HandshakeRecord, LedgerRecord } from '@synod/roles';

/** A write-ahead log (WAL) record and the name of its Paxos instance. */
export interface LedgerEntry {
  readonly instance: string;
  readonly record: LedgerRecord;
}

/** A WAL's unique ID and the records of its handshakes with peers. Peers use both to detect a lost or rolled-back WAL. */
export interface LedgerOrigin {
  readonly identity: string;
  /** The handshake records that the WAL contained when it was opened. */
  readonly acquaintances: readonly HandshakeRecord[];
  /** The number of entries ever made durable. Compaction does not lower it. */
  readonly position: number;
  /** Queues a handshake record for the next sync. */
  remember(record: HandshakeRecord): void;
}

/** A node's write-ahead log (WAL). */
export interface Ledger {
  /** The entries that the WAL contained when it was opened, in order. */
  readonly entries: readonly LedgerEntry[];
  /** The WAL's identity. If it is omitted, the caller must ensure that the node has never lost its WAL. */
  readonly origin?: LedgerOrigin;
  /**
   * Queues an entry for the next sync.
   *
   * @throws RuntimeError if the entry or the write backlog is too large
   */
  append(entry: LedgerEntry): void;
  /**
   * Writes all queued entries, and waits until they would survive a crash of the machine. Calls made during a sync
   * share the next one.
   *
   * @throws RuntimeError if the disk is full or fails. Every later sync then throws too
   */
  sync(): Promise<void>;
  /**
   * Discards obsolete entries if the file has grown large. Call it only after the trace events for all synced entries
   * have been written. Entries that are not yet synced are kept.
   */
  compactIfLarge?(): Promise<void>;
  close(): Promise<void>;
}

/** The maximum size of a WAL file. No larger file is read or written. */
export const maxLedgerBytes: number = 1024 ** 3;

/** The maximum write backlog. If the disk falls further behind, the node stops before it runs out of memory. */
export const maxBacklogBytes: number = 256 * 1024 ** 2;

/** The size of each write to the operating system, unless a single entry is larger. */
export const writeChunkBytes: number = 1024 ** 2;

/** The default size in bytes above which a WAL is compacted. */
export const defaultCompactAtBytes: number = 16 * 1024 ** 2;
