import type { LogRecord } from '@synod/replica';
import type { LedgerOrigin } from '@synod/runtime';
import type { ConfigurationStart } from './configuration/configuration.js';

/** The part of the log that a snapshot covers: its last slot and its last command index. */
export interface SnapshotMeta {
  readonly slot: number;
  readonly index: number;
}

/** An open snapshot. It stays readable when a newer one replaces it. */
export interface StoredSnapshot extends SnapshotMeta {
  /** The size in bytes. */
  readonly size: number;
  /** Reads `length` bytes at offset `from`, or fewer at the end. */
  read(from: number, length: number): Promise<Uint8Array>;
  close(): Promise<void>;
}

/** A snapshot that is being written. It takes effect only when it is committed. */
export interface SnapshotWriter {
  /** @param isUrgent whether to favour the throughput of the snapshot over the latency of the log's own syncs */
  write(chunk: Uint8Array, isUrgent?: boolean): Promise<void>;
  /** Makes the snapshot durable, and installs it as the latest snapshot. */
  commit(): Promise<void>;
  /** Abandons the snapshot. */
  discard(): Promise<void>;
}

/**
 * The storage of one member. After a disk failure, every call rejects with a RuntimeError, and the member must stop.
 */
export interface LogStore {
  /** What the disk contained when it was opened. The records are released at the first checkpoint. */
  readonly recovered: {
    readonly snapshot: SnapshotMeta | undefined;
    readonly records: readonly LogRecord[];
  };
  /** The point at which this log takes over from the previous configuration's log. Undefined in a cluster's first configuration. */
  readonly beginning?: ConfigurationStart | undefined;
  /** The identity of this write-ahead log, and the identity handshake records with which peers detect a lost WAL. */
  readonly origin: LedgerOrigin;
  /** Queues records for the next sync. The caller must bound the size of the backlog. */
  append(records: readonly LogRecord[]): void;
  /** Resolves when all appended records are durable. Calls made during a sync share the next one. */
  sync(): Promise<void>;
  /**
   * Compacts the log after a snapshot. These records and the latest snapshot supersede everything appended so far. A
   * store may replace its log with them (durably at the next sync), or keep the newest part of the log as it is.
   */
  checkpoint(records: readonly LogRecord[]): void;
  /** Starts writing a new snapshot. The previous snapshot stays valid until the new one is committed. */
  writeSnapshot(meta: SnapshotMeta): Promise<SnapshotWriter>;
  /** Opens the latest snapshot, or returns undefined if there is none. */
  readSnapshot(): Promise<StoredSnapshot | undefined>;
  close(): Promise<void>;
}
