import { join } from 'node:path';
import { type Cluster, clusterOf, frameAt, type NodeId, writtenLength } from '@synod/roles';
import { type LogDisk, nodeDisk } from '@synod/runtime';
import { attempt, replaceFile } from '@synod/runtime/internal';
import { type Beginning, parseBeginning } from '../configuration/configuration.js';
import type { LogStore } from '../log-store.js';
import type { MemoryLogDisk } from '../memory-store.js';
import {
  type FirstRecords,
  type LogStorage,
  type LogStorageOptions,
  openLogStorage,
  removeFile,
} from './open-log-storage.js';
import { type LogFolder, logFiles, recoverLog, segmentName, snapshotName } from './recover.js';
import { type Fields, framedJson, parseJson, segmentVersion } from './segment.js';

/** The disk of a member. It has a log for each configuration that the member still needs. */
export interface MemberDisk {
  /** The latest log; undefined if the disk is empty. */
  latest(): Promise<{ readonly beginning: Beginning | undefined } | undefined>;
  /**
   * Opens the log of a configuration.
   *
   * @param first what it begins with, if it is not there yet
   */
  open(number: number, cluster: Cluster, first?: FirstRecords): Promise<LogStore>;
  /** Opens a log that has ended, to read it once more. */
  openEnded(number: number): Promise<LogStore>;
  /**
   * Removes the logs of all configurations before this one.
   *
   * @param isUrgent whether they must be gone at once
   */
  forgetBefore(number: number, isUrgent?: () => boolean): Promise<void>;
  /** The bytes that are free; undefined if the disk does not say it. */
  free(): Promise<number | undefined>;
  /** The identity that this disk will have in the log that its node waits for. */
  identity(): Promise<string>;
}

/** The folder in which a member keeps the log of a configuration: the first one is in the data folder itself. */
export function folderOf(data: string, number: number): string {
  return number === 1 ? data : join(data, `configuration.${number}`);
}

/** The numbers of the configurations that a data folder may have logs of, in their order. */
export async function configurationsIn(data: string, disk: LogDisk): Promise<readonly number[]> {
  const later = (await disk.list(data)).flatMap((each) => {
    const [, digits] = /^configuration\.([1-9]\d{0,9})$/.exec(each) ?? [];
    return digits === undefined ? [] : [Number(digits)];
  });
  return [1, ...later.toSorted((a, b) => a - b)];
}

/** @param name that of the cluster */
export function diskIn(data: string, node: NodeId, name: string, disk: LogDisk = nodeDisk): MemberDisk {
  const placeOf = (number: number): LogFolder => ({ disk, folder: folderOf(data, number) });
  const waiting = join(data, 'joining');
  const opened = new Map<number, LogStorage>();
  const openIn = async (
    configuration: number,
    given: Pick<LogStorageOptions, 'cluster' | 'first' | 'hasEnded'>,
  ): Promise<LogStorage> => {
    const { folder } = placeOf(configuration);
    const store = await openLogStorage({ ...given, folder, node, configuration, disk });
    opened.set(configuration, store);
    return store;
  };
  return {
    async latest() {
      for (const number of (await configurationsIn(data, disk)).toReversed()) {
        const place = placeOf(number);
        const { segments } = await logFiles(place);
        const last = segments.at(-1);
        if (last !== undefined) return { beginning: await beginningIn(place, last) };
      }
      return undefined;
    },
    async open(configuration, cluster, first) {
      const store = await openIn(configuration, { cluster, ...(first && { first }) });
      if (configuration === 1) return store;
      if ((await logFiles(placeOf(1))).segments.length === 0) await refuseOlder(placeOf(1), 1);
      await removeAll({ disk, folder: waiting });
      return store;
    },
    openEnded: (number) => openIn(number, { cluster: clusterOf([node], { name }), hasEnded: true }),
    async forgetBefore(present, isUrgent = () => false) {
      for (const number of await configurationsIn(data, disk)) {
        if (number >= present) return;
        const place = placeOf(number);
        const { last } = await logFiles(place);
        const old = await namesIn(place);
        if (number === 1) await refuseOlder(place, last + 1);
        const isWhole = (): boolean => isUrgent() || opened.get(number)?.isRead === true;
        for (const file of old) await removeFile(place, file, isWhole);
      }
    },
    free: async () => disk.free?.(data),
    async identity() {
      const cluster = clusterOf([node], { name });
      const store = await openLogStorage({ folder: waiting, node, cluster, configuration: 0, disk });
      await store.close();
      return store.origin.identity;
    },
  };
}

/** The fields of the first record of a segment; undefined if it is not whole. */
export async function firstRecord({ disk, folder }: LogFolder, number: number): Promise<Fields | undefined> {
  const file = join(folder, segmentName(number));
  const reader = await attempt(file, 'read', () => disk.openToRead(file));
  const bytes = (await reader?.read(0, longestHead)) ?? new Uint8Array();
  await reader?.close();
  const found = frameAt(bytes, writtenLength(bytes), 0);
  return found.type === 'frame' ? parseJson(found.payload) : undefined;
}

/** The first record of a segment says where its log begins. */
async function beginningIn(place: LogFolder, number: number): Promise<Beginning | undefined> {
  const first = await firstRecord(place, number);
  if (first !== undefined) return parseBeginning(first['start']);
  // This says what is wrong with it.
  await recoverLog(place, await logFiles(place));
  return undefined;
}

const longestHead = 65_536;

/**
 * Leaves a segment that a program refuses which knows no later configurations. It would take the folder for an empty one,
 * and begin a log of its own.
 */
async function refuseOlder({ disk, folder }: LogFolder, number: number): Promise<void> {
  const file = join(folder, segmentName(number));
  const head = { segment: segmentVersion + 1, goesOn: 'configuration.N' };
  const written = await replaceFile({ disk, folder, file, fresh: `${file}.new` }, [framedJson(head)]);
  await written.close();
}

async function namesIn(place: LogFolder): Promise<readonly string[]> {
  const { segments, snapshots, unfinished } = await logFiles(place);
  return [...segments.map(segmentName), ...snapshots.map(snapshotName), ...unfinished];
}

async function removeAll(place: LogFolder): Promise<void> {
  for (const name of await namesIn(place)) await place.disk.remove(join(place.folder, name));
}

export function diskInMemory(first: MemoryLogDisk): MemberDisk {
  const all = (): readonly MemoryLogDisk[] => {
    const found = [first];
    for (let next = first.later?.(); next !== undefined; next = next.later?.()) found.push(next);
    return found;
  };
  const numbered = (number: number): MemoryLogDisk | undefined =>
    all().find(({ beginning }) => (beginning?.configuration.number ?? 1) === number);
  return {
    latest: async () => ({ beginning: all().at(-1)?.beginning }),
    async open(number, _, given) {
      const found = numbered(number) ?? all().at(-1)?.later?.(given);
      if (found === undefined) throw new Error(`there is no disk for configuration ${number}`);
      return found.open();
    },
    openEnded: async (number) => (numbered(number) as MemoryLogDisk).open(),
    forgetBefore: async () => {},
    free: async () => undefined,
    identity: async () => first.open().origin.identity,
  };
}
