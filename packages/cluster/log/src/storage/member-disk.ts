import { join } from 'node:path';
import { type Cluster, clusterOf, type NodeId } from '@synod/roles';
import { frameAt, lengthWithoutTrailingZeros } from '@synod/roles/internal';
import { RuntimeError } from '@synod/runtime';
import { type LogDisk, nodeDisk, replaceFile, withDiskErrors } from '@synod/runtime/internal';
import { type ConfigurationStart, parseConfigurationStart } from '../configuration/configuration.js';
import type { MemoryLogDisk } from '../memory-store.js';
import type { LogStore } from '../store.js';
import { type InitialRecords, type LogStorage, type LogStorageOptions, openLogStorage } from './open.js';
import { type LogDirectory, listLogFiles, recoverLog, segmentName, snapshotName } from './recover.js';
import { type Fields, framedJson, markerVersion, parseJson } from './segment.js';

/** A member's data directory. It holds one log for each cluster configuration (membership) that the member still needs. */
export interface MemberDisk {
  /**
   * The starting point of the latest log, or undefined if the directory is empty.
   *
   * @throws RuntimeError `unfinished-restore`
   */
  latest(): Promise<{ readonly logStart: ConfigurationStart | undefined } | undefined>;
  /**
   * Opens the log of a configuration.
   *
   * @param first the initial records, used if the log does not exist yet
   */
  open(number: number, cluster: Cluster, first?: InitialRecords): Promise<LogStore>;
  /** Opens a sealed log (one that a reconfiguration has ended) for replay. */
  openSealed(number: number): Promise<LogStore>;
  /** Removes the logs of all configurations before `number`. */
  removeLogsBefore(number: number): Promise<void>;
  /** The free space in bytes, or undefined if it is unknown. */
  freeBytes(): Promise<number | undefined>;
  /** The identity of this data directory, for a node that is waiting to join a cluster. */
  identity(): Promise<string>;
}

/** The directory of a configuration's log. The first configuration uses the data directory itself. */
export function logDirectoryOf(dataDir: string, number: number): string {
  return number === 1 ? dataDir : join(dataDir, `configuration.${number}`);
}

/** The numbers of the configurations that a data directory may hold logs for, in ascending order. */
export async function listConfigurations(dataDir: string, disk: LogDisk): Promise<readonly number[]> {
  const laterNumbers = (await disk.list(dataDir)).flatMap((name) => {
    const [, digits] = /^configuration\.([1-9]\d{0,9})$/.exec(name) ?? [];
    return digits === undefined ? [] : [Number(digits)];
  });
  return [1, ...laterNumbers.toSorted((a, b) => a - b)];
}

/** The subdirectory in which a restore or an import prepares a log. Beside a log, it is only a leftover. */
export const restoringDirectoryName = 'restoring';

async function rejectUnfinishedRestore(dataDir: string, disk: LogDisk): Promise<void> {
  if (!(await disk.list(dataDir)).includes(restoringDirectoryName)) return;
  throw new RuntimeError(
    'unfinished-restore',
    `${dataDir} contains an unfinished restore or import. Run the restore or the import again. ` +
      `To start without its data instead, delete ${join(dataDir, restoringDirectoryName)}.`,
  );
}

/** @param name the name of the cluster */
export function openMemberDisk(
  dataDir: string,
  node: NodeId,
  name: string,
  disk: LogDisk = nodeDisk,
): MemberDisk {
  const logDirOf = (number: number): LogDirectory => ({ disk, folder: logDirectoryOf(dataDir, number) });
  const joiningDir = join(dataDir, 'joining');
  const openIn = (
    configuration: number,
    options: Pick<LogStorageOptions, 'cluster' | 'first' | 'hasEnded'>,
  ): Promise<LogStorage> => {
    const { folder } = logDirOf(configuration);
    return openLogStorage({ ...options, folder, node, configuration, disk });
  };
  return {
    async latest() {
      for (const number of (await listConfigurations(dataDir, disk)).toReversed()) {
        const logDir = logDirOf(number);
        const { segments } = await listLogFiles(logDir);
        const last = segments.at(-1);
        if (last !== undefined) return { logStart: await readLogStart(logDir, last) };
      }
      await rejectUnfinishedRestore(dataDir, disk);
      return undefined;
    },
    async open(configuration, cluster, first) {
      const store = await openIn(configuration, { cluster, ...(first && { first }) });
      if (configuration === 1) return store;
      if ((await listLogFiles(logDirOf(1))).segments.length === 0) await writeDowngradeGuard(logDirOf(1), 1);
      await removeAll({ disk, folder: joiningDir });
      return store;
    },
    openSealed: (number) => openIn(number, { cluster: clusterOf([node], { name }), hasEnded: true }),
    async removeLogsBefore(current) {
      for (const number of await listConfigurations(dataDir, disk)) {
        if (number >= current) return;
        const logDir = logDirOf(number);
        const { last } = await listLogFiles(logDir);
        const old = await listFileNames(logDir);
        if (number === 1) await writeDowngradeGuard(logDir, last + 1);
        for (const file of old) await disk.remove(join(logDir.folder, file));
      }
    },
    freeBytes: async () => disk.free?.(dataDir),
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
  const frame = frameAt(bytes, lengthWithoutTrailingZeros(bytes), 0);
  return frame.type === 'frame' ? parseJson(frame.payload) : undefined;
}

/** Reads the log's starting point from a segment header. */
async function readLogStart(logDir: LogDirectory, number: number): Promise<ConfigurationStart | undefined> {
  const header = await readSegmentHeader(logDir, number);
  if (header !== undefined) return parseConfigurationStart(header['start']);
  // Recovery throws an error that describes the corruption.
  await recoverLog(logDir, await listLogFiles(logDir));
  return undefined;
}

const maxHeaderBytes = 65_536;

/**
 * Writes a marker segment that is rejected by releases that predate membership changes. They would otherwise treat the
 * directory as empty and start a new log. The marker's `goesOn` field points to the subdirectories in which the log
 * continues.
 */
async function writeDowngradeGuard({ disk, folder }: LogDirectory, number: number): Promise<void> {
  const file = join(folder, segmentName(number));
  const header = { segment: markerVersion, goesOn: 'configuration.N' };
  const handle = await replaceFile({ disk, dir: folder, file, tempFile: `${file}.new` }, [
    framedJson(header),
  ]);
  await handle.close();
}

async function listFileNames(logDir: LogDirectory): Promise<readonly string[]> {
  const { segments, snapshots, tempFiles } = await listLogFiles(logDir);
  return [...segments.map(segmentName), ...snapshots.map(snapshotName), ...tempFiles];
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
    latest: async () => ({ logStart: allDisks().at(-1)?.beginning }),
    async open(number, _, options) {
      const logDisk = diskOf(number) ?? allDisks().at(-1)?.later?.(options);
      if (logDisk === undefined) throw new Error(`no disk for configuration ${number}`);
      return logDisk.open();
    },
    openSealed: async (number) => (diskOf(number) as MemoryLogDisk).open(),
    removeLogsBefore: async () => {},
    freeBytes: async () => undefined,
    identity: async () => first.open().origin.identity,
  };
}
