import { randomUUID } from 'node:crypto';
import { join } from 'node:path';
import { namesOf } from '@synod/options';
import {
  encodeAcquaintance,
  encodeEntry,
  encodeHead,
  type LedgerHead,
  type LedgerReading,
  ledgerPosition,
  ledgerVersion,
  mendLedger,
  readLedger,
} from '@synod/roles';
import { refuseUnknown } from '../config/check-options.js';
import { RuntimeError } from '../error.js';
import { attempt, type Disk } from './disk.js';
import { createDiskLedger, type DiskLedger, type DiskLedgerOptions } from './disk-ledger.js';
import { type FilePlace, replaceFile } from './durable-write.js';
import type { LedgerOrigin } from './ledger.js';
import { nodeDisk } from './node-disk.js';

export interface LedgerOptions {
  /** The cluster's name. A ledger of another cluster is rejected. */
  readonly cluster: string;
  /** The node's ID. A ledger of another node is rejected. */
  readonly node: string;
  /**
   * The digest of the cluster configuration, from `shortDigest`. A ledger with another digest is rejected (default: not
   * checked).
   */
  readonly configuration?: string;
  /** The size in bytes above which `compactIfLarge` compacts (default: 16 MiB). */
  readonly compactAt?: number;
  /** The disk (default: the local file system). */
  readonly disk?: Disk;
}

const optionNames = namesOf<LedgerOptions>()('cluster node configuration compactAt disk');

/** The name of the ledger file in a node's data directory. */
export const ledgerFile = 'ledger';

/**
 * Opens or creates a node's ledger. It discards a torn tail and rewrites the rest, so that everything is durable when
 * this resolves.
 *
 * @throws RuntimeError `damaged-ledger`, `other-version`, `other-cluster`, `other-node`, `other-configuration`,
 * `locked`, `read-only`, `disk-full`, `disk-failed`, `unknown-option`
 */
export async function openLedger(folder: string, options: LedgerOptions): Promise<DiskLedger> {
  const { disk = nodeDisk } = options;
  refuseUnknown(options, optionNames, 'openLedger');
  const file = join(folder, ledgerFile);
  const paths: FilePlace = { disk, folder, file, fresh: `${file}.new` };
  await attempt(folder, 'made', () => disk.makeFolder(folder));
  const release = await attempt(folder, 'locked', () => disk.lock(folder));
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
  paths: FilePlace,
  options: LedgerOptions,
): Promise<Pick<DiskLedgerOptions, 'opened' | 'size' | 'entries' | 'origin'>> {
  const { disk, file } = paths;
  const bytes = await attempt(file, 'read', () => disk.read(file));
  const found = bytes && readLedger(bytes);
  if (found !== undefined) validateLedger(file, found, options);
  const isCurrentFormat = bytes !== undefined && found?.head?.identity !== undefined;
  const chunks = isCurrentFormat
    ? [withoutTornTail(bytes, found)]
    : encodeWithIdentity(found ?? { head: options });
  const reading = isCurrentFormat ? found : readLedger(Buffer.concat(chunks));
  // The previous process may have stopped because of a failed sync. These bytes would then be readable but not on disk,
  // and no later sync would write them.
  const opened = await replaceFile(paths, chunks);
  const entries = reading.entries.map(({ instance = '', record }) => ({ instance, record }));
  return { opened, size: reading.end, entries, origin: originOf(reading) };
}

function withoutTornTail(bytes: Uint8Array, reading: LedgerReading): Uint8Array {
  return reading.rest === 'whole' ? bytes : mendLedger(bytes, reading);
}

/** Rejects a ledger that this node must not run on. */
function validateLedger(
  file: string,
  reading: LedgerReading,
  { cluster, node, configuration }: LedgerOptions,
): void {
  const { head, rest, at } = reading;
  if (head !== undefined && head.ledger > ledgerVersion) {
    throw new RuntimeError(
      'other-version',
      `${file} has version ${head.ledger} of the format, and this program writes version ${ledgerVersion}: start the node with the program that wrote it.`,
    );
  }
  if (rest === 'damaged' || head === undefined) {
    // A ledger is renamed into place only when its header is durable, so no crash leaves one without a header.
    const reason = reading.reason ?? 'it ends before the name of its node';
    throw new RuntimeError(
      'damaged-ledger',
      `${file} is damaged at byte ${at}: ${reason}. What the node has promised may be lost: give it back its data, or keep it out of the cluster.`,
    );
  }
  if (head.cluster !== cluster) {
    throw new RuntimeError(
      'other-cluster',
      `${file} is of the cluster ${head.cluster}, not of ${cluster}: give ${node} a folder of its own.`,
    );
  }
  if (head.node !== node) {
    throw new RuntimeError(
      'other-node',
      `${file} is the ledger of ${head.node}, not of ${node}: give each node a folder of its own.`,
    );
  }
  const stored = head.configuration;
  if (stored !== undefined && configuration !== undefined && stored !== configuration) {
    throw new RuntimeError(
      'other-configuration',
      `${file} was written under another configuration of the cluster ${cluster} (${stored}, not ${configuration}): start ${node} with the nodes, their order and roles, the quorums and the learning that it had.`,
    );
  }
}

/**
 * Encodes a new ledger with a unique identity, or upgrades one of version 1. The node of an upgraded ledger may have
 * promised anything, so its handshake counts as complete.
 */
function encodeWithIdentity({
  head,
  entries,
}: {
  readonly head: Omit<LedgerHead, 'ledger'> | undefined;
  readonly entries?: LedgerReading['entries'];
}): readonly Uint8Array[] {
  if (head === undefined) throw new RangeError('a ledger without a head has no identity');
  const { cluster, node, configuration } = head;
  const header = encodeHead(cluster, node, configuration, { identity: randomUUID(), base: 0 });
  if (entries === undefined) return [header];
  return [header, encodeAcquaintance({ type: 'met', assumed: true }), ...entries.map(encodeEntry)];
}

/** @throws RangeError if the ledger is of version 1 */
function originOf(reading: LedgerReading): Omit<LedgerOrigin, 'remember'> {
  const { head, acquaintances = [] } = reading;
  if (head?.identity === undefined) throw new RangeError('a ledger of version 1 has no identity');
  return { identity: head.identity, acquaintances, position: ledgerPosition(reading) };
}

/** A node's ledger as stored on disk, even if it is corrupt or torn, and whichever node owns it. */
export interface LedgerIn {
  readonly file: string;
  /** The file size in bytes. */
  readonly length: number;
  readonly reading: LedgerReading;
}

/**
 * Inspects a node's ledger without modifying or locking it. If the node is running, the record being written may look
 * torn.
 *
 * @throws RuntimeError `no-ledger`, `disk-failed`, `read-only`, or `damaged-ledger` if the file exceeds 1 GiB
 */
export async function readLedgerIn(folder: string): Promise<LedgerIn> {
  const file = join(folder, ledgerFile);
  const bytes = await attempt(file, 'read', () => nodeDisk.read(file));
  if (bytes === undefined) {
    throw new RuntimeError('no-ledger', `${folder} has no ledger: give the folder of a node's data.`);
  }
  return { file, length: bytes.length, reading: readLedger(bytes) };
}
