import { join } from 'node:path';
import { RuntimeError } from '@synod/runtime';
import { attempt, turns } from '@synod/runtime/internal';
import type { SnapshotPlace, SnapshotWriter, StoredSnapshot } from '../log-store.js';
import { type LogFolder, type NumberedSnapshot, snapshotName } from './recover.js';
import type { LogOwner } from './segment.js';
import { createSnapshotFile, openSnapshotFile, snapshotVersion } from './snapshot-file.js';

/** The snapshots of a log. The latest one is kept. */
export interface Snapshots {
  readonly latest: NumberedSnapshot | undefined;
  write(place: SnapshotPlace): Promise<SnapshotWriter>;
  read(): Promise<StoredSnapshot | undefined>;
  /** Whether the snapshot of this number must stay whole: it is the latest one, or is to be that, or somebody reads it. */
  isNeeded(number: number): boolean;
  /** Whether somebody reads any of them. */
  readonly areRead: boolean;
  /** Waits for a snapshot that is getting its name. No other one gets one: the folder may soon be another's. */
  close(): Promise<void>;
}

export interface SnapshotsOptions {
  readonly place: LogFolder;
  readonly owner: LogOwner;
  readonly latest: NumberedSnapshot | undefined;
  readonly nextNumber: () => number;
  /** Told of every failure of the disk: the member must end. */
  readonly fail: (error: Error) => void;
  /** Called when there is a new snapshot, which makes the older ones superfluous. */
  readonly tidy: () => void;
}

export function openSnapshots(options: SnapshotsOptions): Snapshots {
  const { place, nextNumber, tidy } = options;
  const { disk, folder } = place;
  let { latest } = options;
  let isClosed = false;
  /** Those who read snapshots now. */
  const readers = new Set<Pick<NumberedSnapshot, 'number'>>();
  // Two that end at once must not both take themselves for the latest.
  const commits = turns();
  /** Gives a finished file its name, unless another snapshot has come meanwhile that is further. */
  const name = async (fresh: string, { slot, index }: SnapshotPlace): Promise<void> => {
    if (isClosed) throw closed(folder);
    if (slot <= (latest?.slot ?? -1)) return discard(place, fresh);
    const number = nextNumber();
    const path = join(folder, snapshotName(number));
    await attempt(path, 'named', () => disk.rename(join(folder, fresh), path));
    await attempt(folder, 'synced', () => disk.syncFolder(folder));
    latest = { slot, index, number };
    return tidy();
  };
  return {
    get latest() {
      return latest;
    },
    write: (snapshot) =>
      orFail(options, async () => {
        if (isClosed) throw closed(folder);
        const fresh = `${snapshotName(nextNumber())}.new`;
        return beginFile(options, fresh, snapshot, () => commits.take(() => name(fresh, snapshot)));
      }),
    read: () =>
      orFail(options, () =>
        openLatest(
          place,
          () => latest,
          (reader) => {
            readers.add(reader);
            return () => {
              readers.delete(reader);
              // A later one may have taken its place meanwhile.
              if (!isClosed && reader.number !== latest?.number) tidy();
            };
          },
        ),
      ),
    isNeeded: (number) =>
      number >= (latest?.number ?? 0) || [...readers].some((reader) => reader.number === number),
    get areRead() {
      return readers.size > 0;
    },
    async close() {
      isClosed = true;
      await commits.take(async () => {}).catch(() => {});
    },
  };
}

/** Begins the file of a snapshot. @param named gives it its name when it is whole and durable */
async function beginFile(
  options: SnapshotsOptions,
  fresh: string,
  { slot, index }: SnapshotPlace,
  named: () => Promise<void>,
): Promise<SnapshotWriter> {
  const { place, owner } = options;
  const head = { snapshot: snapshotVersion, ...owner, slot, index };
  const file = await createSnapshotFile(place.disk, join(place.folder, fresh), head);
  const giveUp = async (): Promise<void> => {
    await file.close();
    await discard(place, fresh);
  };
  const commit = async (): Promise<void> => {
    try {
      await file.end();
    } catch (error) {
      // A full disk gets its room back.
      await giveUp().catch(() => {});
      throw error;
    }
    await file.close();
    await named();
  };
  return {
    write: (chunk, isUrgent) => orFail(options, () => file.write(chunk, isUrgent)),
    commit: () => orFail(options, commit),
    discard: giveUp,
  };
}

function closed(folder: string): RuntimeError {
  return new RuntimeError('closed', `The log in ${folder} has been closed.`);
}

async function discard({ disk, folder }: LogFolder, name: string): Promise<void> {
  await attempt(join(folder, name), 'removed', () => disk.remove(join(folder, name)));
}

/** Reports a failure: a member whose disk fails must end, whatever it was doing. */
async function orFail<T>({ fail }: SnapshotsOptions, work: () => Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (error) {
    fail(error as Error);
    throw error;
  }
}

/** @param begin is told which one is going to be read, and returns a function that is told of the end */
async function openLatest(
  { disk, folder }: LogFolder,
  latest: () => NumberedSnapshot | undefined,
  begin: (reader: Pick<NumberedSnapshot, 'number'>) => () => void,
): Promise<StoredSnapshot | undefined> {
  for (;;) {
    const wanted = latest();
    if (wanted === undefined) return undefined;
    const { slot, index, number } = wanted;
    const path = join(folder, snapshotName(number));
    const end = begin({ number });
    const file = await openSnapshotFile(disk, path).catch((error: unknown) => {
      end();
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
          end();
        },
      };
    }
    end();
    // Otherwise a newer one has taken its place just now.
    if (wanted === latest()) {
      throw new RuntimeError('damaged-snapshot', `${path} is missing: somebody has removed it.`);
    }
  }
}
