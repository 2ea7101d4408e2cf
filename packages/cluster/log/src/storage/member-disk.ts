import { join } from 'node:path';
import { type Cluster, clusterOf, frameAt, type NodeId, writtenLength } from '@synod/roles';
import { type LogDisk, nodeDisk } from '@synod/runtime';
import { replaceFile, withDiskErrors } from '@synod/runtime/internal';
import { type ConfigurationStart, parseConfigurationStart } from '../configuration/configuration.js';
import type { MemoryLogDisk } from '../memory-store.js';
import type { LogStore } from '../store.js';
import { type FirstRecords, type LogStorage, type LogStorageOptions, openLogStorage } from './open.js';
import { removeFile } from './purge.js';
import { type LogDirectory, listLogFiles, recoverLog, segmentName, snapshotName } from './recover.js';
import { type Fields, framedJson, parseJson, segmentVersion } from './segment.js';

/** A member's data directory. It holds one log for each configuration that the member still needs. */
export interface MemberDisk {
  /** The latest log, or undefined if the directory is empty. */
  latest(): Promise<{ readonly beginning: ConfigurationStart | undefined } | undefined>;
  /**
   * Opens the log of a configuration.
   *
   * @param first its initial records, if it does not exist yet
   */
  open(number: number, cluster: Cluster, first?: FirstRecords): Promise<LogStore>;
  /** Opens an ended log for replay. */
  openEnded(number: number): Promise<LogStore>;
  /**
   * Removes the logs of all configurations before this one.
   *
   * @param isUrgent whether to remove them immediately instead of gradually
   */
  removeLogsBefore(number: number, isUrgent?: () => boolean): Promise<void>;
  /** The free space in bytes, or undefined if it is unknown. */
  free(): Promise<number | undefined>;
  /** The identity that this disk will have in the cluster that its node is waiting to join. */
  identity(): Promise<string>;
}

/** The directory of a configuration's log. The first configuration uses the data directory itself. */
export function folderOf(data: string, number: number): string {
  return number === 1 ? data : join(data, `configuration.${number}`);
}

/** The numbers of the configurations that a data directory may hold logs for, in ascending order. */
export async function listConfigurations(data: string, disk: LogDisk): Promise<readonly number[]> {
  const later = (await disk.list(data)).flatMap((name) => {
    const [, digits] = /^configuration\.([1-9]\d{0,9})$/.exec(name) ?? [];
    return digits === undefined ? [] : [Number(digits)];
  });
  return [1, ...later.toSorted((a, b) => a - b)];
}

/** @param name the name of the cluster */
export function openMemberDisk(
  data: string,
  node: NodeId,
  name: string,
  disk: LogDisk = nodeDisk,
): MemberDisk {
  const logDirOf = (number: number): LogDirectory => ({ disk, folder: folderOf(data, number) });
  const joiningDir = join(data, 'joining');
  const opened = new Map<number, LogStorage>();
  const openIn = async (
    configuration: number,
    options: Pick<LogStorageOptions, 'cluster' | 'first' | 'hasEnded'>,
  ): Promise<LogStorage> => {
    const { folder } = logDirOf(configuration);
    const store = await openLogStorage({ ...options, folder, node, configuration, disk });
    opened.set(configuration, store);
    return store;
  };
  return {
    async latest() {
      for (const number of (await listConfigurations(data, disk)).toReversed()) {
        const logDir = logDirOf(number);
        const { segments } = await listLogFiles(logDir);
        const last = segments.at(-1);
        if (last !== undefined) return { beginning: await readBeginning(logDir, last) };
      }
      return undefined;
    },
    async open(configuration, cluster, first) {
      const store = await openIn(configuration, { cluster, ...(first && { first }) });
      if (configuration === 1) return store;
      if ((await listLogFiles(logDirOf(1))).segments.length === 0) await writeDowngradeGuard(logDirOf(1), 1);
      await removeAll({ disk, folder: joiningDir });
      return store;
    },
    openEnded: (number) => openIn(number, { cluster: clusterOf([node], { name }), hasEnded: true }),
    async removeLogsBefore(current, isUrgent = () => false) {
      for (const number of await listConfigurations(data, disk)) {
        if (number >= current) return;
        const logDir = logDirOf(number);
        const { last } = await listLogFiles(logDir);
        const old = await listFileNames(logDir);
        if (number === 1) await writeDowngradeGuard(logDir, last + 1);
        const shouldRemoveImmediately = (): boolean => isUrgent() || opened.get(number)?.isRead === true;
        for (const file of old) await removeFile(logDir, file, shouldRemoveImmediately);
      }
    },
    free: async () => disk.free?.(data),
    async identity() {
      const cluster = clusterOf([node], { name });
      const store = await openLogStorage({ folder: joiningDir, node, cluster, configuration: 0, disk });
      await store.close();
      return store.origin.identity;
    },
  };
}

/** The fields of a segment's header, or undefined if it is not intact. */
export async function readSegmentHeader(
  { disk, folder }: LogDirectory,
  number: number,
): Promise<Fields | undefined> {
  const file = join(folder, segmentName(number));
  const reader = await withDiskErrors(file, 'read', () => disk.openToRead(file));
  const bytes = (await reader?.read(0, maxHeaderBytes)) ?? new Uint8Array();
  await reader?.close();
  const frame = frameAt(bytes, writtenLength(bytes), 0);
  return frame.type === 'frame' ? parseJson(frame.payload) : undefined;
}

/** Reads from a segment's header where its log starts. */
async function readBeginning(logDir: LogDirectory, number: number): Promise<ConfigurationStart | undefined> {
  const first = await readSegmentHeader(logDir, number);
  if (first !== undefined) return parseConfigurationStart(first['start']);
  // Recovery throws an error that describes the corruption.
  await recoverLog(logDir, await listLogFiles(logDir));
  return undefined;
}

const maxHeaderBytes = 65_536;

/**
 * Writes a marker segment that releases without membership changes reject. They would otherwise treat the directory as
 * empty and start a new log.
 */
async function writeDowngradeGuard({ disk, folder }: LogDirectory, number: number): Promise<void> {
  const file = join(folder, segmentName(number));
  const head = { segment: segmentVersion + 1, goesOn: 'configuration.N' };
  const written = await replaceFile({ disk, folder, file, tempFile: `${file}.new` }, [framedJson(head)]);
  await written.close();
}

async function listFileNames(logDir: LogDirectory): Promise<readonly string[]> {
  const { segments, snapshots, unfinished } = await listLogFiles(logDir);
  return [...segments.map(segmentName), ...snapshots.map(snapshotName), ...unfinished];
}

async function removeAll(logDir: LogDirectory): Promise<void> {
  for (const name of await listFileNames(logDir)) await logDir.disk.remove(join(logDir.folder, name));
}

export function memoryMemberDisk(first: MemoryLogDisk): MemberDisk {
  const allDisks = (): readonly MemoryLogDisk[] => {
    const disks = [first];
    for (let next = first.later?.(); next !== undefined; next = next.later?.()) disks.push(next);
    return disks;
  };
  const diskOf = (number: number): MemoryLogDisk | undefined =>
    allDisks().find(({ beginning }) => (beginning?.configuration.number ?? 1) === number);
  return {
    latest: async () => ({ beginning: allDisks().at(-1)?.beginning }),
    async open(number, _, options) {
      const logDisk = diskOf(number) ?? allDisks().at(-1)?.later?.(options);
      if (logDisk === undefined) throw new Error(`no disk for configuration ${number}`);
      return logDisk.open();
    },
    openEnded: async (number) => (diskOf(number) as MemoryLogDisk).open(),
    removeLogsBefore: async () => {},
    free: async () => undefined,
    identity: async () => first.open().origin.identity,
  };
}
