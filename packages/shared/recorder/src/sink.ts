import {
  closeSync,
  fdatasyncSync,
  fstatSync,
  fsyncSync,
  openSync,
  readSync,
  realpathSync,
  renameSync,
  rmSync,
  statSync,
  writeSync,
} from 'node:fs';
import { dirname, resolve } from 'node:path';
import { RecorderError, rejectUnknownOptions } from './errors.js';

/** The destination of a trace's lines. */
export interface Sink {
  /**
   * Writes complete lines. Once the call returns, the lines survive a process crash.
   *
   * @throws if the lines could not be written in full
   */
  write(lines: string): void;
  close(): void;
}

/** An in-memory sink, for tests and simulators. */
export interface MemorySink extends Sink {
  /** All lines that were written. */
  readonly text: string;
}

export function memorySink(): MemorySink {
  let text = '';
  return {
    write(lines) {
      text += lines;
    },
    close() {},
    get text() {
      return text;
    },
  };
}

/** The file operations that a sink needs. Tests inject failing ones. */
export interface FileOperations {
  open(path: string): number;
  /** Returns the number of bytes written. A short write is possible. */
  write(file: number, bytes: Uint8Array): number;
  sync(file: number): void;
  close(file: number): void;
}

export const disk: FileOperations = {
  open: (path) => openSync(path, 'a'),
  write: (file, bytes) => writeSync(file, bytes),
  sync: fdatasyncSync,
  close: closeSync,
};

/** Also makes the directory entry of a new file durable. */
const durableDisk: FileOperations = {
  ...disk,
  open(path) {
    const file = disk.open(path);
    syncDirectory(dirname(path));
    return file;
  },
  sync(file) {
    disk.sync(file);
    // A second `openRecorder` replaces the file, and writes to the unlinked one are lost.
    if (fstatSync(file).nlink === 0) throw new Error('the file was deleted, or another recorder opened it');
  },
};

export interface FileSinkOptions {
  /**
   * Whether each write is synced to disk (default: false). Without syncing, a process crash loses nothing, but a
   * machine crash may lose the last lines.
   */
  readonly sync?: boolean;
}

/**
 * Appends to a file. Writes are synchronous, because the trace must contain a step before
 * other processes observe it. The file is created at the first write.
 */
export function fileSink(path: string, options: FileSinkOptions = {}): Sink {
  rejectUnknownOptions(options, { sync: true } satisfies Record<keyof FileSinkOptions, true>, 'fileSink');
  const files = options.sync === true ? durableDisk : disk;
  // The working directory may change before the first write.
  const absolute = resolve(path);
  return createSink({ ...files, open: () => files.open(absolute) }, path, options);
}

/** Creates a sink on the given file operations. */
export function createSink(
  files: FileOperations,
  path: string,
  { sync = false }: FileSinkOptions = {},
): Sink {
  let file: number | undefined;
  return {
    write(lines) {
      try {
        file ??= files.open(path);
        for (let rest: Uint8Array = Buffer.from(lines); rest.length > 0;) {
          const written = files.write(file, rest);
          if (written <= 0) throw new Error('no bytes were written');
          rest = rest.subarray(written);
        }
        if (sync) files.sync(file);
      } catch (cause) {
        throw writeError(path, cause);
      }
    },
    close() {
      if (file !== undefined) files.close(file);
      file = undefined;
    },
  };
}

/** The error for a trace that cannot be written. */
export function writeError(path: string, cause: unknown): RecorderError {
  const reason = cause instanceof Error ? cause.message : String(cause);
  const message = `cannot write the trace ${path} (${reason}). The process must stop, because its further steps would not be recorded.`;
  return new RecorderError('write-failed', message, { cause });
}

const chunkBytes = 1024 * 1024;

/**
 * Makes the entries of a directory durable. Otherwise a machine crash may lose a new file even though its contents
 * are synced.
 */
function syncDirectory(dir: string): void {
  // Windows cannot sync directories.
  if (process.platform === 'win32') return;
  withOpenFile(dir, 'r', fsyncSync);
}

function withOpenFile(path: string, flags: 'r' | 'w', use: (handle: number) => void, mode?: number): void {
  const handle = openSync(path, flags, mode);
  try {
    use(handle);
  } finally {
    closeSync(handle);
  }
}

/**
 * Atomically and durably replaces a file with a copy of its first `length` bytes. The previous writer may have stopped
 * because of a failed sync. Linux then marks the lost pages as clean, and a second sync would succeed without writing
 * them.
 */
export function rewriteAtomically(path: string, length: number): void {
  const file = realpathSync(path);
  const tempFile = `${file}.new`;
  try {
    const write = (to: number): void => {
      withOpenFile(file, 'r', (from) => copy(from, to, length));
      fsyncSync(to);
    };
    withOpenFile(tempFile, 'w', write, statSync(file).mode);
    // Both are closed by now, because Windows refuses to replace an open file.
    renameSync(tempFile, file);
  } catch (error) {
    rmSync(tempFile, { force: true });
    throw error;
  }
  syncDirectory(dirname(file));
}

/** Avoids `copyFileSync`, which may create a reflink that shares the original's disk blocks. */
function copy(from: number, to: number, length: number): void {
  const chunk = Buffer.alloc(chunkBytes);
  for (let remaining = length; remaining > 0;) {
    const size = readSync(from, chunk, 0, Math.min(remaining, chunkBytes), null);
    if (size === 0) throw new Error('the file was truncated');
    for (let offset = 0; offset < size;) offset += writeSync(to, chunk, offset, size - offset);
    remaining -= size;
  }
}
