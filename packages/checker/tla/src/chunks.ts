import { strictDecoder, utf8 } from './decode-text.js';
import { InputError } from './error.js';

/**
 * The input of every reader: the bytes of a file (UTF-8, not compressed) or its text, in pieces of any size.
 */
export type Chunks = Iterable<Uint8Array | string> | AsyncIterable<Uint8Array | string>;

/** Options of every reader. */
export interface ReadOptions {
  /** The file's name, for messages. */
  readonly file?: string | undefined;
}

/** No line that TLC writes comes near this; a file without newlines is refused before it fills the memory. */
const longestLine = 128 * 1024 * 1024;

const newline = 10;

/**
 * The bytes of a file in blocks that end behind a newline; only the last one may not. A byte order mark at the beginning
 * is left out. A block is good until the next is asked for.
 *
 * @throws InputError for a line that is too long
 */
export async function* byteBlocks(chunks: Chunks, file: string | undefined): AsyncGenerator<Uint8Array> {
  // All blocks are parts of one array that is always of one class: what reads them is compiled for that.
  let buffer = new Uint8Array(64 * 1024);
  let length = 0;
  let first = true;
  for await (const chunk of chunks) {
    const bytes = typeof chunk === 'string' ? utf8(chunk) : chunk;
    if (length + bytes.length > buffer.length) {
      const larger = new Uint8Array(Math.max(length + bytes.length, buffer.length * 2));
      larger.set(buffer.subarray(0, length));
      buffer = larger;
    }
    buffer.set(bytes, length);
    const end = length + bytes.length;
    // The bytes from before have no newline.
    const found = bytes.lastIndexOf(newline);
    const cut = found < 0 ? 0 : length + found + 1;
    length = end - cut;
    if (length > longestLine) throw new InputError('long-line', 'A line is longer than 128 MB.', { file });
    if (cut === 0) continue;
    yield buffer.subarray(first ? markLength(buffer, cut) : 0, cut);
    first = false;
    buffer.copyWithin(0, cut, end);
  }
  if (length > 0) yield buffer.subarray(first ? markLength(buffer, length) : 0, length);
}

function markLength(buffer: Uint8Array, length: number): number {
  return length >= 3 && buffer[0] === 0xef && buffer[1] === 0xbb && buffer[2] === 0xbf ? 3 : 0;
}

/**
 * Calls `visit` for each line of a file. The line is the part of `block` from `start` to `end`, so that what
 * looks at a few characters of it need not copy it; `line` counts from 1.
 *
 * @returns the number of lines
 * @throws InputError if the file is empty or not UTF-8
 */
export async function eachLine(
  chunks: Chunks,
  file: string | undefined,
  visit: (block: string, start: number, end: number, line: number) => void,
): Promise<number> {
  const decode = strictDecoder();
  let line = 0;
  for await (const bytes of byteBlocks(chunks, file)) {
    const block = decode(bytes);
    if (block === undefined) throw notUtf8(file);
    for (let start = 0; start < block.length; ) {
      const found = block.indexOf('\n', start);
      const next = found < 0 ? block.length : found;
      // TLC on Windows ends lines with a carriage return too, and some editors leave blanks.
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
  return new InputError('empty', 'The file is empty: TLC wrote nothing, or was stopped.', { file });
}

/** The error for bytes that are not text. */
export function notUtf8(file: string | undefined): InputError {
  const message = 'This is not UTF-8 text: run TLC with LC_ALL=C.UTF-8, and gunzip what is compressed.';
  return new InputError('encoding', message, { file });
}
