import { basename, dirname, resolve } from 'node:path';
import { namesOf } from '@synod/options';
import { refuseUnknown } from '../config/check-options.js';
import { RuntimeError } from '../runtime-error.js';
import type { DiskFile, LogDisk } from './disk-files.js';

export interface DiskOperation {
  readonly type:
    | 'read'
    | 'open'
    | 'create'
    | 'write'
    | 'truncate'
    | 'sync'
    | 'rename'
    | 'sync-folder'
    | 'lock'
    | 'list'
    | 'remove';
  readonly path: string;
  /** The number of bytes, for a write. */
  readonly length: number;
}

export interface MemoryDiskOptions {
  /** The files that the disk has durably: paths and bytes. */
  readonly files?: Iterable<readonly [string, Uint8Array]>;
  /**
   * Called before every operation; it may throw the error of the disk. For a write, it may return the number
   * of bytes that are written. After a failed sync, the disk does as Linux: the bytes that are not durable
   * can still be read, later syncs skip them, and a crash of the machine takes them.
   */
  readonly fault?: (operation: DiskOperation) => number | undefined;
}

const optionNames = namesOf<MemoryDiskOptions>()('files fault');

/** The fate of data that was not durable when the machine crashed. */
export interface CrashOptions {
  /**
   * The number of bytes that are left of the unsynced writes to each file, from the first on (default: none).
   */
  readonly kept?: number;
  /** The number of zeros after them, if the file had grown (default: none). */
  readonly zeros?: number;
  /**
   * Whether files have their new names that were made or renamed since the last sync of their folder
   * (default: no).
   */
  readonly renamed?: boolean;
}

const crashNames = namesOf<CrashOptions>()('kept zeros renamed');

/** A disk in memory that can fail and crash. */
export interface MemoryDisk extends LogDisk {
  /** The bytes of a file, durable or not. */
  bytes(file: string): Uint8Array | undefined;
  /** The number of written bytes of a file that are not durable. */
  unsynced(file: string): number;
  /** The disk after a crash of the machine. The original stays as it is. */
  crashed(options?: CrashOptions): MemoryDisk;
}

/** Makes a disk in memory, to test what is written. Folders need not be made. */
export function memoryDisk(options: MemoryDiskOptions = {}): MemoryDisk {
  const { files = [], fault = () => undefined } = options;
  refuseUnknown(options, optionNames, 'memoryDisk');
  const names = new Map([...files].map(([path, bytes]) => [path, memoryFile(bytes)]));
  const durableNames = new Map(names);
  /** The names that the next sync of their folder makes durable. */
  const changed = new Set<string>();
  const locked = new Set<string>();
  const ask = async (type: DiskOperation['type'], path: string, length = 0): Promise<number | undefined> =>
    fault({ type, path, length });
  return {
    bytes: (path) => names.get(path)?.bytes(),
    unsynced: (path) => names.get(path)?.unsynced() ?? 0,
    crashed(fate = {}) {
      const { kept = 0, zeros = 0, renamed = false } = fate;
      refuseUnknown(fate, crashNames, 'crashed');
      const left = renamed ? names : durableNames;
      return memoryDisk({ files: [...left].map(([path, file]) => [path, file.crashed(kept, zeros)]) });
    },
    makeFolder: async () => {},
    async read(path) {
      await ask('read', path);
      return names.get(path)?.bytes();
    },
    async open(path) {
      await ask('open', path);
      const file = names.get(path);
      if (file === undefined) throw Object.assign(new Error(`no file ${path}`), { code: 'ENOENT' });
      return diskFile(path, file, ask);
    },
    async create(path) {
      await ask('create', path);
      const file = memoryFile(new Uint8Array());
      names.set(path, file);
      changed.add(path);
      return diskFile(path, file, ask);
    },
    async rename(from, to) {
      await ask('rename', to);
      const file = names.get(from);
      if (file === undefined) throw Object.assign(new Error(`no file ${from}`), { code: 'ENOENT' });
      names.delete(from);
      names.set(to, file);
      changed.add(from).add(to);
    },
    async syncFolder(folder) {
      const within = [...changed].filter((path) => isIn(path, folder));
      for (const path of within) changed.delete(path);
      await ask('sync-folder', folder);
      for (const path of within) {
        const file = names.get(path);
        if (file === undefined) durableNames.delete(path);
        else durableNames.set(path, file);
      }
    },
    ...logOperations(names, changed, ask),
    async lock(folder) {
      await ask('lock', folder);
      if (locked.has(folder)) throw new RuntimeError('locked', `${folder} is in use.`);
      locked.add(folder);
      return async () => void locked.delete(folder);
    },
  };
}

/** The operations that only a replicated log needs. */
function logOperations(
  names: Map<string, MemoryFile>,
  changed: Set<string>,
  ask: (type: DiskOperation['type'], path: string) => Promise<unknown>,
): Pick<LogDisk, 'list' | 'remove' | 'openToRead'> {
  return {
    async list(folder) {
      await ask('list', folder);
      return [...names.keys()].filter((path) => isIn(path, folder)).map((path) => basename(path));
    },
    async remove(path) {
      await ask('remove', path);
      names.delete(path);
      changed.add(path);
    },
    async openToRead(path) {
      await ask('open', path);
      const file = names.get(path);
      if (file === undefined) return undefined;
      return {
        size: file.bytes().length,
        read: async (position, length) => file.bytes().slice(position, position + length),
        close: async () => {},
      };
    },
  };
}

function isIn(path: string, folder: string): boolean {
  return resolve(dirname(path)) === resolve(folder);
}

function diskFile(
  path: string,
  file: MemoryFile,
  ask: (type: DiskOperation['type'], path: string, length?: number) => Promise<number | undefined>,
): DiskFile {
  return {
    async write(bytes, position) {
      const written = (await ask('write', path, bytes.length)) ?? bytes.length;
      file.write(bytes.slice(0, written), position);
      return written;
    },
    async truncate(length) {
      await ask('truncate', path);
      file.truncate(length);
    },
    async sync() {
      try {
        await ask('sync', path);
      } catch (error) {
        file.failSync();
        throw error;
      }
      file.sync();
    },
    close: async () => {},
  };
}

/** The bytes of a file, durable or not. */
interface MemoryFile {
  bytes(): Uint8Array;
  write(bytes: Uint8Array, position: number): void;
  truncate(length: number): void;
  sync(): void;
  /**
   * Fails a sync as Linux does: from then on, the bytes that were not durable count as written. They can be
   * read, the next sync skips them, and a crash takes them.
   */
  failSync(): void;
  /** The number of written bytes that are not durable. */
  unsynced(): number;
  /** The file after a crash: `kept` bytes of the writes that were not durable, then `zeros` zeros. */
  crashed(kept: number, zeros: number): Uint8Array;
}

type Change =
  | { readonly type: 'write'; readonly bytes: Uint8Array; readonly position: number }
  | { readonly type: 'truncate'; readonly length: number };

/** @param start the durable bytes at the beginning */
function memoryFile(start: Uint8Array): MemoryFile {
  let durable = start;
  let now = start;
  let changes: Change[] = [];
  /** The number of changes that the next sync skips. `lost` tells whether any was ever skipped. */
  let passedOver = 0;
  let lost = false;
  const change = (made: Change): void => {
    changes.push(made);
    now = after(now, made);
  };
  return {
    bytes: () => now,
    write: (bytes, position) => change({ type: 'write', bytes, position }),
    truncate: (length) => change({ type: 'truncate', length }),
    sync() {
      const written = changes.slice(passedOver);
      durable = lost ? written.reduce(after, durable) : now;
      // Once more was written, it no longer matters which bytes a failed sync has written after all.
      if (written.length > 0) changes = [];
      passedOver = changes.length;
    },
    failSync() {
      lost ||= changes.length > 0;
      passedOver = changes.length;
    },
    unsynced: () => changes.reduce((sum, made) => sum + (made.type === 'write' ? made.bytes.length : 0), 0),
    crashed(kept, zeros) {
      let left = durable;
      let more = kept;
      for (const made of changes) {
        if (more === 0) break;
        const part = made.type === 'write' ? { ...made, bytes: made.bytes.subarray(0, more) } : made;
        left = after(left, part);
        if (part.type === 'write') more -= part.bytes.length;
      }
      // Only a file that was growing can have them.
      return zeros === 0 || changes.length === 0
        ? left
        : after(left, { type: 'truncate', length: left.length + zeros });
    },
  };
}

function after(bytes: Uint8Array, change: Change): Uint8Array {
  const length =
    change.type === 'truncate'
      ? change.length
      : Math.max(bytes.length, change.position + change.bytes.length);
  const made = new Uint8Array(length);
  made.set(bytes.subarray(0, length));
  if (change.type === 'write') made.set(change.bytes, change.position);
  return made;
}
