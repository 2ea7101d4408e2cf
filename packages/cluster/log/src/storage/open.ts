import { randomUUID } from 'node:crypto';
import { join } from 'node:path';
import type { Cluster, HandshakeRecord, NodeId } from '@synod/roles';
import { RuntimeError } from '@synod/runtime';
import { type LogDisk, nodeDisk, shortDigest, withDiskErrors } from '@synod/runtime/internal';
import type { ConfigurationStart } from '../configuration/configuration.js';
import type { LogStore } from '../store.js';
import type { FormatStore } from './format.js';
import { createPurger } from './purge.js';
import {
  type LogDirectory,
  type LogFiles,
  listLogFiles,
  type NumberedSnapshot,
  type RecoveredLog,
  recoverLog,
  segmentName,
  snapshotName,
} from './recover.js';
import type { LogOwner } from './segment.js';
import { openSnapshotStore } from './snapshot-store.js';
import type { SyncSource } from './sync-report.js';
import { startWalWriter, type WalWriter, type WalWriterOptions } from './wal-writer.js';

export interface LogStorageOptions {
  readonly folder: string;
  readonly node: NodeId;
  /**
   * The cluster configuration. A directory written under another configuration is rejected, because that
   * configuration assigns ballot numbers to members differently.
   */
  readonly cluster: Cluster;
  /** The configuration number (default: 1). */
  readonly configuration?: number;
  /** The disk (default: the local file system). */
  readonly disk?: LogDisk;
  /** The size in bytes at which a new segment is started (default: 64 MiB). */
  readonly segmentBytes?: number;
  /** The initial records of a new log that continues an earlier configuration. */
  readonly first?: InitialRecords;
  /** Opens a sealed log (one that a reconfiguration has ended), without checking its cluster, node or configuration. */
  readonly hasEnded?: boolean;
}

/**
 * The initial contents of a log that continues an earlier configuration. Its members already know each other's
 * identities.
 */
export interface InitialRecords {
  /** Where this log continues the earlier configuration. */
  readonly beginning: ConfigurationStart;
  /** The identity of this member's disk. */
  readonly identity: string;
  /** The handshake records, which hold the identities of the other members. */
  readonly acquaintances: readonly HandshakeRecord[];
}

/** A member's storage on disk: write-ahead log segments and snapshots. */
export interface LogStorage extends LogStore {
  /**
   * The size in bytes of the WAL that a restart would replay. It shrinks when the log is compacted after a snapshot.
   */
  readonly size: number;
}

/**
 * Opens or creates the log in a member's directory, which stays locked until the log is closed.
 *
 * The previous process's last write may have failed even though its bytes are readable, so those bytes are rewritten
 * into a new segment. All earlier writes are durable, because no write starts before the previous one is synced.
 * Startup therefore costs one small write, however long the log is.
 *
 * The caller must ensure two things: that a member with a new log has not lost an old one (see `origin`, and
 * `identityHandshake` in `@synod/roles`), and that every command is smaller than 16 MiB.
 *
 * @throws RuntimeError `damaged-ledger`, `damaged-snapshot`, `other-version`, `other-cluster`, `other-node`,
 * `other-configuration`, `locked`, `read-only`, `disk-full`, `disk-failed`
 */
export async function openLogStorage(options: LogStorageOptions): Promise<LogStorage> {
  const { folder, disk = nodeDisk } = options;
  await withDiskErrors(folder, 'created', () => disk.makeFolder(folder));
  const release = await withDiskErrors(folder, 'locked', () => disk.lock(folder));
  try {
    return await open({ disk, folder }, options, release);
  } catch (error) {
    await release().catch(() => {});
    throw error;
  }
}

const defaultSegmentBytes = 64 * 1024 ** 2;

async function open(
  logDir: LogDirectory,
  options: LogStorageOptions,
  release: () => Promise<void>,
): Promise<LogStorage & SyncSource & FormatStore> {
  const { cluster, node, configuration = 1, first: initialRecords, hasEnded: isSealed = false } = options;
  const owner: LogOwner = { cluster: cluster.name, node, configuration, members: shortDigest(cluster) };
  const files = await listLogFiles(logDir);
  const { next, needed, records, handshakeRecords, ...recovery } =
    (await recoverLog(logDir, files, isSealed ? undefined : owner)) ?? newLog(owner, initialRecords);
  let { last } = files;
  const nextNumber = (): number => (last += 1);
  const latest = await renameSnapshot(logDir, recovery.snapshot, nextNumber);
  const purger = createPurger(logDir);
  const wal = await startWalReclaimingSpace(logDir, next.records, {
    firstHeader: next.header,
    logDir,
    handshakeRecords,
    nextNumber,
    needed,
    segmentBytes: options.segmentBytes ?? defaultSegmentBytes,
    purgeBefore: (firstRetained) =>
      purger.remove((old) => old.segments.filter((n) => n < firstRetained).map(segmentName)),
  });
  const snapshots = openSnapshotStore({
    logDir,
    owner,
    latest,
    nextNumber,
    fail: (error) => void wal.fail(error),
    purge: () =>
      purger.remove((old) => old.snapshots.filter((n) => !snapshots.isNeeded(n)).map(snapshotName)),
  });
  // The previous process was interrupted while dropping segments, perhaps before the checkpoint's directory entry was durable.
  if (files.segments.some((number) => number < (needed[0]?.number ?? 0)))
    await wal.dropCovered(latest?.slot ?? 0);
  purger.remove(() => obsoleteFiles(files, needed));
  let recovered = { snapshot: latest && { slot: latest.slot, index: latest.index }, records };
  return {
    get recovered() {
      return recovered;
    },
    beginning: next.header.start,
    origin: wal.origin,
    append: (appended) => wal.append(appended),
    sync: () => wal.sync(),
    reportSyncsTo: (listener) => wal.reportSyncsTo(listener),
    get format() {
      return wal.segments.format;
    },
    setFormat: (format) => wal.segments.setFormat(format),
    checkpoint(superseding) {
      wal.checkpoint(superseding, snapshots.latest?.slot ?? 0);
      // The recovered records would keep the bytes of old segments in memory.
      recovered = { ...recovered, records: [] };
    },
    writeSnapshot: (snapshot) => snapshots.write(snapshot),
    readSnapshot: () => snapshots.read(),
    get size() {
      return wal.size;
    },
    close: () => closeInOrder(snapshots, wal).finally(() => closeInOrder(purger, { close: release })),
  };
}

async function closeInOrder(...parts: readonly { close(): Promise<void> }[]): Promise<void> {
  for (const part of parts) await part.close();
}

/** The previous process's files that are obsolete after startup. The latest snapshot has been renamed by then. */
function obsoleteFiles(
  { segments, snapshots, tempFiles }: LogFiles,
  needed: RecoveredLog['needed'],
): readonly string[] {
  const unused = segments.filter((segment) => !needed.some(({ number }) => number === segment));
  return [...unused.map(segmentName), ...snapshots.map(snapshotName), ...tempFiles];
}

/** Starts the WAL writer. If the disk is full, removes the temporary files that a crash left and tries again. */
async function startWalReclaimingSpace(
  logDir: LogDirectory,
  records: RecoveredLog['records'],
  options: WalWriterOptions,
): Promise<WalWriter> {
  try {
    return await startWalWriter(options, records);
  } catch (error) {
    const { tempFiles } = await listLogFiles(logDir);
    if (!(error instanceof RuntimeError && error.code === 'disk-full') || tempFiles.length === 0) throw error;
    for (const name of tempFiles) await logDir.disk.remove(join(logDir.folder, name));
    return startWalWriter(options, records);
  }
}

/** An empty log. Its identity distinguishes it from every other log that the node has had. */
function newLog(
  owner: LogOwner,
  { beginning: start, identity, acquaintances: handshakeRecords }: Partial<InitialRecords> = {},
): RecoveredLog {
  const ownerFields = { segment: 1, format: 1, ...owner, identity: identity ?? randomUUID() };
  const header = { ...ownerFields, position: 0, snapshot: 0, ...(start && { start }) };
  return {
    handshakeRecords: handshakeRecords ?? [],
    snapshot: undefined,
    records: [],
    torn: undefined,
    next: { header, records: [] },
    segments: [],
    needed: [],
  };
}

/**
 * Renames the latest snapshot to force a new directory entry. Its bytes are durable, but the sync of the old entry may
 * have failed, and a second sync would succeed without writing anything. Creating the next segment syncs the directory.
 */
async function renameSnapshot(
  { disk, folder }: LogDirectory,
  snapshot: NumberedSnapshot | undefined,
  nextNumber: () => number,
): Promise<NumberedSnapshot | undefined> {
  if (snapshot === undefined) return undefined;
  const number = nextNumber();
  const path = join(folder, snapshotName(number));
  await withDiskErrors(path, 'renamed into place', () =>
    disk.rename(join(folder, snapshotName(snapshot.number)), path),
  );
  return { ...snapshot, number };
}
