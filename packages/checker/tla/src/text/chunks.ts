import { decodeUtf8, hasInvalidBytes } from '@synod/text/internal';
import { InputError } from '../error.js';
import { decodeText, transcoderFor } from './encoding.js';

/** The input of the streaming readers: a file's uncompressed bytes or its text, in chunks of any size. */
export type Chunks = Iterable<Uint8Array | string> | AsyncIterable<Uint8Array | string>;

/** Options common to the streaming readers. */
export interface ReadOptions {
  /** The file name, for error messages. */
  readonly file?: string | undefined;
}

/** Far longer than any line that TLC writes. The limit keeps a file without newlines from exhausting memory. */
const maxLineBytes = 128 * 1024 * 1024;

const newline = 10;

/**
 * Converts a stream of text to UTF-8 without a byte-order mark, because the readers of large files work on bytes.
 *
 * @throws InputError `encoding` during iteration, for UTF-16 without a byte-order mark
 */
export async function* utf8Bytes(chunks: Chunks, file: string | undefined): AsyncGenerator<Uint8Array> {
  const transcode = transcoderFor(file);
  for await (const chunk of chunks) {
    const bytes = transcode(chunk);
    if (bytes.length > 0) yield bytes;
  }
  const rest = transcode();
  if (rest.length > 0) yield rest;
}

/**
 * Regroups chunks into blocks of UTF-8 that end with a newline (except possibly the last). A block is valid only until
 * the next one is requested.
 *
 * @throws InputError if a line is too long
 */
export async function* byteBlocks(chunks: Chunks, file: string | undefined): AsyncGenerator<Uint8Array> {
  // Every block is a view of one plain Uint8Array, which keeps the consumers monomorphic.
  let buffer = new Uint8Array(64 * 1024);
  let length = 0;
  for await (const bytes of utf8Bytes(chunks, file)) {
    if (length + bytes.length > buffer.length) {
      const larger = new Uint8Array(Math.max(length + bytes.length, buffer.length * 2));
      larger.set(buffer.subarray(0, length));
      buffer = larger;
    }
    buffer.set(bytes, length);
    const end = length + bytes.length;
    // Search only the new chunk: the buffered bytes contain no newline.
    const newlineIndex = bytes.lastIndexOf(newline);
    const blockEnd = newlineIndex < 0 ? 0 : length + newlineIndex + 1;
    length = end - blockEnd;
    if (length > maxLineBytes) throw new InputError('long-line', 'A line is longer than 128 MB.', { file });
    if (blockEnd === 0) continue;
    yield buffer.subarray(0, blockEnd);
    buffer.copyWithin(0, blockEnd, end);
  }
  if (length > 0) yield buffer.subarray(0, length);
}

/**
 * Calls `visit` for each line of a file. The line is passed as a range of `block`, so that the callback can inspect it
 * without copying. Lines are numbered from 1.
 *
 * @returns the number of lines
 * @throws InputError if the file is empty or not UTF-8
 */
export async function eachLine(
  chunks: Chunks,
  file: string | undefined,
  visit: (block: string, start: number, end: number, line: number) => void,
): Promise<number> {
  let line = 0;
  for await (const bytes of byteBlocks(chunks, file)) {
    const block = decodeUtf8(bytes);
    if (block === undefined)
      throw notUtf8(file, line + 1 + decodeText(bytes, { file }).split('\n').findIndex(hasInvalidBytes));
    for (let start = 0; start < block.length;) {
      const newlineIndex = block.indexOf('\n', start);
      const next = newlineIndex < 0 ? block.length : newlineIndex;
      // Trim the carriage return that TLC writes on Windows, and trailing whitespace left by editors.
      let end = next;
      while (end > start && isBlank(block.charCodeAt(end - 1))) end -= 1;
      line += 1;
      visit(block, start, end, line);
      start = next + 1;
    }
  }
  if (line === 0) throw emptyFile(file);
  return line;
}

function isBlank(c: number): boolean {
  return c === 13 || c === 32 || c === 9;
}

export function emptyFile(file: string | undefined): InputError {
  return new InputError('empty', 'The file is empty: TLC wrote nothing, or was interrupted.', { file });
}

/** The error for input that is not valid UTF-8. */
export function notUtf8(file: string | undefined, line: number): InputError {
  const message = 'Invalid UTF-8: run TLC with LC_ALL=C.UTF-8, and decompress the file if it is gzipped.';
  return new InputError('encoding', message, { file, line });
}
