import { RuntimeError } from '../error.js';

/** A file that is open for writing. */
export interface DiskFile {
  /** @returns the number of bytes written, which is less than `bytes.length` after a short write */
  write(bytes: Uint8Array, position: number): Promise<number>;
  /** Like `write`, but the bytes are durable when it resolves. Optional. */
  readonly writeThrough?: (bytes: Uint8Array, position: number) => Promise<number>;
  truncate(length: number): Promise<void>;
  /** Resolves when the written bytes would survive a crash of the machine. */
  sync(): Promise<void>;
  close(): Promise<void>;
}

/** A file that is open for reading. It stays readable after it is unlinked or renamed. */
export interface DiskReader {
  /** The file size in bytes. */
  readonly size: number;
  /** The time of the last write, in milliseconds since the Unix epoch. Optional. */
  readonly written?: number;
  /** Reads `length` bytes at `position`, or fewer at the end of the file. */
  read(position: number, length: number): Promise<Uint8Array>;
  close(): Promise<void>;
}

/** The file system operations that a write-ahead log needs. Tests can inject failures. Errors carry Node's `code`. */
export interface Disk {
  /** Durably creates a directory if it does not exist. */
  makeFolder(dir: string): Promise<void>;
  /** The contents of a file, or undefined if it does not exist. */
  read(file: string): Promise<Uint8Array | undefined>;
  /** Opens an existing file for writing. */
  open(file: string): Promise<DiskFile>;
  /** Creates a file, replacing any existing one. */
  create(file: string): Promise<DiskFile>;
  rename(from: string, to: string): Promise<void>;
  /** Makes the entries of a directory durable. */
  syncFolder(dir: string): Promise<void>;
  /**
   * Locks a directory exclusively. The lock is released when this process exits, for whatever reason.
   *
   * @returns a function that releases the lock
   * @throws RuntimeError `locked`
   */
  lock(dir: string): Promise<() => Promise<void>>;
  /**
   * The file names in a directory, or an empty list if it does not exist. Only a replicated log needs `list`, `remove`
   * and `openToRead`.
   */
  list?(dir: string): Promise<readonly string[]>;
  /** Removes a file. It may reappear after a crash. */
  remove?(file: string): Promise<void>;
  /** Opens a file for reading, or returns undefined if it does not exist. */
  openToRead?(file: string): Promise<DiskReader | undefined>;
  /** The free space in bytes on a directory's file system. Optional. */
  free?(dir: string): Promise<number>;
}

/** A disk that can hold a replicated log. */
export type LogDisk = Disk & Required<Pick<Disk, 'list' | 'remove' | 'openToRead'>>;

const diskFull = ['disk-full', 'Free up space and restart the node'] as const;
const readOnly = ['read-only', 'The node needs a writable data directory for its write-ahead log'] as const;

/** Maps system error codes to a RuntimeError code and a remedy. Any other code is reported as a disk failure. */
const knownErrors: Readonly<Record<string, readonly [code: string, remedy: string]>> = {
  ENOSPC: diskFull,
  EDQUOT: diskFull,
  EROFS: readOnly,
  EACCES: readOnly,
  EPERM: readOnly,
  ENOTDIR: ['disk-failed', 'The path must be a directory, not a file'],
};

/**
 * Converts a file system error to `disk-full`, `read-only` or `disk-failed`.
 *
 * @param verb "written", "synced", …
 */
function diskError(path: string, verb: string, cause: unknown): RuntimeError {
  if (cause instanceof RuntimeError) return cause;
  const { code = '', message } = cause as NodeJS.ErrnoException;
  const [kind, remedy] = knownErrors[code] ?? ['disk-failed', 'Check the disk before restarting the node'];
  const detail = `${kind === 'disk-full' ? ' because the disk is full' : ''} (${code === '' ? message : code})`;
  return new RuntimeError(kind, `${path} could not be ${verb}${detail}. ${remedy}.`, { cause });
}

/** Runs a file operation, and converts a failure to a RuntimeError. */
export async function withDiskErrors<T>(path: string, verb: string, work: () => Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (cause) {
    throw diskError(path, verb, cause);
  }
}
