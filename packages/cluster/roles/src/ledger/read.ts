import type { HandshakeRecord } from '../identity/state.js';
import { type FrameResult, frameAt, lengthWithoutTrailingZeros } from './frame.js';
import {
  isKnownVersion,
  type LedgerHeader,
  parseEntry,
  parseHandshakeRecord,
  parseHeader,
  type StoredEntry,
} from './records.js';

/** The contents of a single-decree node's write-ahead log (WAL). */
export interface ParsedLedger {
  /** The header, or undefined if it is incomplete. */
  readonly head: LedgerHeader | undefined;
  readonly entries: readonly StoredEntry[];
  /** The records of the peer identity handshake, in order (since format version 2). */
  readonly acquaintances?: readonly HandshakeRecord[];
  /**
   * The offset after the intact records, where the next record is written. If only the final line feed is missing, this
   * offset is the file size plus one.
   */
  readonly end: number;
  /**
   * What follows the intact records. `whole`: nothing. `torn`: an unacknowledged write that a crash interrupted, which
   * `truncateTornTail` truncates. `damaged`: corruption that no crash explains. Records that other nodes rely on may be
   * lost, so the node must not run on this WAL.
   */
  readonly rest: 'whole' | 'torn' | 'damaged';
  /** The offset at which the torn or corrupt data starts. */
  readonly at: number;
  /** Describes the corruption, if `rest` is `damaged`. */
  readonly reason?: string;
}

/** Reads the intact records of a WAL. Never throws. */
export function readLedger(bytes: Uint8Array): ParsedLedger {
  const contentLength = lengthWithoutTrailingZeros(bytes);
  const entries: StoredEntry[] = [];
  const handshakeRecords: HandshakeRecord[] = [];
  let header: LedgerHeader | undefined;
  let offset = 0;
  const result = (rest: ParsedLedger['rest'], restOffset: number, reason?: string): ParsedLedger => {
    const handshakeFields = header?.identity === undefined ? {} : { acquaintances: handshakeRecords };
    const ledger = { head: header, entries, ...handshakeFields, end: offset, rest, at: restOffset };
    return reason === undefined ? ledger : { ...ledger, reason };
  };
  while (offset < bytes.length) {
    const frameResult: FrameResult = frameAt(bytes, contentLength, offset);
    if (frameResult.type !== 'frame') {
      return result(
        frameResult.type,
        offset,
        frameResult.type === 'damaged' ? frameResult.reason : undefined,
      );
    }
    if (header === undefined) {
      header = parseHeader(frameResult.payload);
      if (header === undefined) return result('damaged', offset, 'the first record is not a WAL header');
      if (!isKnownVersion(header))
        return result('damaged', offset, `unsupported format version ${header.ledger}`);
    } else {
      const entry = parseEntry(frameResult.payload);
      const handshakeRecord =
        entry === undefined && header.identity !== undefined
          ? parseHandshakeRecord(frameResult.payload)
          : undefined;
      if (entry !== undefined) entries.push(entry);
      else if (handshakeRecord !== undefined) handshakeRecords.push(handshakeRecord);
      else return result('damaged', offset, 'unknown record type');
    }
    offset = frameResult.next;
    if (!frameResult.ended) return result('torn', offset - 1);
  }
  return result(header === undefined ? 'torn' : 'whole', offset);
}

/** The number of entries ever written to a WAL. Compaction does not lower it. */
export function ledgerPosition({ head: header, entries }: Pick<ParsedLedger, 'head' | 'entries'>): number {
  return (header?.base ?? 0) + entries.length;
}
