import { existsSync } from 'node:fs';
import { readdir, rm, rmdir } from 'node:fs/promises';
import { dirname, join, resolve } from 'node:path';
import type { Configuration } from '@synod/log';
import {
  type BootstrapOptions,
  bootstrapLog,
  logDirectoryOf,
  restoringDirectoryName,
} from '@synod/log/internal';
import { RuntimeError } from '@synod/runtime';
import { nodeDisk, prepareDataDirectory, withDiskErrors } from '@synod/runtime/internal';
import type { SessionStateMachine } from './state/machine.js';

export interface InitialState {
  readonly machine: SessionStateMachine;
  readonly isUnconfirmed?: boolean;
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
 * Bootstraps a log in a temporary directory, and renames it into place when it is complete. That directory is created
 * first, and no member starts while it exists without a log. A crash at any point thus cannot leave an empty store.
 *
 * @param load reads the source. If it fails, the data directory is left as it was found
 */
export async function bootstrapAtomically<Loaded extends InitialState>(
  options: BootstrapOptions,
  load: () => Promise<Loaded>,
): Promise<Loaded & { readonly configuration: Configuration }> {
  const { folder: data } = options;
  const tempDir = join(data, restoringDirectoryName);
  await checkEmpty(data);
  let toRemove = missingDirectories(resolve(tempDir));
  await prepareDataDirectory(data);
  await withDiskErrors(data, 'created', () => nodeDisk.makeFolder(tempDir));
  let release: (() => Promise<void>) | undefined;
  try {
    release = await withDiskErrors(data, 'locked', () => nodeDisk.lock(data));
    await checkEmpty(data);
    const loaded = await load();
    toRemove = [];
    return { ...loaded, configuration: await writeLog(options, tempDir, loaded) };
  } finally {
    await release?.();
    for (const directory of toRemove) await rmdir(directory).catch(() => {});
  }
}

/** The path and those of its ancestors that do not exist, innermost first. */
function missingDirectories(path: string): readonly string[] {
  return existsSync(path) || dirname(path) === path ? [] : [path, ...missingDirectories(dirname(path))];
}

async function writeLog(
  options: BootstrapOptions,
  tempDir: string,
  { machine, isUnconfirmed }: InitialState,
): Promise<Configuration> {
  const { folder: data } = options;
  await withDiskErrors(tempDir, 'emptied', () => removeContents(tempDir));
  try {
    const record = isUnconfirmed ? { origins: [], quarantined: [], isUnconfirmed } : undefined;
    const initial = { index: machine.index ?? 0, state: machine.snapshot(record) };
    const configuration = await bootstrapLog({ ...options, folder: tempDir }, initial);
    const { number } = configuration;
    const dir = logDirectoryOf(data, number);
    await withDiskErrors(dir, 'renamed into place', () =>
      nodeDisk.rename(logDirectoryOf(tempDir, number), dir),
    );
    await withDiskErrors(data, 'synced', () => nodeDisk.syncFolder(data));
    await rm(tempDir, { recursive: true, force: true });
    return configuration;
  } catch (error) {
    // The disk may be full.
    await removeContents(tempDir).catch(() => {});
    throw error;
  }
}

async function removeContents(directory: string): Promise<void> {
  for (const name of await nodeDisk.list(directory))
    await rm(join(directory, name), { recursive: true, force: true });
}
