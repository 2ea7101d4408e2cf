import type { AcquaintanceRecord } from '../identity/state.js';
import { type FoundFrame, frameAt, writtenLength } from './frame.js';
import {
  isKnownVersion,
  type LedgerHead,
  parseAcquaintance,
  parseEntry,
  parseHeader,
  type StoredEntry,
} from './records.js';

export interface LedgerReading {
  /** The header. Undefined if even that is incomplete. */
  readonly head: LedgerHead | undefined;
  readonly entries: readonly StoredEntry[];
  /** The handshake records, in order (since format version 2). */
  readonly acquaintances?: readonly AcquaintanceRecord[];
  /**
   * The offset after the intact records, where the next one is written. If only the last line feed is missing, it is
   * one more than the file size.
   */
  readonly end: number;
  /**
   * What follows the intact records. `whole`: nothing. `torn`: an unacknowledged write that a crash interrupted, which
   * `mendLedger` truncates. `damaged`: corruption that no crash explains. Records that other nodes rely on may be lost,
   * so the node must not run on this ledger.
   */
  readonly rest: 'whole' | 'torn' | 'damaged';
  /** The offset of that remainder. */
  readonly at: number;
  /** The reason, if `damaged`. */
  readonly reason?: string;
}

/** Reads the intact records of a ledger, the write-ahead log of a single-decree node. Never throws. */
export function readLedger(bytes: Uint8Array): LedgerReading {
  const written = writtenLength(bytes);
  const entries: StoredEntry[] = [];
  const acquaintances: AcquaintanceRecord[] = [];
  let head: LedgerHead | undefined;
  let offset = 0;
  const result = (rest: LedgerReading['rest'], restOffset: number, reason?: string): LedgerReading => {
    const handshakeFields = head?.identity === undefined ? {} : { acquaintances };
    const reading = { head, entries, ...handshakeFields, end: offset, rest, at: restOffset };
    return reason === undefined ? reading : { ...reading, reason };
  };
  while (offset < bytes.length) {
    const frameResult: FoundFrame = frameAt(bytes, written, offset);
    if (frameResult.type !== 'frame') {
      return result(
        frameResult.type,
        offset,
        frameResult.type === 'damaged' ? frameResult.reason : undefined,
      );
    }
    if (head === undefined) {
      head = parseHeader(frameResult.payload);
      if (head === undefined) return result('damaged', offset, 'the first record is not a WAL header');
      if (!isKnownVersion(head))
        return result('damaged', offset, `unsupported format version ${head.ledger}`);
    } else {
      const entry = parseEntry(frameResult.payload);
      const acquaintance =
        entry === undefined && head.identity !== undefined
          ? parseAcquaintance(frameResult.payload)
          : undefined;
      if (entry !== undefined) entries.push(entry);
      else if (acquaintance !== undefined) acquaintances.push(acquaintance);
      else return result('damaged', offset, 'unknown record type');
    }
    offset = frameResult.next;
    if (!frameResult.ended) return result('torn', offset - 1);
  }
  return result(head === undefined ? 'torn' : 'whole', offset);
}

/** The number of entries ever written to a ledger. Compaction does not lower it. */
export function ledgerPosition({ head, entries }: Pick<LedgerReading, 'head' | 'entries'>): number {
  return (head?.base ?? 0) + entries.length;
}
