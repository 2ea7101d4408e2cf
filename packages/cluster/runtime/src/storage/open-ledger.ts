import { randomUUID } from 'node:crypto';
import { join } from 'node:path';
import { namesOf } from '@synod/options';
import {
  encodeEntry,
  encodeHandshakeRecord,
  encodeLedgerHeader,
  type LedgerHeader,
  ledgerPosition,
  ledgerVersion,
  type ParsedLedger,
  readLedger,
  truncateTornTail,
} from '@synod/roles/internal';
import { rejectUnknownOptions } from '../config/check-options.js';
import { RuntimeError } from '../error.js';
import { type Disk, withDiskErrors } from './disk.js';
import { createDiskLedger, type DiskLedger, type DiskLedgerOptions } from './disk-ledger.js';
import { type AtomicFilePaths, replaceFile } from './durable-write.js';
import type { LedgerOrigin } from './ledger.js';
import { nodeDisk, prepareDataDirectory } from './node-disk.js';

export interface LedgerOptions {
  /** The cluster's name. Another cluster's write-ahead log (WAL) is rejected. */
  readonly cluster: string;
  /** The node's ID. Another node's WAL is rejected. */
  readonly node: string;
  /**
   * The digest of the cluster configuration, from `shortDigest`. A WAL with a different digest is rejected (default:
   * not checked).
   */
  readonly configuration?: string;
  /** The size in bytes above which `compactIfLarge` compacts (default: 16 MiB). */
  readonly compactAt?: number;
  /** The disk (default: the local file system). */
  readonly disk?: Disk;
}

const optionNames = namesOf<LedgerOptions>()('cluster node configuration compactAt disk');

/** The name of the WAL file in a node's data directory. */
export const ledgerFile = 'ledger';

/**
 * Opens or creates a node's write-ahead log. It discards a torn tail and rewrites the rest, so that everything is
 * durable when this resolves.
 *
 * @throws RuntimeError `damaged-ledger`, `other-version`, `other-cluster`, `other-node`, `other-configuration`,
 * `locked`, `read-only`, `disk-full`, `disk-failed`, `unknown-option`
 */
export async function openLedger(dir: string, options: LedgerOptions): Promise<DiskLedger> {
  const { disk = nodeDisk } = options;
  rejectUnknownOptions(options, optionNames, 'openLedger');
  const file = join(dir, ledgerFile);
  const paths: AtomicFilePaths = { disk, dir, file, tempFile: `${file}.new` };
  if (disk === nodeDisk) await prepareDataDirectory(dir);
  else await withDiskErrors(dir, 'created', () => disk.makeFolder(dir));
  const release = await withDiskErrors(dir, 'locked', () => disk.lock(dir));
  try {
    return createDiskLedger({
      ...(await recover(paths, options)),
      paths,
      release,
      compactAt: options.compactAt,
    });
  } catch (error) {
    await release().catch(() => {});
    throw error;
  }
}

async function recover(
  paths: AtomicFilePaths,
  options: LedgerOptions,
): Promise<Pick<DiskLedgerOptions, 'handle' | 'size' | 'entries' | 'origin'>> {
  const { disk, file } = paths;
  const bytes = await withDiskErrors(file, 'read', () => disk.read(file));
  const existing = bytes && readLedger(bytes);
  if (existing !== undefined) validateLedger(file, existing, options);
  const isCurrentFormat = bytes !== undefined && existing?.head?.identity !== undefined;
  const chunks = isCurrentFormat
    ? [withoutTornTail(bytes, existing)]
    : encodeWithIdentity(existing ?? { head: options });
  const ledger = isCurrentFormat ? existing : readLedger(Buffer.concat(chunks));
  // The previous process may have stopped because of a failed sync. The WAL's tail would then be readable from the page
  // cache but not on disk, and no later sync would write it. So rewrite the whole file.
  const handle = await replaceFile(paths, chunks);
  const entries = ledger.entries.map(({ instance = '', record }) => ({ instance, record }));
  return { handle, size: ledger.end, entries, origin: originOf(ledger) };
}

function withoutTornTail(bytes: Uint8Array, ledger: ParsedLedger): Uint8Array {
  return ledger.rest === 'whole' ? bytes : truncateTornTail(bytes, ledger);
}

/** Rejects a WAL that this node must not use. */
function validateLedger(
  file: string,
  ledger: ParsedLedger,
  { cluster, node, configuration }: LedgerOptions,
): void {
  const { head: header, rest, at: offset } = ledger;
  if (header !== undefined && header.ledger > ledgerVersion) {
    throw new RuntimeError(
      'other-version',
      `${file} has format version ${header.ledger}, ` +
        `but this version of Synod writes version ${ledgerVersion}. ` +
        'Start the node with the version that wrote it.',
    );
  }
  if (rest === 'damaged' || header === undefined) {
    // A WAL file is renamed into place only when its header is durable, so no crash leaves one without a header.
    const reason = ledger.reason ?? 'the header is incomplete';
    throw new RuntimeError(
      'damaged-ledger',
      `${file} is corrupt at byte ${offset}: ${reason}. Promises and votes may have been lost. ` +
        'Keep the node out of the cluster. It is not safe to start it from an older copy of its data directory.',
    );
  }
  if (header.cluster !== cluster) {
    throw new RuntimeError(
      'other-cluster',
      `${file} belongs to cluster "${header.cluster}", but ${node} is configured for "${cluster}". ` +
        'Use a separate data directory.',
    );
  }
  if (header.node !== node) {
    throw new RuntimeError(
      'other-node',
      `${file} belongs to ${header.node}, not to ${node}. Use a separate data directory for each node.`,
    );
  }
  const stored = header.configuration;
  if (stored !== undefined && configuration !== undefined && stored !== configuration) {
    throw new RuntimeError(
      'other-configuration',
      `${file} was written with a different configuration of cluster "${cluster}": ` +
        `expected ${configuration}, got ${stored}. ` +
        `Start ${node} with the original nodes (in the same order and roles), "quorums" and "learning".`,
    );
  }
}

/**
 * Encodes a new WAL with a unique identity, or upgrades a version 1 WAL. A node with an upgraded WAL may already have
 * made promises, so its identity handshake counts as complete.
 */
function encodeWithIdentity({
  head: header,
  entries,
}: {
  readonly head: Omit<LedgerHeader, 'ledger'> | undefined;
  readonly entries?: ParsedLedger['entries'];
}): readonly Uint8Array[] {
  if (header === undefined) throw new RangeError('a write-ahead log without a header has no identity');
  const { cluster, node, configuration } = header;
  const encodedHeader = encodeLedgerHeader(cluster, node, configuration, { identity: randomUUID(), base: 0 });
  if (entries === undefined) return [encodedHeader];
  return [encodedHeader, encodeHandshakeRecord({ type: 'met', assumed: true }), ...entries.map(encodeEntry)];
}

/** @throws RangeError if the WAL has format version 1 */
function originOf(ledger: ParsedLedger): Omit<LedgerOrigin, 'remember'> {
  const { head: header, acquaintances: handshakeRecords = [] } = ledger;
  if (header?.identity === undefined) throw new RangeError('a version 1 write-ahead log has no identity');
  return { identity: header.identity, acquaintances: handshakeRecords, position: ledgerPosition(ledger) };
}

/** A WAL as stored on disk. It may be corrupt or torn, and may belong to any node. */
type StoredLedger = {
  readonly file: string;
  /** The file size in bytes. */
  readonly length: number;
  /** The parsed contents of the WAL. */
  readonly reading: ParsedLedger;
};

/**
 * Inspects a node's WAL without modifying or locking it. If the node is running, the record being written may look
 * torn.
 *
 * @throws RuntimeError `no-ledger`, `disk-failed`, `read-only`, or `damaged-ledger` if the file exceeds 1 GiB
 */
export async function inspectLedger(dir: string): Promise<StoredLedger> {
  const file = join(dir, ledgerFile);
  const bytes = await withDiskErrors(file, 'read', () => nodeDisk.read(file));
  if (bytes === undefined) {
    throw new RuntimeError(
      'no-ledger',
      `${dir} does not contain a write-ahead log. Specify a node's data directory.`,
    );
  }
  return { file, length: bytes.length, reading: readLedger(bytes) };
}
