import type { AcquaintanceRecord } from '../acquaintance/acquaintance-state.js';
import type { NodeId } from '../paxos-message.js';
import type { LedgerRecord } from '../role.js';
import { frame } from './frame.js';

/**
 * The latest version of the format. Version 1 has no identity and no records about other nodes; it can still
 * be read.
 */
export const ledgerVersion = 2;

/** The first record of a ledger: it names the owner. */
export interface LedgerHead {
  /** The version of the format. */
  readonly ledger: number;
  /** The cluster's name. */
  readonly cluster: string;
  readonly node: NodeId;
  /**
   * A digest of the cluster's configuration, if the node was given one. Under another configuration, its
   * ballots may belong to other nodes.
   */
  readonly configuration?: string;
  /** The identity of this ledger: no other ledger of the node has the same (from version 2 on). */
  readonly identity?: string;
  /** The number of entries that were left out at the beginning (default: none). */
  readonly base?: number;
}

/** The fields that a ledger's head has from version 2 on. */
export type LedgerLife = Required<Pick<LedgerHead, 'identity' | 'base'>>;

/**
 * Every later record: a fact that must not be forgotten, and its instance if a node takes part in several.
 */
export interface StoredEntry {
  readonly instance?: string;
  readonly record: LedgerRecord;
}

/** The first bytes of a ledger: of version 1, unless `life` gives it an identity. */
export function encodeHead(
  cluster: string,
  node: NodeId,
  configuration?: string,
  life?: LedgerLife,
): Uint8Array {
  return encode(headOf(life === undefined ? 1 : ledgerVersion, cluster, node, configuration, life));
}

/** The bytes of a record about other nodes. They go to the end of a ledger of version 2. */
export function encodeAcquaintance(acquaintance: AcquaintanceRecord): Uint8Array {
  return encode({ acquaintance });
}

/**
 * The bytes of an entry. They go to the end of a ledger.
 *
 * @throws RangeError if the entry is longer than 16 MiB, or its ballot is not a whole number from 0 up
 */
export function encodeEntry(entry: StoredEntry): Uint8Array {
  const { record } = entry;
  if (!isCount(record.bal)) throw new RangeError(`a record of ballot ${String(record.bal)}`);
  return encode(entry);
}

function encode(value: LedgerHead | StoredEntry | { readonly acquaintance: AcquaintanceRecord }): Uint8Array {
  return frame(new TextEncoder().encode(JSON.stringify(value)));
}

/** Reads the head of a ledger: undefined if the payload is none. */
export function parseHead(payload: Uint8Array): LedgerHead | undefined {
  const { ledger, cluster, node, configuration, identity, base = 0 } = parse(payload);
  if (typeof ledger !== 'number' || typeof cluster !== 'string' || typeof node !== 'string') return undefined;
  if (configuration !== undefined && typeof configuration !== 'string') return undefined;
  const life = typeof identity === 'string' && isCount(base) ? { identity, base } : undefined;
  return headOf(ledger, cluster, node, configuration, life);
}

/** Whether this program can read the records after a head. */
export function isKnownVersion({ ledger, identity }: LedgerHead): boolean {
  return ledger === (identity === undefined ? 1 : ledgerVersion);
}

function headOf(
  ledger: number,
  cluster: string,
  node: NodeId,
  configuration: string | undefined,
  life: LedgerLife | undefined,
): LedgerHead {
  return { ledger, cluster, node, ...(configuration === undefined ? {} : { configuration }), ...life };
}

/** Reads an entry: undefined if the payload is none. */
export function parseEntry(payload: Uint8Array): StoredEntry | undefined {
  const { instance, record } = parse(payload);
  const read = parseRecord(fields(record));
  if (read === undefined) return undefined;
  if (instance === undefined) return { record: read };
  return typeof instance === 'string' ? { instance, record: read } : undefined;
}

/** Reads a record about other nodes: undefined if the payload is none. */
export function parseAcquaintance(payload: Uint8Array): AcquaintanceRecord | undefined {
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
