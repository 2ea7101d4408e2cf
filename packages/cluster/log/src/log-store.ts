import type { LogRecord } from '@synod/replica';
import type { LedgerOrigin } from '@synod/runtime';
import type { Beginning } from './configuration/configuration.js';

/** How much of the log a snapshot stands for: so many slots, with so many commands. */
export interface SnapshotPlace {
  readonly slot: number;
  readonly index: number;
}

/** A snapshot that can be read. It stays readable while newer ones take its place. */
export interface StoredSnapshot extends SnapshotPlace {
  /** The number of bytes. */
  readonly size: number;
  /** Reads bytes from a place on: fewer than `length` only at the end. */
  read(from: number, length: number): Promise<Uint8Array>;
  close(): Promise<void>;
}

/** A snapshot that is being written. It counts only once it is whole and durable. */
export interface SnapshotWriter {
  /** @param isUrgent whether to favour the throughput of the snapshot over the latency of the log's own syncs */
  write(chunk: Uint8Array, isUrgent?: boolean): Promise<void>;
  /** Makes it durable, and the latest one. */
  commit(): Promise<void>;
  /** Gives it up. */
  discard(): Promise<void>;
}

/**
 * The disk of one member of a log. After a failure of the disk each call rejects with a RuntimeError, and the
 * member must end.
 */
export interface LogStore {
  /** Everything that the disk had when it was opened. The records are let go at the first checkpoint. */
  readonly recovered: {
    readonly snapshot: SnapshotPlace | undefined;
    readonly records: readonly LogRecord[];
  };
  /** The place at which it goes on with another log. Undefined for the first one of a cluster. */
  readonly beginning?: Beginning | undefined;
  /** The identity of this ledger, and its records about other members. */
  readonly origin: LedgerOrigin;
  /** Adds records that the next sync writes. The caller must bound how many bytes wait for it. */
  append(records: readonly LogRecord[]): void;
  /** Resolves when all that was added is durable. Calls during a sync share the next one. */
  sync(): Promise<void>;
  /**
   * Compacts the log after a snapshot. These records and the latest snapshot stand for everything that was appended. A store
   * may replace its log with them (durably at the next sync), or keep the newest part of the log as it is.
   */
  checkpoint(records: readonly LogRecord[]): void;
  /** Begins a snapshot beside the latest one. */
  writeSnapshot(place: SnapshotPlace): Promise<SnapshotWriter>;
  /** Opens the latest snapshot; undefined if there is none. */
  readSnapshot(): Promise<StoredSnapshot | undefined>;
  close(): Promise<void>;
}
