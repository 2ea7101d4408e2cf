import { readdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { type Backup, type Configuration, folderOf, foundLog, openBackup, skippedNumbers } from '@synod/log';
import { nodeDisk, RuntimeError } from '@synod/runtime';
import { attempt, namesOf, refuseUnknown } from '@synod/runtime/internal';
import { encodeEntry } from './protocol/entry.js';
import { createApplication, type StateMachine } from './state/application.js';
import { createStateMachine, restoreMachine } from './state/machine.js';

/** The first member of a cluster that is restored from a backup. */
export interface RestoreOptions {
  readonly id: string;
  /** Its data directory, which must not contain data yet. */
  readonly data: string;
  /** The `HOST:PORT` at which peers and clients will reach it. */
  readonly address: string;
  /** The name of the cluster (default `log`). */
  readonly cluster?: string;
}

const optionNames = namesOf<RestoreOptions>()('id data address cluster');

/** The result of `restoreBackup`. */
export interface Restored {
  /** The cluster that the backup came from, the index of its last command, and when it was taken. */
  readonly from: Pick<Backup, 'cluster' | 'index' | 'taken'>;
  /** The identity of the new cluster. */
  readonly identity: string;
  readonly configuration: number;
  /** The number of sessions that were open in the backup. They were closed, and their leases revoked. */
  readonly sessions: number;
}

const chunkBytes = 1_048_576;

/**
 * Bootstraps a new cluster from a backup, by writing the data directory of its only member. Run that member with
 * `replicate`, and then add the others. Nodes and clients of the old cluster cannot join the new one.
 *
 * @param create creates the application in its initial state, as for `replicate`
 * @throws RuntimeError or ServiceError if the backup is corrupt or from another application, or the directory has data
 */
export async function restoreBackup(
  create: () => StateMachine,
  file: string,
  options: RestoreOptions,
): Promise<Restored> {
  const { id, data, address, cluster = 'log' } = options;
  refuseUnknown(options, optionNames, 'restoreBackup');
  await checkEmpty(data);
  const backup = await openBackup(file);
  const state = createStateMachine(createApplication(create));
  try {
    await restoreMachine(state, readChunks(backup), backup.index);
  } finally {
    await backup.close();
  }
  const open = [...state.sessions.keys()];
  // The old cluster may have issued session ids, revisions and fencing tokens after the backup. Skip those numbers
  // first, so that the deletion of leased keys does not reuse one of the revisions.
  state.skip(skippedNumbers, 'restore');
  let index = backup.index + skippedNumbers;
  for (const session of open) {
    index += 1;
    state.apply(index, encodeEntry({ type: 'close', session }));
  }
  const configuration = await bootstrapAtomically(data, (dir) =>
    foundLog({ folder: dir, node: id, cluster, address }, { index, state: state.snapshot() }),
  );
  const { cluster: old, taken } = backup;
  return {
    from: { cluster: old, index: backup.index, ...(taken !== undefined && { taken }) },
    identity: configuration.identity,
    configuration: configuration.number,
    sessions: open.length,
  };
}

async function* readChunks(backup: Backup): AsyncGenerator<Uint8Array, void, undefined> {
  for (let offset = 0; offset < backup.size; offset += chunkBytes)
    yield await backup.read(offset, chunkBytes);
}

/** @throws RuntimeError if the directory contains a node's data */
async function checkEmpty(data: string): Promise<void> {
  const files = await readdir(data).catch(() => []);
  const existing = files.find((name) => /^(?:ledger|(?:segment|snapshot|configuration)\.\d+)$/.test(name));
  if (existing === undefined) return;
  const message =
    `${data} already contains member data (${existing}). ` +
    'Use an empty directory, or move the existing data away first.';
  throw new RuntimeError('not-empty', message);
}

/**
 * Bootstraps a log in a temporary directory and renames it when complete, so that a crash cannot leave a member without
 * its state.
 */
async function bootstrapAtomically(
  data: string,
  bootstrap: (dir: string) => Promise<Configuration>,
): Promise<Configuration> {
  await attempt(data, 'created', () => nodeDisk.makeFolder(data));
  const release = await attempt(data, 'locked', () => nodeDisk.lock(data));
  const tempDir = join(data, 'restoring');
  try {
    await checkEmpty(data);
    await rm(tempDir, { recursive: true, force: true });
    const configuration = await bootstrap(tempDir);
    const { number } = configuration;
    const dir = folderOf(data, number);
    await attempt(dir, 'renamed into place', () => nodeDisk.rename(folderOf(tempDir, number), dir));
    await attempt(data, 'synced', () => nodeDisk.syncFolder(data));
    return configuration;
  } finally {
    await rm(tempDir, { recursive: true, force: true });
    await release();
  }
}
