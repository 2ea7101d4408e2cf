import type { HandshakeRecord } from '../identity/state.js';
import type { NodeId } from '../message.js';
import type { LedgerRecord } from '../role.js';
import { frame } from './frame.js';

/** The current format version. Version 1 has no identity and no handshake records, and is still readable. */
export const ledgerVersion = 2;

/** The header: the first record of a write-ahead log (WAL), which identifies its owner. */
export interface LedgerHeader {
  /** The format version. */
  readonly ledger: number;
  /** The cluster's name. */
  readonly cluster: string;
  readonly node: NodeId;
  /**
   * A digest of the cluster configuration, if one was given. Under another configuration, the node's ballots could
   * belong to other nodes.
   */
  readonly configuration?: string;
  /** The unique identity of this WAL (since version 2). */
  readonly identity?: string;
  /** The number of entries removed by compaction (default: 0). */
  readonly base?: number;
}

/** The header fields added in version 2. */
export type LedgerIdentityFields = Required<Pick<LedgerHeader, 'identity' | 'base'>>;

/** A record after the header, with the name of its Paxos instance if the node runs several. */
export interface StoredEntry {
  readonly instance?: string;
  readonly record: LedgerRecord;
}

/** Encodes a WAL header: version 2 if `identityFields` provides an identity, otherwise version 1. */
export function encodeLedgerHeader(
  cluster: string,
  node: NodeId,
  configuration?: string,
  identityFields?: LedgerIdentityFields,
): Uint8Array {
  return encode(
    createHeader(
      identityFields === undefined ? 1 : ledgerVersion,
      cluster,
      node,
      configuration,
      identityFields,
    ),
  );
}

/** Encodes a record of the identity handshake, to append to a version 2 WAL. Its JSON key is `acquaintance`. */
export function encodeHandshakeRecord(record: HandshakeRecord): Uint8Array {
  return encode({ acquaintance: record });
}

/**
 * Encodes an entry, to append to a WAL.
 *
 * @throws RangeError if the entry exceeds 16 MiB, or its ballot is not a non-negative integer
 */
export function encodeEntry(entry: StoredEntry): Uint8Array {
  const { record } = entry;
  if (!isCount(record.bal)) throw new RangeError(`invalid ballot ${String(record.bal)} in a record`);
  return encode(entry);
}

function encode(value: LedgerHeader | StoredEntry | { readonly acquaintance: HandshakeRecord }): Uint8Array {
  return frame(new TextEncoder().encode(JSON.stringify(value)));
}

/** Parses a WAL header. Returns undefined if the payload is not one. */
export function parseHeader(payload: Uint8Array): LedgerHeader | undefined {
  const { ledger, cluster, node, configuration, identity, base = 0 } = parse(payload);
  if (typeof ledger !== 'number' || typeof cluster !== 'string' || typeof node !== 'string') return undefined;
  if (configuration !== undefined && typeof configuration !== 'string') return undefined;
  const identityFields = typeof identity === 'string' && isCount(base) ? { identity, base } : undefined;
  return createHeader(ledger, cluster, node, configuration, identityFields);
}

/** Whether this release can read the records after a header. */
export function isKnownVersion({ ledger, identity }: LedgerHeader): boolean {
  return ledger === (identity === undefined ? 1 : ledgerVersion);
}

function createHeader(
  ledger: number,
  cluster: string,
  node: NodeId,
  configuration: string | undefined,
  identityFields: LedgerIdentityFields | undefined,
): LedgerHeader {
  return {
    ledger,
    cluster,
    node,
    ...(configuration === undefined ? {} : { configuration }),
    ...identityFields,
  };
}

/** Parses an entry. Returns undefined if the payload is not one. */
export function parseEntry(payload: Uint8Array): StoredEntry | undefined {
  const { instance, record } = parse(payload);
  const parsed = parseRecord(fields(record));
  if (parsed === undefined) return undefined;
  if (instance === undefined) return { record: parsed };
  return typeof instance === 'string' ? { instance, record: parsed } : undefined;
}

/**
 * Parses a handshake record: `met` (the handshake is complete), `known` (a peer's WAL identity) or `heard` (a peer's WAL
 * position). Returns undefined if the payload is not one.
 */
export function parseHandshakeRecord(payload: Uint8Array): HandshakeRecord | undefined {
  const { type, node, identity, position, assumed } = fields(parse(payload)['acquaintance']);
  if (type === 'met') return assumed === true ? { type, assumed } : { type };
  if (typeof node !== 'string') return undefined;
  if (type === 'known' && typeof identity === 'string') return { type, node, identity };
  return type === 'heard' && isCount(position) ? { type, node, position } : undefined;
}

function parseRecord({ type, bal, val }: Fields): LedgerRecord | undefined {
  if (!isCount(bal)) return undefined;
  if (type === 'promise' || type === 'ballot') return { type, bal };
  return type === 'vote' && typeof val === 'string' ? { type, bal, val } : undefined;
}

const decoder = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });

type Fields = Readonly<Record<string, unknown>>;

function parse(payload: Uint8Array): Fields {
  try {
    return fields(JSON.parse(decoder.decode(payload)));
  } catch {
    return {};
  }
}

function fields(value: unknown): Fields {
  return typeof value === 'object' && value !== null ? (value as Fields) : {};
}

function isCount(value: unknown): value is number {
  return Number.isSafeInteger(value) && (value as number) >= 0;
}
