import {
  type BigIntStats,
  closeSync,
  createReadStream,
  fstatSync,
  openSync,
  readSync,
  statSync,
} from 'node:fs';
import { addAbortSignal } from 'node:stream';
import { setImmediate } from 'node:timers/promises';
import { InputError } from '../error.js';
import { utf8Bytes } from '../text/chunks.js';
import { decodeText } from '../text/encoding.js';
import { gunzip } from './gunzip.js';
import { fileError, isGzip, maxUncompressedBytes } from './read-file.js';
import { readPipe } from './read-pipe.js';

/** The name of standard input in messages. */
export const standardInput = 'standard input';

/** A file, a pipe or standard input, as UTF-8 bytes. An input that cannot be read throws an `InputError` during iteration. */
export interface Input {
  readonly path: string;
  /** Its name in messages. */
  readonly name: string;
  /** Whether `chunks` may be called more than once. */
  readonly canReopen: boolean;
  /** Whether it is a gzip file that can be reopened. This is known once a chunk has been read. */
  readonly isGzipFile: () => boolean;
  /** Reads from the start without consuming anything. What it reads from a pipe stays in memory. */
  readonly peek: () => AsyncGenerator<Uint8Array>;
  /** Reads from the start. */
  readonly chunks: (options?: ChunkOptions) => AsyncGenerator<Uint8Array>;
  /** Ends the reads in progress, even one that is waiting for data. */
  readonly close: () => void;
}

export interface ChunkOptions {
  readonly chunkBytes?: number;
  /** Whether a file is closed between its chunks, so that any number of files can be read at once. */
  readonly reopens?: boolean;
}

const defaultChunkBytes = 1024 * 1024;

/**
 * Opens a path, or standard input for `-`. The first bytes show gzip and a byte-order mark. No descriptor is held
 * before the first read.
 */
export function openInput(path: string): Input {
  const stats = path === '-' ? undefined : tryStat(path);
  // A parent process may pass a socket, which cannot be opened by its path.
  const isStandardInput = path === '-' || (['/dev/stdin', '/dev/fd/0'].includes(path) && !stats?.isFile());
  const name = isStandardInput ? standardInput : path;
  const reads = new Set<AbortController>();
  let isCompressed = false;

  function rawBytes(signal: AbortSignal, chunkBytes: number, reopens: boolean): AsyncIterable<Uint8Array> {
    if (isStandardInput) return addAbortSignal(signal, process.stdin);
    if (stats?.isFIFO() === true) return readPipe(path, signal);
    if (reopens && stats?.isFile() === true) return readReopening(path, stats, chunkBytes);
    return createReadStream(path, { highWaterMark: chunkBytes, signal });
  }

  async function* chunks({
    chunkBytes = defaultChunkBytes,
    reopens = false,
  }: ChunkOptions = {}): AsyncGenerator<Uint8Array> {
    const read = new AbortController();
    reads.add(read);
    const raw = streamInput(
      { path, name, close: () => read.abort() },
      rawBytes(read.signal, chunkBytes, reopens),
    );
    let length = 0;
    try {
      isCompressed = await startsWithGzip(raw);
      for await (const chunk of utf8Bytes(
        isCompressed ? gunzip(raw.chunks(), chunkBytes) : raw.chunks(),
        name,
      )) {
        length += chunk.length;
        yield chunk;
      }
    } catch (error) {
      throw isStandardInput ? standardInputError(error) : fileError(error, name);
    } finally {
      reads.delete(read);
      raw.close();
    }
    if (length === 0 && path !== '-') throw new InputError('empty', 'The file is empty.', { file: name });
  }

  function close(): void {
    for (const read of reads) read.abort();
    reads.clear();
  }

  if (isStandardInput || stats?.isFile() === false) return streamInput({ path, name, close }, chunks());
  return { path, name, canReopen: true, isGzipFile: () => isCompressed, peek: chunks, chunks, close };
}

async function* readReopening(
  file: string,
  { ino }: BigIntStats,
  chunkBytes: number,
): AsyncGenerator<Uint8Array> {
  for (let position = 0; ;) {
    // Synchronous calls are much cheaper for small chunks, but timers and signals must get their turn.
    await setImmediate();
    const buffer = Buffer.allocUnsafe(chunkBytes);
    const descriptor = openSync(file, 'r');
    let length: number;
    try {
      if (fstatSync(descriptor, { bigint: true }).ino !== ino)
        throw new InputError('file', 'The file was replaced while it was being read.', { file });
      length = readSync(descriptor, buffer, 0, buffer.length, position);
    } finally {
      closeSync(descriptor);
    }
    if (length === 0) return;
    position += length;
    yield buffer.subarray(0, length);
  }
}

/** Makes an input of bytes that can be read only once. */
export function streamInput(
  { path, name, close }: Pick<Input, 'path' | 'name' | 'close'>,
  bytes: AsyncIterable<Uint8Array>,
): Input {
  const source = bytes[Symbol.asyncIterator]();
  // Promises are kept rather than chunks, so that the next reader also gets an error, or a chunk that is still awaited.
  const peeked: Promise<IteratorResult<Uint8Array>>[] = [];
  let isConsumed = false;

  async function* read(consumes: boolean): AsyncGenerator<Uint8Array> {
    if (isConsumed) throw new Error(`expected ${name} to be read only once`);
    isConsumed = consumes;
    try {
      for (let index = 0; ; index++) {
        const next = await (consumes ? (peeked.shift() ?? source.next()) : (peeked[index] ??= source.next()));
        if (next.done === true) return;
        yield next.value;
      }
    } finally {
      if (consumes) release();
    }
  }

  function release(): void {
    // Otherwise a later read would take the closed source for the end of the input.
    isConsumed = true;
    close();
    source.return?.().catch(() => {});
  }

  return {
    path,
    name,
    canReopen: false,
    isGzipFile: () => false,
    peek: () => read(false),
    chunks: () => read(true),
    close: release,
  };
}

/**
 * Streams a text file as UTF-8 bytes, for this package's readers. Decompresses gzip, which it detects by content, and
 * converts UTF-16.
 *
 * @throws InputError during iteration, if the file is missing, unreadable or empty, or its gzip data is truncated or
 * corrupt
 */
export async function* readBytes(path: string): AsyncGenerator<Uint8Array> {
  // Here, "-" is the name of a file.
  yield* openInput(path === '-' ? './-' : path).chunks();
}

/** Reads the whole of a path, or of standard input for `-`. Throws an `InputError` if it is empty. */
export async function readInputText(path: string): Promise<string> {
  const { name: file, chunks } = openInput(path);
  const parts: Uint8Array[] = [];
  let length = 0;
  for await (const chunk of chunks()) {
    length += chunk.length;
    if (length > maxUncompressedBytes)
      throw new InputError('too-long', 'The file is too large to read into memory.', { file });
    parts.push(chunk);
  }
  if (length === 0) throw new InputError('empty', 'The file is empty.', { file });
  return decodeText(Buffer.concat(parts), { file });
}

function tryStat(path: string): BigIntStats | undefined {
  try {
    // After a stat of a pipe without `bigint`, Node before 26.9 may stop resolving the symlinks to modules.
    return statSync(path, { bigint: true });
  } catch {
    // The error is reported when the file is read.
    return undefined;
  }
}

async function startsWithGzip(raw: Input): Promise<boolean> {
  let start = Buffer.alloc(0);
  for await (const chunk of raw.peek()) {
    start = Buffer.concat([start, chunk.subarray(0, 2)]);
    if (start.length >= 2) break;
  }
  return isGzip(start);
}

function standardInputError(cause: unknown): unknown {
  const { code } = cause as NodeJS.ErrnoException;
  if (code?.startsWith('Z_') !== true) return fileError(cause, standardInput);
  const problem = code === 'Z_BUF_ERROR' ? 'is truncated' : 'is corrupt';
  return new InputError('gzip', `The gzip file ${problem}.`, { file: standardInput }, { cause });
}
