import { join } from 'node:path';
import { type LogRecord, openReplica } from '@synod/replica';
import { clusterOf } from '@synod/roles';
import { RuntimeError } from '@synod/runtime';
import { type LogDisk, nodeDisk, withDiskErrors } from '@synod/runtime/internal';
import { type ConfigurationStart, skippedIndexCount } from '../configuration/configuration.js';
import { verifyRecoveryPoint } from '../recovery/files.js';
import type { SnapshotMeta } from '../store.js';
import { listConfigurations, logDirectoryOf, readSegmentHeader } from './member-disk.js';
import { type LogDirectory, listLogFiles, recoverLog, segmentName, snapshotName } from './recover.js';
import type { LogOwner } from './segment.js';
import { openSnapshotFile } from './snapshot-file.js';

/** A member's log as stored on disk: everything that the member would recover. */
export interface StoredLog extends LogOwner {
  /** An ID that is unique among all logs that the member has had. */
  readonly identity: string;
  /** The files that the member needs, snapshot first, with their sizes in bytes. */
  readonly files: readonly { readonly file: string; readonly length: number }[];
  /** The latest snapshot, with the size of its state in bytes. */
  readonly snapshot: (SnapshotMeta & { readonly size: number }) | undefined;
  readonly records: readonly LogRecord[];
  /** The offset of a torn write in the last file, if any. The member will discard it. */
  readonly torn?: number;
  /** The total number of records ever written to this log, including compacted ones. */
  readonly position: number;
  /**
   * The last slot and command index that the member knows to be chosen. Undefined if it is waiting for a peer's
   * snapshot.
   */
  readonly executed: SnapshotMeta | undefined;
  /** The point at which this log continues an earlier configuration. Undefined in a cluster's first configuration. */
  readonly beginning?: ConfigurationStart;
  /** Set if the log is sealed, and a later configuration continues it. */
  readonly hasEnded?: true;
}

/** All logs in a member's data directory: one for each configuration that it still needs. */
export interface StoredLogs {
  /** The intact logs, oldest first. */
  readonly logs: readonly StoredLog[];
  /** The detected corruption. Each error names the file and the byte offset. */
  readonly damage: readonly RuntimeError[];
}

const chunkBytes = 1024 ** 2;

/**
 * Inspects all logs of a member without modifying or locking them, so the member may be running. Every byte that it needs
 * is verified, including the snapshot. Corruption is returned instead of thrown, and the rest is still read.
 *
 * @throws RuntimeError `other-version`, `disk-failed`, `read-only`
 */
export async function inspectLogs(dataDir: string, disk: LogDisk = nodeDisk): Promise<StoredLogs> {
  for (let attempts = 1; ; attempts += 1) {
    const before = await listAllFiles(dataDir, disk);
    const result = await readOnce(dataDir, disk);
    if (result.damage.length === 0 || attempts === maxAttempts) return result;
    // A file that a running member removes during the inspection looks like corruption.
    const remaining = new Set(await listAllFiles(dataDir, disk));
    if (before.every((file) => remaining.has(file))) return result;
  }
}

/** A running member takes a snapshot at most every few seconds, so a few attempts are enough. */
const maxAttempts = 5;

async function listAllFiles(dataDir: string, disk: LogDisk): Promise<readonly string[]> {
  const configurations = await withDiskErrors(dataDir, 'read', () => listConfigurations(dataDir, disk));
  const files = configurations.map(async (number) => {
    const dir = logDirectoryOf(dataDir, number);
    const { segments, snapshots } = await listLogFiles({ disk, folder: dir });
    return [...segments.map(segmentName), ...snapshots.map(snapshotName)].map((name) => join(dir, name));
  });
  return (await Promise.all(files)).flat();
}

async function readOnce(dataDir: string, disk: LogDisk): Promise<StoredLogs> {
  const logs: StoredLog[] = [];
  const corruptionErrors: RuntimeError[] = [];
  const collectCorruption = async <T>(work: () => Promise<T>): Promise<T | undefined> => {
    try {
      return await work();
    } catch (error) {
      if (!(error instanceof RuntimeError) || !error.code.startsWith('damaged-')) throw error;
      // A snapshot's header is read twice, so skip duplicate errors.
      if (corruptionErrors.every(({ message }) => message !== error.message)) corruptionErrors.push(error);
      return undefined;
    }
  };
  for (const number of await withDiskErrors(dataDir, 'read', () => listConfigurations(dataDir, disk))) {
    const logDir = { disk, folder: logDirectoryOf(dataDir, number) };
    if (number === 1 && (await hasOnlyDowngradeGuard(logDir))) continue;
    const previousErrorCount = corruptionErrors.length;
    const snapshot = await collectCorruption(() => checkSnapshot(logDir));
    const log = await collectCorruption(() => readLog(logDir, snapshot));
    if (log !== undefined) logs.push(log);
    // An intact snapshot makes earlier logs obsolete, so ignore their errors: a crash may have left them partly removed.
    if (log?.snapshot !== undefined && corruptionErrors.length === previousErrorCount)
      corruptionErrors.length = 0;
  }
  if (corruptionErrors.length === 0) await collectCorruption(async () => checkPredecessors(dataDir, logs));
  await collectCorruption(() => verifyRecoveryPoint(dataDir, disk));
  return { logs, damage: corruptionErrors };
}

interface CheckedSnapshot {
  readonly file: string;
  /** The size of the state, in bytes. */
  readonly size: number;
  /** The size of the file, in bytes. */
  readonly length: number;
}

/** Verifies the whole latest snapshot. */
async function checkSnapshot({ disk, folder }: LogDirectory): Promise<CheckedSnapshot | undefined> {
  const number = (await listLogFiles({ disk, folder })).snapshots.at(-1);
  if (number === undefined) return undefined;
  const path = join(folder, snapshotName(number));
  const file = await openSnapshotFile(disk, path);
  if (file === undefined) return undefined;
  try {
    for (let from = 0; from < file.size; from += chunkBytes) await file.read(from, chunkBytes);
    return { file: path, size: file.size, length: file.length };
  } finally {
    await file.close();
  }
}

async function readLog(
  logDir: LogDirectory,
  verifiedSnapshot: CheckedSnapshot | undefined,
): Promise<StoredLog | undefined> {
  const { disk, folder } = logDir;
  const recovered = await recoverLog(logDir, await listLogFiles(logDir));
  if (recovered === undefined) return undefined;
  const { next, segments, records, torn } = recovered;
  const { cluster, node, configuration, members, identity, position, start: logStart } = next.header;
  const files =
    verifiedSnapshot === undefined ? [] : [{ file: verifiedSnapshot.file, length: verifiedSnapshot.length }];
  for (const number of segments) {
    const file = join(folder, segmentName(number));
    const reader = await withDiskErrors(file, 'read', () => disk.openToRead(file));
    files.push({ file, length: reader?.size ?? 0 });
    await reader?.close();
  }
  const snapshot = recovered.snapshot && { slot: recovered.snapshot.slot, index: recovered.snapshot.index };
  const { status } = openReplica(
    { id: node, cluster: clusterOf([node]), life: 0, isLater: logStart !== undefined },
    { snapshot, records, before: logStart?.earlier === undefined ? undefined : logStart.index },
  ).replica;
  return {
    cluster,
    node,
    configuration,
    members,
    identity,
    files,
    snapshot: snapshot && { ...snapshot, size: verifiedSnapshot?.size ?? 0 },
    records,
    ...(torn !== undefined && { torn }),
    position: position + next.records.length,
    executed: status.slot < 0 ? undefined : { slot: status.slot, index: status.index },
    ...(logStart && { beginning: logStart }),
    ...(status.hasEnded && { hasEnded: true }),
  };
}

/** Whether the first log has been removed, leaving only the marker segment that prevents a downgrade. */
async function hasOnlyDowngradeGuard(logDir: LogDirectory): Promise<boolean> {
  const last = (await listLogFiles(logDir)).segments.at(-1);
  return last !== undefined && (await readSegmentHeader(logDir, last))?.['goesOn'] !== undefined;
}

/** A log without a snapshot continues an earlier one, which must exist and end where this one starts. */
function checkPredecessors(dataDir: string, logs: readonly StoredLog[]): void {
  for (let log = logs.at(-1); log !== undefined && log.snapshot === undefined;) {
    const { configuration, beginning: logStart } = log;
    if (logStart?.earlier === undefined) return;
    const { earlier: previousNumber } = logStart;
    const index = logStart.index - skippedIndexCount(logStart);
    log = logs.find((candidate) => candidate.configuration === previousNumber);
    if (log?.hasEnded === true && log.executed?.index === index) continue;
    const reason = log === undefined ? 'is missing' : 'does not end at that command';
    throw new RuntimeError(
      'damaged-ledger',
      `${logDirectoryOf(dataDir, configuration)} continues after command ${index} of configuration ${previousNumber}, ` +
        `whose log ${reason}. Executed commands may have been lost. ` +
        'Replace the member. It is not safe to start it from an older copy of its data directory.',
    );
  }
}
