// A lock between the processes that work in one clone, such as the test tasks that Turborepo starts in parallel.
import { existsSync, mkdirSync, readdirSync, renameSync, rmdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

/**
 * Runs `action` once no other process holds the lock `name`. The lock is a directory with one file, named after its
 * owner, so that taking it from a dead owner cannot also take it from the next one.
 */
export async function withLock(root, name, action) {
  const lock = join(root, 'node_modules/.synod', `${name}.lock`);
  const staged = `${lock}-${process.pid}`;
  mkdirSync(staged, { recursive: true });
  writeFileSync(join(staged, `${process.pid}`), '');
  for (let attempt = 1; !tryRename(staged, lock); attempt++) {
    // The owner's process ID may have been reused, after a reboot for example.
    if (attempt === 100)
      console.error(`synod: waiting for another ${name}; if there is none, delete ${lock}`);
    for (const owner of ignoring(['ENOENT'], () => readdirSync(lock)) ?? [])
      if (isDead(owner)) release(lock, owner);
    await sleep(100);
  }
  try {
    return await action();
  } finally {
    release(lock, `${process.pid}`);
  }
}

function tryRename(staged, lock) {
  // Windows cannot replace an empty directory.
  ignoring(['ENOENT', 'ENOTEMPTY', 'EEXIST'], () => rmdirSync(lock));
  ignoring(['ENOTEMPTY', 'EEXIST', 'EPERM'], () => renameSync(staged, lock));
  return !existsSync(staged);
}

const release = (lock, owner) => rmSync(join(lock, owner), { force: true });

/** A process asks for a lock only once at a time, so an owner with its ID is an earlier one, as in a restarted container. */
function isDead(owner) {
  try {
    process.kill(Number(owner), 0);
    return Number(owner) === process.pid;
  } catch (error) {
    return error.code === 'ESRCH';
  }
}

function ignoring(codes, action) {
  try {
    return action();
  } catch (error) {
    if (!codes.includes(error.code)) throw error;
    return undefined;
  }
}
