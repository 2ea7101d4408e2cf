import { randomUUID } from 'node:crypto';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { AcquaintanceRecord, Cluster, NodeId } from '@synod/roles';
import { type DiskReader, type LogDisk, nodeDisk, RuntimeError, shortDigest } from '@synod/runtime';
import { attempt, namesOf, refuseUnknown, turns } from '@synod/runtime/internal';
import type { Beginning } from '../configuration/configuration.js';
import type { LogStore } from '../log-store.js';
import { beginJournal, type Journal, type JournalOptions } from './journal.js';
import {
  type LogFiles,
  type LogFolder,
  logFiles,
  type NumberedSnapshot,
  type RecoveredLog,
  recoverLog,
  segmentName,
  snapshotName,
} from './recover.js';
import { type LogOwner, segmentVersion } from './segment.js';
import { openSnapshots } from './stored-snapshots.js';

export interface LogStorageOptions {
  readonly folder: string;
  readonly node: NodeId;
  /** The members and their rules. A folder of other members is refused, for its ballots belong to others. */
  readonly cluster: Cluster;
  /** The number of the configuration (default: 1). */
  readonly configuration?: number;
  /** The disk (default: the file system of this machine). */
  readonly disk?: LogDisk;
  /** The number of bytes after which a segment is continued in a new one (default: 64 MiB). */
  readonly segmentBytes?: number;
  /** The records of a new log that goes on with another one. */
  readonly first?: FirstRecords;
  /** Opens a log that has ended, whoever its members were. */
  readonly hasEnded?: boolean;
}

const names = namesOf<LogStorageOptions>()(
  'folder node cluster configuration disk segmentBytes first hasEnded',
);

/** The beginning of a log that goes on with another one: its members know each other already. */
export interface FirstRecords {
  readonly beginning: Beginning;
  /** The identity of this member's disk. */
  readonly identity: string;
  readonly acquaintances: readonly AcquaintanceRecord[];
}

/** The disk of one member, and the amount of it that the next start would read. */
export interface LogStorage extends LogStore {
  /** The number of bytes since the last checkpoint. A program takes a snapshot when they are too many. */
  readonly size: number;
  /** Whether somebody reads one of its snapshots: a program may do so after it was closed. */
  readonly isRead: boolean;
}

/**
 * Opens the log in a member's folder, or begins one. The folder is locked until it is closed.
 *
 * The last write of the process before may have failed, although its bytes can be read: they are written anew,
 * in a new segment. Everything before them is certain, because no write begins until the last one is durable.
 * So a start costs one small write, however long the log is.
 *
 * Two things are left to the caller: a member whose log is new may have lost its old one (`origin`, and
 * `acquaintance` in `@synod/roles`), and no command may have 16 MiB or more.
 *
 * @throws RuntimeError `damaged-ledger`, `damaged-snapshot`, `other-version`, `other-cluster`, `other-node`,
 * `other-configuration`, `locked`, `read-only`, `disk-full`, `disk-failed`
 */
export async function openLogStorage(options: LogStorageOptions): Promise<LogStorage> {
  const { folder, disk = nodeDisk } = options;
  refuseUnknown(options, names, 'openLogStorage');
  await attempt(folder, 'made', () => disk.makeFolder(folder));
  const release = await attempt(folder, 'locked', () => disk.lock(folder));
  try {
    return await open({ disk, folder }, options, release);
  } catch (error) {
    await release().catch(() => {});
    throw error;
  }
}

const defaultSegmentBytes = 64 * 1024 ** 2;

async function open(
  place: LogFolder,
  options: LogStorageOptions,
  release: () => Promise<void>,
): Promise<LogStorage> {
  const { cluster, node, configuration = 1, first, hasEnded = false } = options;
  const owner: LogOwner = { cluster: cluster.name, node, configuration, members: shortDigest(cluster) };
  const files = await logFiles(place);
  const { next, needed, records, acquaintances, ...found } =
    (await recoverLog(place, files, hasEnded ? undefined : owner)) ?? newLog(owner, first);
  let { last } = files;
  const nextNumber = (): number => (last += 1);
  const latest = await named(place, found.snapshot, nextNumber);
  const sweeper = sweep(place);
  const journal = await beginWithRoom(place, next.records, {
    head: next.head,
    place,
    acquaintances,
    nextNumber,
    needed,
    segmentBytes: options.segmentBytes ?? defaultSegmentBytes,
    tidy: (number) => sweeper.remove((old) => old.segments.filter((one) => one < number).map(segmentName)),
  });
  const snapshots = openSnapshots({
    place,
    owner,
    latest,
    nextNumber,
    fail: (error) => void journal.fail(error),
    tidy: () =>
      sweeper.remove((old) => old.snapshots.filter((one) => !snapshots.isNeeded(one)).map(snapshotName)),
  });
  // The previous process was interrupted while it dropped segments, perhaps before the checkpoint had a durable name.
  if (files.segments.some((number) => number < (needed[0]?.number ?? 0)))
    await journal.dropCovered(latest?.slot ?? 0);
  sweeper.remove(() => obsoleteFiles(files, needed));
  let recovered = { snapshot: latest && { slot: latest.slot, index: latest.index }, records };
  return {
    get recovered() {
      return recovered;
    },
    beginning: next.head.start,
    origin: journal.origin,
    append: (more) => journal.append(more),
    sync: () => journal.sync(),
    checkpoint(standing) {
      journal.checkpoint(standing, snapshots.latest?.slot ?? 0);
      // They would keep the bytes of old segments in memory.
      recovered = { ...recovered, records: [] };
    },
    writeSnapshot: (snapshot) => snapshots.write(snapshot),
    readSnapshot: () => snapshots.read(),
    get size() {
      return journal.size;
    },
    get isRead() {
      return snapshots.areRead;
    },
    async close() {
      try {
        await snapshots.close();
        await journal.close();
      } finally {
        await sweeper.done();
        await release();
      }
    },
  };
}

/** The files of the previous process that a started log no longer needs. Its latest snapshot has a new name by then. */
function obsoleteFiles(
  { segments, snapshots, unfinished }: LogFiles,
  needed: RecoveredLog['needed'],
): readonly string[] {
  const unused = segments.filter((one) => !needed.some(({ number }) => number === one));
  return [...unused.map(segmentName), ...snapshots.map(snapshotName), ...unfinished];
}

/** Begins the journal. If the disk is full, that may be because of files that a crash has left: they go first then. */
async function beginWithRoom(
  place: LogFolder,
  records: RecoveredLog['records'],
  options: JournalOptions,
): Promise<Journal> {
  try {
    return await beginJournal(options, records);
  } catch (error) {
    const { unfinished } = await logFiles(place);
    if (!(error instanceof RuntimeError && error.code === 'disk-full') || unfinished.length === 0)
      throw error;
    for (const name of unfinished) await place.disk.remove(join(place.folder, name));
    return beginJournal(options, records);
  }
}

/** A log that nothing was written to. Its identity tells it from every other that the node had. */
function newLog(
  owner: LogOwner,
  { beginning: start, identity, acquaintances }: Partial<FirstRecords> = {},
): RecoveredLog {
  const whose = { segment: segmentVersion, ...owner, identity: identity ?? randomUUID() };
  const head = { ...whose, position: 0, snapshot: 0, ...(start && { start }) };
  return {
    acquaintances: acquaintances ?? [],
    snapshot: undefined,
    records: [],
    torn: undefined,
    next: { head, records: [] },
    segments: [],
    needed: [],
  };
}

/**
 * Gives the latest snapshot a new name. Its bytes are durable, but the sync of its name may have failed: a
 * second one would succeed and write nothing. The next segment syncs the folder.
 */
async function named(
  { disk, folder }: LogFolder,
  snapshot: NumberedSnapshot | undefined,
  nextNumber: () => number,
): Promise<NumberedSnapshot | undefined> {
  if (snapshot === undefined) return undefined;
  const number = nextNumber();
  const path = join(folder, snapshotName(number));
  await attempt(path, 'named', () => disk.rename(join(folder, snapshotName(snapshot.number)), path));
  return { ...snapshot, number };
}

/**
 * A file is cut off by so many bytes at a time, with so many milliseconds between: some disks let nobody write until they have
 * taken back all of its room, and votes would wait for it.
 */
const step = 4 * 1024 ** 2;
const pause = 10;

/** Obsolete files that are still there after this time are removed at once: otherwise a busy log would outgrow their removal. */
const maxSweepMs = 5000;

/**
 * Removes a file. It gets the name of an unfinished one first, because a crash may leave a part of it.
 *
 * @param isUrgent whether it must be removed as a whole: because somebody reads it, who can go on then; or to have it gone at
 * once, whoever waits
 */
export async function removeFile(
  { disk, folder }: LogFolder,
  name: string,
  isUrgent: () => boolean = () => false,
): Promise<void> {
  const path = join(folder, name);
  const { size } = await look(disk, path);
  if (size <= step || isUrgent()) return disk.remove(path);
  const renamed = name.endsWith('.new') ? path : `${path}.new`;
  if (renamed !== path) await disk.rename(path, renamed);
  // If it can't be cut off, it is removed as a whole: nobody looks for its new name before the next start.
  await cutOff(disk, renamed, isUrgent).catch(() => {});
  await disk.remove(renamed);
}

async function look(disk: LogDisk, path: string): Promise<Pick<DiskReader, 'size' | 'isShared'>> {
  const reader = await disk.openToRead(path);
  await reader?.close();
  return reader ?? { size: 0 };
}

async function cutOff(disk: LogDisk, path: string, isUrgent: () => boolean): Promise<void> {
  // Whoever has opened it under its old name reads by now.
  await sleep(pause);
  const { size, isShared = false } = await look(disk, path);
  // A copy of the folder that somebody makes, or has made with links, would lose the bytes, too.
  if (isShared) return;
  const file = await disk.open(path);
  try {
    for (let length = size - step; length > 0 && !isUrgent(); length -= step) {
      await file.truncate(length);
      await sleep(pause);
    }
  } finally {
    await file.close();
  }
}

/**
 * Removes files that nobody needs, while the log goes on. One that can't be removed now is removed the next
 * time: a failing disk shows itself when something is written.
 */
function sweep(place: LogFolder): {
  readonly remove: (which: (files: LogFiles) => readonly string[]) => void;
  readonly done: () => Promise<void>;
} {
  const work = turns();
  let isClosing = false;
  const run = async (which: (files: LogFiles) => readonly string[], deadline: number): Promise<void> => {
    const isUrgent = (): boolean => isClosing || performance.now() > deadline;
    try {
      for (const name of which(await logFiles(place))) await removeFile(place, name, isUrgent);
    } catch {
      // The next call tries again, or the next start.
    }
  };
  return {
    remove(which) {
      const deadline = performance.now() + maxSweepMs;
      void work.take(() => run(which, deadline));
    },
    done() {
      isClosing = true;
      return work.take(async () => {});
    },
  };
}
