import { basename, dirname, resolve } from 'node:path';
import { namesOf } from '@synod/options';
import { rejectUnknownOptions } from '../config/check-options.js';
import { RuntimeError } from '../error.js';
import type { DiskFile, LogDisk } from './disk.js';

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
  /** The initial, durable files: paths and contents. */
  readonly files?: Iterable<readonly [string, Uint8Array]>;
  /**
   * Called before every operation, and may throw to inject a disk error. For a write, it may return the length of a
   * short write. After a failed sync, the disk behaves like Linux: the non-durable bytes stay readable, later syncs
   * skip them, and a crash may lose them.
   */
  readonly fault?: (operation: DiskOperation) => number | undefined;
}

const optionNames = namesOf<MemoryDiskOptions>()('files fault');

/** What happens to non-durable data in a crash. */
export interface CrashOptions {
  /** How many leading bytes of each file's unsynced writes survive (default: 0). */
  readonly kept?: number;
  /** The number of zero bytes that follow the surviving bytes, if the file was growing (default: 0). */
  readonly zeros?: number;
  /** Whether file creations and renames since the last directory sync survive (default: false). */
  readonly renamed?: boolean;
}

const crashOptionNames = namesOf<CrashOptions>()('kept zeros renamed');

/** An in-memory disk that can fail and crash. */
export interface MemoryDisk extends LogDisk {
  /** The contents of a file, durable or not. */
  bytes(file: string): Uint8Array | undefined;
  /** The number of bytes written to a file that are not durable. */
  unsynced(file: string): number;
  /** A copy of the disk as it would be after a crash of the machine. */
  crashed(options?: CrashOptions): MemoryDisk;
}

/** Creates an in-memory disk for tests. Directories need not be created. */
export function memoryDisk(options: MemoryDiskOptions = {}): MemoryDisk {
  const { files = [], fault = () => undefined } = options;
  rejectUnknownOptions(options, optionNames, 'memoryDisk');
  const names = new Map([...files].map(([path, bytes]) => [path, memoryFile(bytes)]));
  const durableNames = new Map(names);
  /** The paths that the next sync of their directory makes durable. */
  const changed = new Set<string>();
  const locked = new Set<string>();
  const injectFault = async (
    type: DiskOperation['type'],
    path: string,
    length = 0,
  ): Promise<number | undefined> => fault({ type, path, length });
  return {
    bytes: (path) => names.get(path)?.bytes(),
    unsynced: (path) => names.get(path)?.unsynced() ?? 0,
    crashed(crash = {}) {
      const { kept: survivingBytes = 0, zeros = 0, renamed = false } = crash;
      rejectUnknownOptions(crash, crashOptionNames, 'crashed');
      const surviving = renamed ? names : durableNames;
      return memoryDisk({
        files: [...surviving].map(([path, file]) => [path, file.crashed(survivingBytes, zeros)]),
      });
    },
    makeFolder: async () => {},
    async read(path) {
      await injectFault('read', path);
      return names.get(path)?.bytes();
    },
    async open(path) {
      await injectFault('open', path);
      const file = names.get(path);
      if (file === undefined) throw Object.assign(new Error(`no such file: ${path}`), { code: 'ENOENT' });
      return diskFile(path, file, injectFault);
    },
    async create(path) {
      await injectFault('create', path);
      const file = memoryFile(new Uint8Array());
      names.set(path, file);
      changed.add(path);
      return diskFile(path, file, injectFault);
    },
    async rename(from, to) {
      await injectFault('rename', to);
      const file = names.get(from);
      if (file === undefined) throw Object.assign(new Error(`no such file: ${from}`), { code: 'ENOENT' });
      names.delete(from);
      names.set(to, file);
      changed.add(from).add(to);
    },
    async syncFolder(dir) {
      const changedPaths = [...changed].filter((path) => isIn(path, dir));
      for (const path of changedPaths) changed.delete(path);
      await injectFault('sync-folder', dir);
      for (const path of changedPaths) {
        const file = names.get(path);
        if (file === undefined) durableNames.delete(path);
        else durableNames.set(path, file);
      }
    },
    ...replicatedLogOperations(names, changed, injectFault),
    async lock(dir) {
      await injectFault('lock', dir);
      if (locked.has(dir)) throw new RuntimeError('locked', `${dir} is in use.`);
      locked.add(dir);
      return async () => void locked.delete(dir);
    },
  };
}

/** The disk operations that the replicated log needs, but a single-decree Paxos node does not. */
function replicatedLogOperations(
  names: Map<string, MemoryFile>,
  changed: Set<string>,
  injectFault: (type: DiskOperation['type'], path: string) => Promise<unknown>,
): Pick<LogDisk, 'list' | 'remove' | 'openToRead'> {
  return {
    async list(dir) {
      await injectFault('list', dir);
      return [...names.keys()].filter((path) => isIn(path, dir)).map((path) => basename(path));
    },
    async remove(path) {
      await injectFault('remove', path);
      names.delete(path);
      changed.add(path);
    },
    async openToRead(path) {
      await injectFault('open', path);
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

function isIn(path: string, dir: string): boolean {
  return resolve(dirname(path)) === resolve(dir);
}

function diskFile(
  path: string,
  file: MemoryFile,
  injectFault: (type: DiskOperation['type'], path: string, length?: number) => Promise<number | undefined>,
): DiskFile {
  return {
    async write(bytes, position) {
      const written = (await injectFault('write', path, bytes.length)) ?? bytes.length;
      file.write(bytes.slice(0, written), position);
      return written;
    },
    async truncate(length) {
      await injectFault('truncate', path);
      file.truncate(length);
    },
    async sync() {
      try {
        await injectFault('sync', path);
      } catch (error) {
        file.failSync();
        throw error;
      }
      file.sync();
    },
    close: async () => {},
  };
}

/** A file with durable and non-durable contents. */
interface MemoryFile {
  bytes(): Uint8Array;
  write(bytes: Uint8Array, position: number): void;
  truncate(length: number): void;
  sync(): void;
  /**
   * Fails a sync as Linux does: the non-durable bytes are marked as written. They stay readable, the next sync skips
   * them, and a crash may lose them.
   */
  failSync(): void;
  /** The number of written bytes that are not durable. */
  unsynced(): number;
  /** The file after a crash: `survivingBytes` of the non-durable writes, followed by `zeros` zeros. */
  crashed(survivingBytes: number, zeros: number): Uint8Array;
}

type Change =
  | { readonly type: 'write'; readonly bytes: Uint8Array; readonly position: number }
  | { readonly type: 'truncate'; readonly length: number };

/** @param initial the initial durable contents */
function memoryFile(initial: Uint8Array): MemoryFile {
  let durable = initial;
  let current = initial;
  let changes: Change[] = [];
  /**
   * The number of changes that the next sync skips after a failed sync. `hasLostWrites` records whether any change was
   * ever skipped.
   */
  let skipped = 0;
  let hasLostWrites = false;
  const change = (pending: Change): void => {
    changes.push(pending);
    current = applyChange(current, pending);
  };
  return {
    bytes: () => current,
    write: (bytes, position) => change({ type: 'write', bytes, position }),
    truncate: (length) => change({ type: 'truncate', length }),
    sync() {
      const written = changes.slice(skipped);
      durable = hasLostWrites ? written.reduce(applyChange, durable) : current;
      // The skipped changes may still survive a crash, but only until later writes are synced.
      if (written.length > 0) changes = [];
      skipped = changes.length;
    },
    failSync() {
      hasLostWrites ||= changes.length > 0;
      skipped = changes.length;
    },
    unsynced: () =>
      changes.reduce((sum, pending) => sum + (pending.type === 'write' ? pending.bytes.length : 0), 0),
    crashed(survivingBytes, zeros) {
      let result = durable;
      let remaining = survivingBytes;
      for (const pending of changes) {
        if (remaining === 0) break;
        const part =
          pending.type === 'write' ? { ...pending, bytes: pending.bytes.subarray(0, remaining) } : pending;
        result = applyChange(result, part);
        if (part.type === 'write') remaining -= part.bytes.length;
      }
      // Only a growing file can end in zeros.
      return zeros === 0 || changes.length === 0
        ? result
        : applyChange(result, { type: 'truncate', length: result.length + zeros });
    },
  };
}

function applyChange(bytes: Uint8Array, change: Change): Uint8Array {
  const length =
    change.type === 'truncate'
      ? change.length
      : Math.max(bytes.length, change.position + change.bytes.length);
  const result = new Uint8Array(length);
  result.set(bytes.subarray(0, length));
  if (change.type === 'write') result.set(change.bytes, change.position);
  return result;
}
