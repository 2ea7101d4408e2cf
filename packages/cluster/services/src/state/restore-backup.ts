import { readdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { type Backup, type Configuration, folderOf, foundLog, openBackup, skippedNumbers } from '@synod/log';
import { nodeDisk, RuntimeError } from '@synod/runtime';
import { attempt, namesOf, refuseUnknown } from '@synod/runtime/internal';
import { type Application, begun } from './application.js';
import { encodeEntry } from './entry.js';
import { takeState } from './follow-log.js';
import { machine } from './machine.js';

/** The first member of a cluster that begins with a backup. */
export interface RestoreOptions {
  readonly id: string;
  /** Its data folder, which must have no data yet. */
  readonly data: string;
  /** `HOST:PORT`, at which others and clients will reach it. */
  readonly address: string;
  /** The name of the cluster (default `log`). */
  readonly cluster?: string;
}

const optionNames = namesOf<RestoreOptions>()('id data address cluster');

/** A state that has come out of a backup. */
export interface Restored {
  /** The cluster that the backup is of, the last command that it has, and its time. */
  readonly from: Pick<Backup, 'cluster' | 'index' | 'taken'>;
  /** The identity of the new cluster. */
  readonly identity: string;
  readonly configuration: number;
  /** The sessions that were open in the old cluster. They have ended, and their leases with them. */
  readonly sessions: number;
}

const pieceLength = 1_048_576;

/**
 * Begins a cluster with a backup: writes the data folder of its only member, which `replicate` then runs. Others are added when
 * it runs. No node or client of the old cluster can take part.
 *
 * @param create makes the application in its first state, as for `replicate`
 * @throws RuntimeError or ServiceError if the backup is damaged or of another application, or the folder has data already
 */
export async function restoreBackup(
  create: () => Application,
  file: string,
  options: RestoreOptions,
): Promise<Restored> {
  const { id, data, address, cluster = 'log' } = options;
  refuseUnknown(options, optionNames, 'restoreBackup');
  await checkEmpty(data);
  const backup = await openBackup(file);
  const state = machine(begun(create));
  try {
    await takeState(state, chunksOf(backup), backup.index);
  } finally {
    await backup.close();
  }
  const open = [...state.sessions.keys()];
  // The old cluster may have gone on after the backup, and given out numbers: of sessions, revisions, tokens of locks.
  // Skip them first, so that the deletion of leased keys does not reuse one of those revisions.
  state.skip(skippedNumbers, 'restore');
  let index = backup.index + skippedNumbers;
  for (const session of open) {
    index += 1;
    state.apply(index, encodeEntry({ type: 'close', session }));
  }
  const configuration = await foundIn(data, (folder) =>
    foundLog({ folder, node: id, cluster, address }, { index, state: state.snapshot() }),
  );
  const { cluster: old, taken } = backup;
  return {
    from: { cluster: old, index: backup.index, ...(taken !== undefined && { taken }) },
    identity: configuration.identity,
    configuration: configuration.number,
    sessions: open.length,
  };
}

async function* chunksOf(backup: Backup): AsyncGenerator<Uint8Array, void, undefined> {
  for (let from = 0; from < backup.size; from += pieceLength) yield await backup.read(from, pieceLength);
}

/** @throws RuntimeError if a folder has the data of a node */
async function checkEmpty(data: string): Promise<void> {
  const files = await readdir(data).catch(() => []);
  const old = files.find((name) => /^(?:ledger|(?:segment|snapshot|configuration)\.\d+)$/.test(name));
  if (old === undefined) return;
  const message = `${data} has the data of a member already (${old}): give an empty folder, or move that away first.`;
  throw new RuntimeError('not-empty', message);
}

/** Lets a log be founded beside its place, and puts it there when it is whole: no crash leaves a member without its state. */
async function foundIn(
  data: string,
  found: (folder: string) => Promise<Configuration>,
): Promise<Configuration> {
  await attempt(data, 'made', () => nodeDisk.makeFolder(data));
  const release = await attempt(data, 'locked', () => nodeDisk.lock(data));
  const fresh = join(data, 'restoring');
  try {
    await checkEmpty(data);
    await rm(fresh, { recursive: true, force: true });
    const configuration = await found(fresh);
    const { number } = configuration;
    const folder = folderOf(data, number);
    await attempt(folder, 'named', () => nodeDisk.rename(folderOf(fresh, number), folder));
    await attempt(data, 'synced', () => nodeDisk.syncFolder(data));
    return configuration;
  } finally {
    await rm(fresh, { recursive: true, force: true });
    await release();
  }
}
