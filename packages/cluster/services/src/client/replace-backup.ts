import { rmdir, stat } from 'node:fs/promises';
import { basename, dirname } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Backup } from '@synod/log';
import { openBackup, retainFile } from '@synod/log/internal';
import { RuntimeError } from '@synod/runtime';
import { makeFolder, nodeDisk, withDiskErrors } from '@synod/runtime/internal';
import type { BackupInfo } from '../protocol/backup.js';
import { ServiceError } from '../protocol/errors.js';

/**
 * Puts a new backup in place. An old one that it does not supersede first gets a second name, so a crash at any point
 * leaves a backup at `file`, and loses none.
 *
 * @param commit renames the new backup to `file`
 * @returns the warning for the operator, or an empty string
 */
export async function replaceBackup(
  file: string,
  next: BackupInfo,
  commit: () => Promise<void>,
): Promise<string> {
  const release = await lockBackup(file);
  try {
    // A regular backup may have been written meanwhile.
    if (next.isUnverified) await requireUnused(file);
    const kept = (await isUnused(file)) ? '' : await keepIfNeeded(file, next);
    await commit();
    if (!next.isUnconfirmed) return kept;
    return `the state of ${next.member} is unconfirmed, and so is this backup. Run "synod status". ${kept}`.trim();
  } finally {
    await release();
  }
}

/** Even another unverified backup may hold the only correct state. */
export async function requireUnused(file: string): Promise<void> {
  if (await isUnused(file)) return;
  throw new ServiceError(
    'no-backup',
    `${file} already exists, and an unverified backup replaces no file. Choose another file name.`,
  );
}

function isUnused(file: string): Promise<boolean> {
  return stat(file).then(
    ({ size }) => size === 0,
    (error: NodeJS.ErrnoException) => error.code === 'ENOENT',
  );
}

/** @returns what was kept, as a sentence */
async function keepIfNeeded(file: string, next: BackupInfo): Promise<string> {
  const previous = await openBackup(file);
  await previous.close();
  const keep = async (suffix: string): Promise<string> => {
    await retainFile(file, dirname(file), `${basename(file)}.${suffix}`);
    return `${file}.${suffix}`;
  };
  // The name is derived from the old backup, so it is never that of another, and a repeated attempt adds no copy.
  const { index, identity } = previous;
  const time = previous.taken?.replaceAll(/\W/g, '');
  const reason = reasonToKeep(previous, next);
  if (reason !== undefined) {
    const parts = ['kept', time, index, identity?.replaceAll(/\W/g, '').slice(0, 8)];
    const kept = await keep(parts.filter((part) => part !== undefined).join('-'));
    return `The backup that ${file} held ${reason}, so it is kept as ${kept}`;
  }
  if (!next.isUnconfirmed) return '';
  if (previous.isUnconfirmed) return `Any confirmed backup is kept as ${file}.confirmed-*`;
  return `The last confirmed backup is kept as ${await keep(`confirmed-${time ?? index}`)}`;
}

/** Names and indexes cannot show that two backups have one history: a cluster that starts empty has the same name. */
function reasonToKeep(previous: Backup, next: BackupInfo): string | undefined {
  if (previous.identity === undefined || next.identity === undefined) return 'may be from another cluster';
  if (previous.identity !== next.identity) return 'is from a cluster with another identity';
  if (previous.index > next.index) return `has a later index (${previous.index})`;
  return previous.isUnverified && 'is unverified, and may hold a state that the cluster has lost';
}

const lockAttempts = 300;
const maxRetryDelayMs = 200;

/** Without a lock, a job could replace a backup that another has put in place since it looked at the file. */
function lockBackup(file: string): Promise<() => Promise<void>> {
  const dir = `${file}.replacing`;
  return withDiskErrors(dir, 'locked', async () => {
    for (let attempt = 1; ; attempt += 1) {
      try {
        makeFolder(dir);
        const release = await nodeDisk.lock(dir);
        return () => release().then(() => rmdir(dir).catch(() => {}));
      } catch (error) {
        // The previous holder may just have removed the directory.
        const isBusy = ['locked', 'ENOENT'].includes((error as NodeJS.ErrnoException).code ?? '');
        if (!isBusy) throw error;
        if (attempt === lockAttempts)
          throw new RuntimeError(
            'disk-failed',
            `another backup is replacing ${file}. If none is, delete ${dir}.`,
          );
      }
      await sleep(Math.random() * maxRetryDelayMs);
    }
  });
}
