import type { AcquaintanceRecord, LedgerRecord } from '@synod/roles';

/** A record and the name of its instance. */
export interface LedgerEntry {
  readonly instance: string;
  readonly record: LedgerRecord;
}

/** The identity of a ledger, and its records about other nodes. */
export interface LedgerOrigin {
  readonly identity: string;
  /** The records that the ledger had when it was opened. */
  readonly acquaintances: readonly AcquaintanceRecord[];
  /** The number of durable entries, of all that were ever written. It only grows. */
  readonly position: number;
  /** Adds a record that the next sync writes. */
  remember(record: AcquaintanceRecord): void;
}

/** The records that a node must not forget, on a disk. */
export interface Ledger {
  /** The entries that the ledger had when it was opened, in their order. */
  readonly entries: readonly LedgerEntry[];
  /** If it is missing, the caller must make sure that the node has always had this ledger. */
  readonly origin?: LedgerOrigin;
  /**
   * Adds an entry that the next sync writes.
   *
   * @throws RuntimeError if the entry is too long, or too much waits for the disk
   */
  append(entry: LedgerEntry): void;
  /**
   * Writes all entries that were added, and waits until a crash of the machine cannot take them away. Calls
   * during a sync share the next one.
   *
   * @throws RuntimeError if the disk is full or fails; from then on every sync throws
   */
  sync(): Promise<void>;
  /**
   * Leaves out the entries that the node no longer needs, if the file has grown much. Call it when the trace
   * has the steps of all synced entries: later entries stay as they are.
   */
  compactIfLarge?(): Promise<void>;
  close(): Promise<void>;
}

/** The longest ledger in bytes: no longer file is read or written. */
export const longestLedger: number = 1024 ** 3;

/**
 * The number of bytes that may wait for the disk. If the disk falls further behind, the node stops before its
 * memory is full.
 */
export const mostWaiting: number = 256 * 1024 ** 2;

/** The number of bytes that are handed to the operating system in one piece, unless one entry is longer. */
export const pieceLength: number = 1024 ** 2;

/** The length in bytes from which on a ledger is compacted. */
export const compactAt: number = 16 * 1024 ** 2;
