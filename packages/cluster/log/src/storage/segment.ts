import { CodecError, decodeRecord, encodeRecord, type LogRecord } from '@synod/replica';
import { frame, type HandshakeRecord, type NodeId } from '@synod/roles';
import { frameAt, lengthWithoutTrailingZeros, parseHandshakeRecord } from '@synod/roles/internal';
import { type ConfigurationStart, parseConfigurationStart } from '../configuration/configuration.js';
import { type SegmentFormat, supportedFormat } from './format.js';

/** The version of the marker segment that a membership change leaves behind. It is no part of a log. */
export const markerVersion = 2;

/** The owner of a log's files. A member rejects files whose owner differs from its own in any field. */
export interface LogOwner {
  /** The cluster's name. */
  readonly cluster: string;
  readonly node: NodeId;
  /** The configuration number, which each membership change increments. */
  readonly configuration: number;
  /** A digest of the cluster configuration (`shortDigest`). */
  readonly members: string;
}

/** The header: the first record of a segment. */
export interface SegmentHeader extends LogOwner, SegmentFormat {
  /** The unique identity of this write-ahead log. */
  readonly identity: string;
  /** The number of records written before this segment. */
  readonly position: number;
  /**
   * If set, this segment's records and a snapshot through at least this slot supersede all earlier segments. Otherwise
   * the segment continues the previous one.
   */
  readonly snapshot?: number;
  /** The point at which this log takes over from the previous configuration's log, if there is one. */
  readonly start?: ConfigurationStart;
}

export interface ParsedSegment {
  /** Undefined if the header is incomplete or invalid. */
  readonly header: SegmentHeader | undefined;
  readonly records: readonly LogRecord[];
  readonly handshakeRecords: readonly HandshakeRecord[];
  /** The number of records known to be durable: those before the last write. */
  readonly synced: number;
  /**
   * What follows the last intact record. `clean`: nothing. `torn`: an unacknowledged write that a crash interrupted.
   * `newer`: data from a newer release. `damaged`: corruption, so records that other members rely on may be lost.
   */
  readonly tail: 'clean' | 'torn' | 'newer' | 'damaged';
  /** The byte offset at which the tail starts. */
  readonly offset: number;
  /** The reason, if `tail` is `newer` or `damaged`. */
  readonly reason?: string;
}

/** The highest slot (or 0) and the highest ballot (or -1) in a list of records. */
export interface RecordMaxima {
  readonly maxSlot: number;
  readonly maxBal: number;
}

export function maximaOf(records: readonly LogRecord[]): RecordMaxima {
  let [maxSlot, maxBal] = [0, -1];
  for (const record of records) {
    if (record.type !== 'promise') maxSlot = Math.max(maxSlot, record.slot);
    if (record.type !== 'learned') maxBal = Math.max(maxBal, record.bal);
  }
  return { maxSlot, maxBal };
}

export function mergeMaxima(a: RecordMaxima, b: RecordMaxima): RecordMaxima {
  return { maxSlot: Math.max(a.maxSlot, b.maxSlot), maxBal: Math.max(a.maxBal, b.maxBal) };
}

/** Encodes a segment's header. Payloads that start with `{` are JSON, and all others are log records. */
export function encodeSegmentHeader({ format, ...header }: SegmentHeader): Uint8Array {
  return framedJson(format > 1 ? { ...header, format } : header);
}

/**
 * The marker that starts each write. It asserts that all earlier records are durable, which holds because nothing is
 * written during a sync or after a failed one.
 */
export function encodeSyncMarker(synced: number): Uint8Array {
  return frame(Buffer.from(`{"synced":${synced}}`, 'latin1'));
}

/** @throws RangeError if the record is 16 MiB or larger, or a numeric field is not a non-negative integer */
export function encodeLogRecord(record: LogRecord): Uint8Array {
  return frame(encodeRecord(record));
}

export function framedJson(value: object): Uint8Array {
  return frame(new TextEncoder().encode(JSON.stringify(value)));
}

/** Reads the intact records of a segment. The commands in the records share memory with `bytes`. Never throws. */
export function readSegment(bytes: Uint8Array): ParsedSegment {
  const contentLength = lengthWithoutTrailingZeros(bytes);
  const records: LogRecord[] = [];
  const handshakeRecords: HandshakeRecord[] = [];
  let header: SegmentHeader | undefined;
  let synced = 0;
  let offset = 0;
  const result = (tail: ParsedSegment['tail'], reason?: string): ParsedSegment => {
    const segment = { header, records, handshakeRecords, synced, tail, offset };
    return reason === undefined ? segment : { ...segment, reason };
  };
  /** Parses one payload, and returns the reason if it is invalid. */
  const parsePayload = (payload: Uint8Array): string | undefined => {
    if (payload[0] !== openingBrace) {
      records.push(decodeRecord(payload));
      return undefined;
    }
    const syncMarker = parseJson(payload)['synced'];
    const handshakeRecord = syncMarker === undefined ? parseHandshakeRecord(payload) : undefined;
    if (handshakeRecord !== undefined) handshakeRecords.push(handshakeRecord);
    else if (syncMarker === undefined) return 'unknown record type';
    else if (syncMarker !== (header?.position ?? 0) + records.length) return 'preceding records are missing';
    else synced = records.length;
    return undefined;
  };
  while (offset < bytes.length) {
    const parsed = frameAt(bytes, contentLength, offset);
    if (parsed.type === 'torn') return result('torn');
    if (parsed.type === 'damaged') return result('damaged', parsed.reason);
    if (header === undefined) {
      const { segment, format = 1 } = parseJson(parsed.payload);
      const version = Math.max(Number(segment), Number(format));
      if (version > supportedFormat || segment === markerVersion)
        return result('newer', `the format version is ${version}`);
      header = parseSegmentHeader(parsed.payload);
      if (header === undefined) return result('damaged', 'the first record is not a segment header');
    } else {
      try {
        const reason = parsePayload(parsed.payload);
        if (reason !== undefined) return result('damaged', reason);
      } catch (error) {
        if (!(error instanceof CodecError)) throw error;
        return result(error.code === 'unknown-kind' ? 'newer' : 'damaged', error.message);
      }
    }
    offset = parsed.next;
  }
  return result(header === undefined ? 'torn' : 'clean');
}

const openingBrace = 0x7b;

function parseSegmentHeader(payload: Uint8Array): SegmentHeader | undefined {
  const { segment, format = 1, identity, position, snapshot, start: rawStart, ...rest } = parseJson(payload);
  const owner = parseOwner(rest);
  if (!isCount(segment) || segment === 0 || !isCount(format) || owner === undefined) return undefined;
  if (typeof identity !== 'string' || !isCount(position)) return undefined;
  if (snapshot !== undefined && !isCount(snapshot)) return undefined;
  const start = parseConfigurationStart(rawStart);
  if (rawStart !== undefined && start === undefined) return undefined;
  return {
    segment,
    format,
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

/** The fields of a JSON object, or an empty object if the payload is not a JSON object. */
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
