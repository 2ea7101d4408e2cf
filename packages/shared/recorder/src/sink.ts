import {
  closeSync,
  fdatasyncSync,
  fsyncSync,
  openSync,
  readSync,
  realpathSync,
  renameSync,
  rmSync,
  writeSync,
} from 'node:fs';
import { dirname } from 'node:path';
import { RecorderError, refuseUnknown } from './recorder.js';

/** The destination of a trace's lines. */
export interface Sink {
  /**
   * Writes whole lines. When it returns, a crash of the process cannot take them away.
   *
   * @throws if not all of them could be written
   */
  write(lines: string): void;
  close(): void;
}

/** A sink in memory, for tests and simulators. */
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

/** The functions of node:fs that a sink needs. Tests give others, which fail. */
export interface Files {
  open(path: string): number;
  /**
   * Returns the number of bytes that were written, from the first on. A disk may accept fewer than it is
   * given.
   */
  write(file: number, bytes: Uint8Array): number;
  sync(file: number): void;
  close(file: number): void;
}

const disk: Files = {
  open: (path) => openSync(path, 'a'),
  write: (file, bytes) => writeSync(file, bytes),
  sync: fdatasyncSync,
  close: closeSync,
};

/** Makes the name of a new file durable too. */
const durableDisk: Files = {
  ...disk,
  open(path) {
    const file = disk.open(path);
    syncFolder(dirname(path));
    return file;
  },
};

export interface FileSinkOptions {
  /**
   * Whether each write waits until the disk has the data (default: no). Without it, a crash of the process
   * loses nothing, but a crash of the machine may take the last lines.
   */
  readonly sync?: boolean;
}

/**
 * Appends to a file, with one write for each flush. It waits for the operating system, because the trace must
 * have a step before others hear of it. The file is made at the first write.
 */
export function fileSink(path: string, options: FileSinkOptions = {}): Sink {
  refuseUnknown(options, { sync: true } satisfies Record<keyof FileSinkOptions, true>, 'fileSink');
  return sinkOn(options.sync === true ? durableDisk : disk, path, options);
}

/** Makes a sink with other file functions. */
export function sinkOn(files: Files, path: string, { sync = false }: FileSinkOptions = {}): Sink {
  let file: number | undefined;
  return {
    write(lines) {
      try {
        file ??= files.open(path);
        for (let rest: Uint8Array = Buffer.from(lines); rest.length > 0; ) {
          const written = files.write(file, rest);
          if (written <= 0) throw new Error('it takes no more bytes');
          rest = rest.subarray(written);
        }
        if (sync) files.sync(file);
      } catch (cause) {
        throw unwritable(path, cause);
      }
    },
    close() {
      if (file !== undefined) files.close(file);
      file = undefined;
    },
  };
}

/** The error for a trace that cannot be written. */
export function unwritable(path: string, cause: unknown): RecorderError {
  const why = cause instanceof Error ? cause.message : String(cause);
  const message = `cannot write the trace ${path} (${why}): the process must stop, since what it does from now on would be missing there.`;
  return new RecorderError('write-failed', message, { cause });
}

const pieceSize = 1024 * 1024;

/**
 * Makes the names in a folder durable. Without this, a crash of the machine may take a new file although its
 * bytes are synced.
 */
function syncFolder(folder: string): void {
  // Windows cannot sync folders.
  if (process.platform === 'win32') return;
  const handle = openSync(folder, 'r');
  try {
    fsyncSync(handle);
  } finally {
    closeSync(handle);
  }
}

/**
 * Replaces a file by a new copy of its first bytes, durably. The last writer may have stopped because of a
 * failed sync: then Linux treats lost data as written, and a second sync would succeed without writing it.
 */
export function writeAnew(path: string, length: number): void {
  const file = realpathSync(path);
  const fresh = `${file}.new`;
  const from = openSync(file, 'r');
  try {
    const to = openSync(fresh, 'w');
    try {
      copy(from, to, length);
      fsyncSync(to);
    } finally {
      closeSync(to);
    }
    renameSync(fresh, file);
  } catch (error) {
    rmSync(fresh, { force: true });
    throw error;
  } finally {
    closeSync(from);
  }
  syncFolder(dirname(file));
}

/** `copyFileSync` will not do: both files may then share the same data on the disk. */
function copy(from: number, to: number, length: number): void {
  const piece = Buffer.alloc(pieceSize);
  for (let left = length; left > 0; ) {
    const size = readSync(from, piece, 0, Math.min(left, pieceSize), null);
    if (size === 0) throw new Error('it has become shorter');
    for (let at = 0; at < size; ) at += writeSync(to, piece, at, size - at);
    left -= size;
  }
}
