import { join } from 'node:path';
import { type LogRecord, openReplica } from '@synod/replica';
import { clusterOf } from '@synod/roles';
import { type LogDisk, nodeDisk, RuntimeError } from '@synod/runtime';
import { attempt } from '@synod/runtime/internal';
import { type Beginning, skippedBefore } from '../configuration/configuration.js';
import type { SnapshotPlace } from '../log-store.js';
import { configurationsIn, firstRecord, folderOf } from './member-disk.js';
import { type LogFolder, logFiles, recoverLog, segmentName, snapshotName } from './recover.js';
import { type LogOwner } from './segment.js';
import { openSnapshotFile } from './snapshot-file.js';

/** The log of a member as it is on the disk: everything that the member would start with. */
export interface LogIn extends LogOwner {
  /** No other log that the member had has the same. */
  readonly identity: string;
  /** The files that the member needs, the snapshot first, and their length in bytes. */
  readonly files: readonly { readonly file: string; readonly length: number }[];
  /** The latest snapshot, and the number of bytes of its state. */
  readonly snapshot: (SnapshotPlace & { readonly size: number }) | undefined;
  readonly records: readonly LogRecord[];
  /** The place in the last file from which on a crash has torn a record: the member will cut it. */
  readonly torn?: number;
  /** The number of records that were ever written, up to the last of these. */
  readonly position: number;
  /** The last slot and the last command that the member knows to be chosen. Undefined: it waits for the state of others. */
  readonly executed: SnapshotPlace | undefined;
  /** The place at which it goes on with another log, if it is not the first one of its cluster. */
  readonly beginning?: Beginning;
  /** Set if other members go on behind it. */
  readonly hasEnded?: true;
}

/** All logs in the data folder of a member: it has one for each configuration that it still needs. */
export interface LogsIn {
  /** Those that are whole, the latest one last. */
  readonly logs: readonly LogIn[];
  /** Everything that is wrong: each error names the file and the byte. */
  readonly damage: readonly RuntimeError[];
}

const pieceLength = 1024 ** 2;

/**
 * Reads the latest log of a member without changing or locking it. Every byte that the member needs is checked, those of
 * the snapshot too. The member may be running.
 *
 * @returns undefined if the folder has none
 * @throws RuntimeError `damaged-ledger`, `damaged-snapshot`, `other-version`, `disk-failed`, `read-only`
 */
export async function readLogIn(folder: string, disk: LogDisk = nodeDisk): Promise<LogIn | undefined> {
  const { logs, damage } = await readLogsIn(folder, disk);
  if (damage[0] !== undefined) throw damage[0];
  return logs.at(-1);
}

/**
 * The same for all logs of a member. What is damaged is returned, and the rest is read nevertheless.
 *
 * @throws RuntimeError `other-version`, `disk-failed`, `read-only`
 */
export async function readLogsIn(data: string, disk: LogDisk = nodeDisk): Promise<LogsIn> {
  for (let tries = 1; ; tries += 1) {
    const before = await filesIn(data, disk);
    const found = await readOnce(data, disk);
    if (found.damage.length === 0 || tries === mostTries) return found;
    // What a member removes while it is being read looks damaged.
    const left = new Set(await filesIn(data, disk));
    if (before.every((file) => left.has(file))) return found;
  }
}

/** A member that runs has a new snapshot every few seconds at most. */
const mostTries = 5;

async function filesIn(data: string, disk: LogDisk): Promise<readonly string[]> {
  const folders = await attempt(data, 'read', () => configurationsIn(data, disk));
  const files = folders.map(async (number) => {
    const folder = folderOf(data, number);
    const { segments, snapshots } = await logFiles({ disk, folder });
    return [...segments.map(segmentName), ...snapshots.map(snapshotName)].map((name) => join(folder, name));
  });
  return (await Promise.all(files)).flat();
}

async function readOnce(data: string, disk: LogDisk): Promise<LogsIn> {
  const logs: LogIn[] = [];
  const damage: RuntimeError[] = [];
  const tried = async <T>(work: () => Promise<T>): Promise<T | undefined> => {
    try {
      return await work();
    } catch (error) {
      if (!(error instanceof RuntimeError) || !error.code.startsWith('damaged-')) throw error;
      // The head of a snapshot is read twice.
      if (damage.every(({ message }) => message !== error.message)) damage.push(error);
      return undefined;
    }
  };
  for (const number of await attempt(data, 'read', () => configurationsIn(data, disk))) {
    const place = { disk, folder: folderOf(data, number) };
    if (number === 1 && (await hasGoneOn(place))) continue;
    const before = damage.length;
    const snapshot = await tried(() => checkSnapshot(place));
    const log = await tried(() => readLog(place, snapshot));
    if (log !== undefined) logs.push(log);
    // Then the member needs nothing of the logs before: it may have ended while it removed them.
    if (log?.snapshot !== undefined && damage.length === before) damage.length = 0;
  }
  if (damage.length === 0) await tried(async () => checkEarlier(data, logs));
  return { logs, damage };
}

interface CheckedSnapshot {
  readonly file: string;
  /** The number of bytes of the state, and of the file. */
  readonly size: number;
  readonly length: number;
}

/** Reads the whole latest snapshot. */
async function checkSnapshot({ disk, folder }: LogFolder): Promise<CheckedSnapshot | undefined> {
  const number = (await logFiles({ disk, folder })).snapshots.at(-1);
  if (number === undefined) return undefined;
  const path = join(folder, snapshotName(number));
  const file = await openSnapshotFile(disk, path);
  if (file === undefined) return undefined;
  try {
    for (let from = 0; from < file.size; from += pieceLength) await file.read(from, pieceLength);
    return { file: path, size: file.size, length: file.length };
  } finally {
    await file.close();
  }
}

async function readLog(place: LogFolder, checked: CheckedSnapshot | undefined): Promise<LogIn | undefined> {
  const { disk, folder } = place;
  const found = await recoverLog(place, await logFiles(place));
  if (found === undefined) return undefined;
  const { next, segments, records, torn } = found;
  const { cluster, node, configuration, members, identity, position, start: beginning } = next.head;
  const files = checked === undefined ? [] : [{ file: checked.file, length: checked.length }];
  for (const number of segments) {
    const file = join(folder, segmentName(number));
    const reader = await attempt(file, 'read', () => disk.openToRead(file));
    files.push({ file, length: reader?.size ?? 0 });
    await reader?.close();
  }
  const snapshot = found.snapshot && { slot: found.snapshot.slot, index: found.snapshot.index };
  const { status } = openReplica(
    { id: node, cluster: clusterOf([node]), life: 0, isLater: beginning !== undefined },
    { snapshot, records, before: beginning?.earlier === undefined ? undefined : beginning.index },
  ).replica;
  return {
    cluster,
    node,
    configuration,
    members,
    identity,
    files,
    snapshot: snapshot && { ...snapshot, size: checked?.size ?? 0 },
    records,
    ...(torn !== undefined && { torn }),
    position: position + next.records.length,
    executed: status.slot < 0 ? undefined : { slot: status.slot, index: status.index },
    ...(beginning && { beginning }),
    ...(status.hasEnded && { hasEnded: true }),
  };
}

/** Whether the first log is gone, and only the sign is there that keeps older programs out. */
async function hasGoneOn(place: LogFolder): Promise<boolean> {
  const last = (await logFiles(place)).segments.at(-1);
  return last !== undefined && (await firstRecord(place, last))?.['goesOn'] !== undefined;
}

/** A log without a snapshot goes on where an earlier one has ended, which must be there. */
function checkEarlier(data: string, logs: readonly LogIn[]): void {
  for (let log = logs.at(-1); log !== undefined && log.snapshot === undefined; ) {
    const { configuration, beginning } = log;
    if (beginning?.earlier === undefined) return;
    const { earlier } = beginning;
    const index = beginning.index - skippedBefore(beginning);
    log = logs.find((one) => one.configuration === earlier);
    if (log?.hasEnded === true && log.executed?.index === index) continue;
    const reason = log === undefined ? 'is missing' : `does not end there`;
    throw new RuntimeError(
      'damaged-ledger',
      `${folderOf(data, configuration)} goes on behind command ${index} of configuration ${earlier}, whose log ${reason}. What the node has executed may be lost: give it back its data, or keep it out of the cluster.`,
    );
  }
}
