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
import { RuntimeError } from '../runtime-error.js';
import { attempt, type Disk } from './disk-files.js';
import {
  type DiskLedger,
  type DiskLedgerOptions,
  diskLedger,
  type FilePlace,
  replaceFile,
} from './disk-ledger.js';
import type { LedgerOrigin } from './ledger-records.js';
import { nodeDisk } from './node-disk.js';

export interface LedgerOptions {
  /** The cluster's name. A ledger of another cluster is refused. */
  readonly cluster: string;
  /** The node's id. A ledger of another node is refused. */
  readonly node: string;
  /**
   * The digest of the cluster's configuration, as `shortDigest` gives it. A ledger of another configuration
   * is refused (default: not checked).
   */
  readonly configuration?: string;
  /** The length in bytes from which on `compactIfLarge` does anything (default: 16 MiB). */
  readonly compactAt?: number;
  /** The disk (default: the file system of this machine). */
  readonly disk?: Disk;
}

const names = namesOf<LedgerOptions>()('cluster node configuration compactAt disk');

/** The name of the ledger in a node's folder. */
export const ledgerFile = 'ledger';

/**
 * Opens a node's ledger, or begins one. It cuts off what a crash has torn, and writes everything else anew,
 * so that all of it is durable when this resolves.
 *
 * @throws RuntimeError `damaged-ledger`, `other-version`, `other-cluster`, `other-node`,
 * `other-configuration`, `locked`, `read-only`, `disk-full`, `disk-failed`, `unknown-option`
 */
export async function openLedger(folder: string, options: LedgerOptions): Promise<DiskLedger> {
  const { disk = nodeDisk } = options;
  refuseUnknown(options, names, 'openLedger');
  const file = join(folder, ledgerFile);
  const place: FilePlace = { disk, folder, file, fresh: `${file}.new` };
  await attempt(folder, 'made', () => disk.makeFolder(folder));
  const release = await attempt(folder, 'locked', () => disk.lock(folder));
  try {
    return diskLedger({ ...(await begin(place, options)), place, release, compactAt: options.compactAt });
  } catch (error) {
    await release().catch(() => {});
    throw error;
  }
}

async function begin(
  place: FilePlace,
  options: LedgerOptions,
): Promise<Pick<DiskLedgerOptions, 'opened' | 'size' | 'entries' | 'origin'>> {
  const { disk, file } = place;
  const bytes = await attempt(file, 'read', () => disk.read(file));
  const found = bytes && readLedger(bytes);
  if (found !== undefined) refuse(file, found, options);
  const isKept = bytes !== undefined && found?.head?.identity !== undefined;
  const pieces = isKept ? [mended(bytes, found)] : identified(found ?? { head: options });
  const reading = isKept ? found : readLedger(Buffer.concat(pieces));
  // The last process may have stopped because of a failed sync. Then these bytes can be read but are not on
  // the disk, and no sync would put them there.
  const opened = await replaceFile(place, pieces);
  const entries = reading.entries.map(({ instance = '', record }) => ({ instance, record }));
  return { opened, size: reading.end, entries, origin: originOf(reading) };
}

function mended(bytes: Uint8Array, reading: LedgerReading): Uint8Array {
  return reading.rest === 'whole' ? bytes : mendLedger(bytes, reading);
}

/** Refuses a ledger on which this node must not run. */
function refuse(file: string, reading: LedgerReading, { cluster, node, configuration }: LedgerOptions): void {
  const { head, rest, at } = reading;
  if (head !== undefined && head.ledger > ledgerVersion) {
    throw new RuntimeError(
      'other-version',
      `${file} has version ${head.ledger} of the format, and this program writes version ${ledgerVersion}: start the node with the program that wrote it.`,
    );
  }
  if (rest === 'damaged' || head === undefined) {
    // A ledger gets its name only when its head is durable, so no crash leaves one without a head.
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
  const before = head.configuration;
  if (before !== undefined && configuration !== undefined && before !== configuration) {
    throw new RuntimeError(
      'other-configuration',
      `${file} was written under another configuration of the cluster ${cluster} (${before}, not ${configuration}): start ${node} with the nodes, their order and roles, the quorums and the learning that it had.`,
    );
  }
}

/**
 * The bytes of a new ledger, with an identity that no other has; or those of one of version 1 in today's format. Its node may
 * have promised anything, so it counts as having met the others.
 */
function identified({
  head,
  entries,
}: {
  readonly head: Omit<LedgerHead, 'ledger'> | undefined;
  readonly entries?: LedgerReading['entries'];
}): readonly Uint8Array[] {
  if (head === undefined) throw new RangeError('a ledger without a head has no identity');
  const { cluster, node, configuration } = head;
  const first = encodeHead(cluster, node, configuration, { identity: randomUUID(), base: 0 });
  if (entries === undefined) return [first];
  return [first, encodeAcquaintance({ type: 'met', assumed: true }), ...entries.map(encodeEntry)];
}

/** The origin of a ledger. @throws RangeError if it is of version 1 */
function originOf(reading: LedgerReading): Omit<LedgerOrigin, 'remember'> {
  const { head, acquaintances = [] } = reading;
  if (head?.identity === undefined) throw new RangeError('a ledger of version 1 has no identity');
  return { identity: head.identity, acquaintances, position: ledgerPosition(reading) };
}

/** A node's ledger as it is on the disk, even if it is damaged or torn, and whichever node it belongs to. */
export interface LedgerIn {
  readonly file: string;
  /** The length of the file in bytes. */
  readonly length: number;
  readonly reading: LedgerReading;
}

/**
 * Reads the ledger of a node without changing or locking it. If the node is running, the record that it is
 * writing may look torn.
 *
 * @throws RuntimeError `no-ledger`, `disk-failed`, `read-only`, `damaged-ledger` if the file is longer than 1
 * GiB
 */
export async function readLedgerIn(folder: string): Promise<LedgerIn> {
  const file = join(folder, ledgerFile);
  const bytes = await attempt(file, 'read', () => nodeDisk.read(file));
  if (bytes === undefined) {
    throw new RuntimeError('no-ledger', `${folder} has no ledger: give the folder of a node's data.`);
  }
  return { file, length: bytes.length, reading: readLedger(bytes) };
}
