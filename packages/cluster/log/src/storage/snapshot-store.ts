import { join } from 'node:path';
import { RuntimeError } from '@synod/runtime';
import { createSerialQueue, withDiskErrors } from '@synod/runtime/internal';
import { isDiskFull } from '../errors.js';
import type { SnapshotMeta, SnapshotWriter, StoredSnapshot } from '../store.js';
import { type LogDirectory, type NumberedSnapshot, snapshotName } from './recover.js';
import type { LogOwner } from './segment.js';
import { createSnapshotFile, openSnapshotFile, snapshotVersion } from './snapshot-file.js';

/** The snapshot files of a log. Only the latest one is kept. */
export interface SnapshotStore {
  readonly latest: NumberedSnapshot | undefined;
  write(snapshot: SnapshotMeta): Promise<SnapshotWriter>;
  read(): Promise<StoredSnapshot | undefined>;
  /** Whether this snapshot must stay intact: it is or will be the latest one, or it is being read. */
  isNeeded(number: number): boolean;
  /** Waits for a commit in progress and prevents further ones, because another process may soon own the directory. */
  close(): Promise<void>;
}

export interface SnapshotStoreOptions {
  readonly logDir: LogDirectory;
  readonly owner: LogOwner;
  readonly latest: NumberedSnapshot | undefined;
  readonly nextNumber: () => number;
  /** Called on every disk failure, except for a temporary file that does not fit. The member must then stop. */
  readonly fail: (error: Error) => void;
  /** Called when older snapshots may have become obsolete. */
  readonly purge: () => void;
}

export function openSnapshotStore(options: SnapshotStoreOptions): SnapshotStore {
  const { logDir, nextNumber, purge } = options;
  const { disk, folder } = logDir;
  let { latest } = options;
  let isClosed = false;
  /** One entry per open reader, with the number of its snapshot. */
  const readers = new Set<Pick<NumberedSnapshot, 'number'>>();
  // Commits are serialized, so that two concurrent ones cannot both become the latest.
  const commits = createSerialQueue();
  /** Renames a finished file into place, unless a snapshot with a higher slot was committed in the meantime. */
  const publish = async (tempName: string, { slot, index }: SnapshotMeta): Promise<void> => {
    if (isClosed) throw closedError(folder);
    if (slot <= (latest?.slot ?? -1)) return discard(logDir, tempName);
    const number = nextNumber();
    const path = join(folder, snapshotName(number));
    await withDiskErrors(path, 'renamed into place', () => disk.rename(join(folder, tempName), path));
    await withDiskErrors(folder, 'synced', () => disk.syncFolder(folder));
    latest = { slot, index, number };
    return purge();
  };
  return {
    get latest() {
      return latest;
    },
    write: (snapshot) =>
      reportingFailure(options, async () => {
        if (isClosed) throw closedError(folder);
        const tempName = `${snapshotName(nextNumber())}.new`;
        return createWriter(options, tempName, snapshot, () =>
          commits
            .run(() => publish(tempName, snapshot))
            .catch((error: Error) => {
              options.fail(error);
              throw error;
            }),
        );
      }),
    read: () =>
      reportingFailure(options, () =>
        openLatest(
          logDir,
          () => latest,
          (reader) => {
            readers.add(reader);
            return () => {
              readers.delete(reader);
              // A newer snapshot may have made this one obsolete while it was being read.
              if (!isClosed && reader.number !== latest?.number) purge();
            };
          },
        ),
      ),
    isNeeded: (number) =>
      number >= (latest?.number ?? 0) || [...readers].some((reader) => reader.number === number),
    async close() {
      isClosed = true;
      await commits.run(async () => {}).catch(() => {});
    },
  };
}

/**
 * Creates a snapshot's temporary file.
 *
 * @param publish renames the file into place once it is complete and durable
 */
async function createWriter(
  options: SnapshotStoreOptions,
  tempName: string,
  { slot, index }: SnapshotMeta,
  publish: () => Promise<void>,
): Promise<SnapshotWriter> {
  const { logDir, owner } = options;
  const header = { snapshot: snapshotVersion, ...owner, slot, index };
  const file = await createSnapshotFile(logDir.disk, join(logDir.folder, tempName), header);
  const abandon = async (): Promise<void> => {
    await file.close();
    await discard(logDir, tempName);
  };
  const commit = async (): Promise<void> => {
    try {
      await file.end();
    } catch (error) {
      // Free the space, in case the disk is full.
      await abandon().catch(() => {});
      throw error;
    }
    await file.close();
    await publish();
  };
  return {
    write: (chunk, isUrgent) => reportingFailure(options, () => file.write(chunk, isUrgent)),
    commit: () => reportingFailure(options, commit),
    discard: abandon,
  };
}

function closedError(dir: string): RuntimeError {
  return new RuntimeError('closed', `The log in ${dir} is closed.`);
}

async function discard({ disk, folder }: LogDirectory, name: string): Promise<void> {
  await withDiskErrors(join(folder, name), 'removed', () => disk.remove(join(folder, name)));
}

/** Runs `work` and reports an error to `fail`: a member whose disk fails must stop, whatever it was doing. */
async function reportingFailure<T>({ fail }: SnapshotStoreOptions, work: () => Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (error) {
    if (!isDiskFull(error)) fail(error as Error);
    throw error;
  }
}

/** @param addReader registers a reader of a snapshot, and returns a function that unregisters it */
async function openLatest(
  { disk, folder }: LogDirectory,
  latest: () => NumberedSnapshot | undefined,
  addReader: (reader: Pick<NumberedSnapshot, 'number'>) => () => void,
): Promise<StoredSnapshot | undefined> {
  for (;;) {
    const target = latest();
    if (target === undefined) return undefined;
    const { slot, index, number } = target;
    const path = join(folder, snapshotName(number));
    const removeReader = addReader({ number });
    const file = await openSnapshotFile(disk, path).catch((error: unknown) => {
      removeReader();
      throw error;
    });
    if (file !== undefined) {
      return {
        slot,
        index,
        size: file.size,
        read: (from, length) => file.read(from, length),
        async close() {
          await file.close();
          removeReader();
        },
      };
    }
    removeReader();
    // The file is missing. Retry if a newer snapshot has just replaced it.
    if (target === latest()) {
      throw new RuntimeError(
        'damaged-snapshot',
        `${path} is missing: it was deleted externally. Replace the member.`,
      );
    }
  }
}
