import { CodecError, decodeRecord, encodeRecord, type LogRecord } from '@synod/replica';
import {
  type AcquaintanceRecord,
  frame,
  frameAt,
  type NodeId,
  parseAcquaintance,
  writtenLength,
} from '@synod/roles';
import { type Beginning, parseBeginning } from '../configuration/configuration.js';

/** The version of the format that this program writes. */
export const segmentVersion = 1;

/** The owner of a log's files: they are refused if any of it differs. */
export interface LogOwner {
  /** The cluster's name. */
  readonly cluster: string;
  readonly node: NodeId;
  /** The number of the configuration: a change of members gives the next one. */
  readonly configuration: number;
  /** A digest of the members and their rules: `shortDigest` of the cluster. */
  readonly members: string;
}

/** The first record of a segment. */
export interface SegmentHead extends LogOwner {
  readonly segment: number;
  /** No other ledger of the node has the same. */
  readonly identity: string;
  /** The number of records that were written before those of this segment. */
  readonly position: number;
  /**
   * The records that follow, and a snapshot of at least so many slots, stand for everything before them. If it
   * is missing, the segment continues the one before.
   */
  readonly snapshot?: number;
  /** The place at which the log goes on with another one. */
  readonly start?: Beginning;
}

export interface SegmentReading {
  /** Undefined if not even the head is whole. */
  readonly head: SegmentHead | undefined;
  readonly records: readonly LogRecord[];
  readonly acquaintances: readonly AcquaintanceRecord[];
  /** The number of records that are certainly durable: those before the last write. */
  readonly synced: number;
  /**
   * The state of the bytes after the last whole record. `whole`: there are none. `torn`: a crash has
   * interrupted a write that nobody was told of. `later`: a later program has written them. `damaged`: nothing
   * of this explains them, and records that others rely on may be lost.
   */
  readonly rest: 'whole' | 'torn' | 'later' | 'damaged';
  /** The place where those bytes begin. */
  readonly at: number;
  /** The reason, if `later` or `damaged`. */
  readonly reason?: string;
}

/** The highest slot (or 0) and the highest ballot (or -1) in some records. */
export interface Highest {
  readonly maxSlot: number;
  readonly maxBal: number;
}

export function highestOf(records: readonly LogRecord[]): Highest {
  let [maxSlot, maxBal] = [0, -1];
  for (const record of records) {
    if (record.type !== 'promise') maxSlot = Math.max(maxSlot, record.slot);
    if (record.type !== 'learned') maxBal = Math.max(maxBal, record.bal);
  }
  return { maxSlot, maxBal };
}

export function mergeHighest(one: Highest, other: Highest): Highest {
  return { maxSlot: Math.max(one.maxSlot, other.maxSlot), maxBal: Math.max(one.maxBal, other.maxBal) };
}

/** The first bytes of a segment. Payloads that begin with `{` are JSON, and the others records of the log. */
export function encodeSegmentHead(head: SegmentHead): Uint8Array {
  return framedJson(head);
}

/**
 * Begins each write: all records before are durable, because nothing is written while a sync is under way, or
 * after one that has failed.
 */
export function encodeMark(synced: number): Uint8Array {
  return frame(Buffer.from(`{"synced":${synced}}`, 'latin1'));
}

/** @throws RangeError if the record has 16 MiB or more, or a number of it is none */
export function encodeLogRecord(record: LogRecord): Uint8Array {
  return frame(encodeRecord(record));
}

export function framedJson(value: object): Uint8Array {
  return frame(new TextEncoder().encode(JSON.stringify(value)));
}

/** Reads the whole records of a segment. Commands are parts of the given bytes. It never throws. */
export function readSegment(bytes: Uint8Array): SegmentReading {
  const written = writtenLength(bytes);
  const records: LogRecord[] = [];
  const acquaintances: AcquaintanceRecord[] = [];
  let head: SegmentHead | undefined;
  let synced = 0;
  let at = 0;
  const result = (rest: SegmentReading['rest'], reason?: string): SegmentReading => {
    const read = { head, records, acquaintances, synced, rest, at };
    return reason === undefined ? read : { ...read, reason };
  };
  /** Takes in a payload. @returns the reason if it is none */
  const take = (payload: Uint8Array): string | undefined => {
    if (payload[0] !== openingBrace) {
      records.push(decodeRecord(payload));
      return undefined;
    }
    const mark = parseJson(payload)['synced'];
    const acquaintance = mark === undefined ? parseAcquaintance(payload) : undefined;
    if (acquaintance !== undefined) acquaintances.push(acquaintance);
    else if (mark === undefined) return 'a record is neither of the log nor about a member';
    else if (mark !== (head?.position ?? 0) + records.length) return 'records are missing before it';
    else synced = records.length;
    return undefined;
  };
  while (at < bytes.length) {
    const found = frameAt(bytes, written, at);
    if (found.type === 'torn') return result('torn');
    if (found.type === 'damaged') return result('damaged', found.reason);
    if (head === undefined) {
      const { segment: version } = parseJson(found.payload);
      if (Number(version) > segmentVersion)
        return result('later', `its format has version ${String(version)}`);
      head = parseSegmentHead(found.payload);
      if (head === undefined) return result('damaged', 'the first record does not say whose segment it is');
    } else {
      try {
        const reason = take(found.payload);
        if (reason !== undefined) return result('damaged', reason);
      } catch (error) {
        if (!(error instanceof CodecError)) throw error;
        return result(error.code === 'unknown-kind' ? 'later' : 'damaged', error.message);
      }
    }
    at = found.next;
  }
  return result(head === undefined ? 'torn' : 'whole');
}

const openingBrace = 0x7b;

function parseSegmentHead(payload: Uint8Array): SegmentHead | undefined {
  const { segment, identity, position, snapshot, start: given, ...more } = parseJson(payload);
  const owner = parseOwner(more);
  if (segment !== segmentVersion || owner === undefined) return undefined;
  if (typeof identity !== 'string' || !isCount(position)) return undefined;
  if (snapshot !== undefined && !isCount(snapshot)) return undefined;
  const start = parseBeginning(given);
  if (given !== undefined && start === undefined) return undefined;
  return {
    segment,
    ...owner,
    identity,
    position,
    ...(snapshot === undefined ? {} : { snapshot }),
    ...(start && { start }),
  };
}

export function parseOwner(fields: Fields): LogOwner | undefined {
  const { cluster, node, configuration, members } = fields;
  if (typeof cluster !== 'string' || typeof node !== 'string') return undefined;
  if (!isCount(configuration) || typeof members !== 'string') return undefined;
  return { cluster, node, configuration, members };
}

export type Fields = Readonly<Record<string, unknown>>;

const decoder = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });

/** The fields of a JSON object: none if the payload is not one. */
export function parseJson(payload: Uint8Array): Fields {
  try {
    const value: unknown = JSON.parse(decoder.decode(payload));
    return typeof value === 'object' && value !== null ? (value as Fields) : {};
  } catch {
    return {};
  }
}

export function isCount(value: unknown): value is number {
  return Number.isSafeInteger(value) && (value as number) >= 0;
}
