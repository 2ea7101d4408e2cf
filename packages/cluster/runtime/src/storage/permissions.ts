import { chmodSync, lchownSync, mkdirSync, openSync, type Stats, statSync } from 'node:fs';
import { chmod, lstat, stat } from 'node:fs/promises';
import { dirname } from 'node:path';
import type { NodeLog } from '../node/logger.js';

const othersBits = 0o007;
const groupRead = 0o040;
const stickyBit = 0o1000;
const setgidBit = 0o2000;

/** The permissions and the owner of a new file or directory. -1 leaves the owner or the group as it is. */
export interface Access {
  /** The mode of a directory. A file has it without the execute bits. */
  readonly mode: number;
  readonly uid: number;
  readonly gid: number;
}

export type Overrides = Partial<Access>;

export const ownerOnly: Omit<Access, 'uid'> = { mode: 0o700, gid: -1 };

/**
 * A new entry is private, unless its directory is set up for a group: the group can read it, and it is closed to others
 * or has the setgid bit. Root gives the entry to the directory's owner, who could otherwise not start after `sudo`.
 */
export function accessIn({ mode, uid, gid }: Stats): Access {
  const isForGroup = (mode & groupRead) !== 0 && ((mode & othersBits) === 0 || (mode & setgidBit) !== 0);
  const owner = process.geteuid?.() === 0 ? uid : -1;
  return isForGroup ? { mode: 0o750, uid: owner, gid } : { ...ownerOnly, uid: owner };
}

/**
 * Root leaves a file that it replaces to its owner. In a directory with the sticky bit, any user may have planted the
 * old file to obtain the new one.
 */
export async function ownerOnlyAccessFor(file: string): Promise<Access> {
  const dir = await stat(dirname(file));
  const old = (dir.mode & stickyBit) === 0 ? await lstat(file).catch(() => undefined) : undefined;
  return { ...accessIn(old === undefined || old.uid === 0 ? dir : old), ...ownerOnly };
}

function setOwner(path: string, { uid, gid }: Access): void {
  try {
    lchownSync(path, uid, gid);
  } catch {
    // This user is not in the group, or the file system has no owners. The entry is then no less private.
  }
}

export function makePrivateDirectory(path: string, overrides?: Overrides): void {
  const access = { ...accessIn(statSync(dirname(path))), ...overrides };
  mkdirSync(path, access.mode);
  setOwner(path, access);
}

/** Opens a file for appending, and closes it to other users. With `ax`, it must not exist yet. */
export function openPrivateFile(path: string, flags: 'a' | 'ax' = 'a', log?: NodeLog): number {
  const access = accessIn(statSync(dirname(path)));
  const descriptor = openSync(path, flags, access.mode & 0o666);
  setOwner(path, access);
  closeToOthers(path, log);
  return descriptor;
}

const emitWarning: NodeLog = ({ event, message = event }) =>
  process.emitWarning(message, { type: 'SynodWarning', code: event });

/** Takes away the access of other users to a file or directory, if it exists. Never throws. */
export function closeToOthers(path: string, log: NodeLog = emitWarning): void {
  try {
    const { mode } = statSync(path);
    if ((mode & othersBits) === 0) return;
    // Closing a directory such as /tmp would break other programs.
    if ((mode & stickyBit) !== 0) throw new Error('it has the sticky bit, so others use it too');
    chmodSync(path, mode & ~othersBits);
  } catch (cause) {
    const { code, message: error } = cause as NodeJS.ErrnoException;
    if (code === 'ENOENT' || code === 'ENOTDIR') return;
    const message = `cannot close ${path} to other users (${error}). They may be able to read its data.`;
    log({ level: 'warn', event: 'chmod-failed', fields: { path, error }, message });
  }
}

/** Gives a file no more permissions than the one that it is about to replace, if any. */
export async function keepStricterMode(from: string, replaced: string): Promise<void> {
  const old = await stat(replaced).catch(() => undefined);
  if (old === undefined) return;
  const { mode } = await stat(from);
  try {
    if ((mode & old.mode) !== mode) await chmod(from, mode & old.mode);
  } catch (error) {
    const message = `cannot keep the mode of ${replaced} (${(error as Error).message}).`;
    emitWarning({ level: 'warn', event: 'chmod-failed', fields: {}, message });
  }
}
