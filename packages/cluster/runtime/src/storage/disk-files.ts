import { RuntimeError } from '../runtime-error.js';

/** A file that is open for writing. */
export interface DiskFile {
  /** @returns the number of bytes that were written, from the first on; it may be less than all */
  write(bytes: Uint8Array, position: number): Promise<number>;
  /** The same, but the written bytes are durable when it resolves. Not every disk has it. */
  readonly writeThrough?: (bytes: Uint8Array, position: number) => Promise<number>;
  truncate(length: number): Promise<void>;
  /** Resolves when a crash of the machine cannot take away the written bytes. */
  sync(): Promise<void>;
  close(): Promise<void>;
}

/** A file that is open for reading. It stays readable when it loses its name. */
export interface DiskReader {
  /** The length of the file in bytes. */
  readonly size: number;
  /**
   * Whether somebody else may need the bytes: the file has another name, or other programs have read it since it was written.
   * Not every disk knows it.
   */
  readonly isShared?: boolean;
  /** The time of the last write, in milliseconds since 1970. Not every disk knows it. */
  readonly written?: number;
  /** Reads bytes from a place on: fewer than `length` only at the end. */
  read(position: number, length: number): Promise<Uint8Array>;
  close(): Promise<void>;
}

/**
 * The operations of a file system that a ledger needs. Tests can make them fail. Errors have the `code` that
 * Node gives them.
 */
export interface Disk {
  /** Makes a folder if there is none, durably. */
  makeFolder(folder: string): Promise<void>;
  /** The bytes of a file; undefined if there is none. */
  read(file: string): Promise<Uint8Array | undefined>;
  /** Opens an existing file for writing. */
  open(file: string): Promise<DiskFile>;
  /** Makes a new file, and replaces an old one. */
  create(file: string): Promise<DiskFile>;
  rename(from: string, to: string): Promise<void>;
  /** Makes the names in a folder durable. */
  syncFolder(folder: string): Promise<void>;
  /**
   * Locks a folder against everybody else. The lock ends when this process does, however it ends.
   *
   * @returns a function that takes the lock away
   * @throws RuntimeError `locked`
   */
  lock(folder: string): Promise<() => Promise<void>>;
  /**
   * The names of the files in a folder; none if there is no folder. A replicated log needs it, and the two below;
   * single values do not.
   */
  list?(folder: string): Promise<readonly string[]>;
  /** Removes a file. After a crash it may be there again. */
  remove?(file: string): Promise<void>;
  /** Opens a file for reading; undefined if there is none. */
  openToRead?(file: string): Promise<DiskReader | undefined>;
  /** The bytes that are free on the disk of a folder. Not every disk says it. */
  free?(folder: string): Promise<number>;
}

/** A disk that can hold a replicated log. */
export type LogDisk = Disk & Required<Pick<Disk, 'list' | 'remove' | 'openToRead'>>;

const full = ['disk-full', 'make room, and start the node again'] as const;
const readOnly = [
  'read-only',
  'a node must be able to write its ledger. Give it a folder that it may write to',
] as const;

/** The codes of the system that say more than that a disk has failed: the error for each, and the remedy. */
const failures: Readonly<Record<string, readonly [code: string, remedy: string]>> = {
  ENOSPC: full,
  EDQUOT: full,
  EROFS: readOnly,
  EACCES: readOnly,
  EPERM: readOnly,
  ENOTDIR: ['disk-failed', 'give a folder, and no file'],
};

/**
 * Describes a failure with a file in one sentence: `disk-full`, `read-only` or `disk-failed`.
 *
 * @param doing "written", "synced", …
 */
function diskError(path: string, doing: string, cause: unknown): RuntimeError {
  if (cause instanceof RuntimeError) return cause;
  const { code = '', message } = cause as NodeJS.ErrnoException;
  const [kind, remedy] = failures[code] ?? [
    'disk-failed',
    'see to the disk before the node is started again',
  ];
  const why = `${kind === 'disk-full' ? ', for the disk is full' : ''} (${code === '' ? message : code})`;
  return new RuntimeError(kind, `${path} could not be ${doing}${why}: ${remedy}.`, { cause });
}

/** Does something with a file, and describes a failure in one sentence. */
export async function attempt<T>(path: string, doing: string, work: () => Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (cause) {
    throw diskError(path, doing, cause);
  }
}
