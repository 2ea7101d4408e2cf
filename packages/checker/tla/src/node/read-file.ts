import { readFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { InputError } from '../error.js';
import { decodeText, detectEncoding, utf16Decoder } from '../text/encoding.js';
import { gunzipBuffer } from './gunzip.js';

/** The limit for an input that is read into memory. */
export const maxUncompressedBytes: number = 512 * 1024 * 1024;

/**
 * The synchronous version of {@link readBytes}, for small files. Returns the whole content.
 *
 * @throws InputError
 */
export function readBytesSync(path: string): Uint8Array {
  let bytes: Uint8Array;
  try {
    bytes = readFileSync(path);
    if (isGzip(bytes)) bytes = gunzipBuffer(bytes, maxUncompressedBytes);
  } catch (error) {
    throw fileError(error, path);
  }
  const { name, bomLength } = detectEncoding(bytes);
  const text = name === 'utf-8' ? bytes.subarray(bomLength) : Buffer.from(decodeText(bytes, { file: path }));
  if (text.length > 0) return text;
  throw new InputError('empty', 'The file is empty.', { file: path });
}

export function isGzip(start: Uint8Array): boolean {
  return start[0] === 0x1f && start[1] === 0x8b;
}

const reasons: Readonly<Record<string, readonly [code: string, message: string]>> = {
  ENOENT: ['missing-file', 'No such file.'],
  ENOTDIR: ['missing-file', 'No such file.'],
  ENXIO: ['not-a-file', 'Expected a file or a pipe, got a socket or a device.'],
  EISDIR: ['not-a-file', 'Expected a file, got a directory.'],
  EACCES: ['no-access', 'Permission denied.'],
  EPERM: ['no-access', 'Permission denied.'],
  ERR_FS_FILE_TOO_LARGE: ['too-long', 'The file is too large to read into memory.'],
  ERR_BUFFER_TOO_LARGE: ['too-long', 'The file is too large to read into memory.'],
  Z_BUF_ERROR: ['gzip-truncated', 'The gzip file is truncated. Copy or export it again.'],
  Z_DATA_ERROR: ['gzip-corrupted', 'The gzip file is corrupt. Copy or export it again.'],
};

/** Converts a known file system or zlib error to an InputError. Returns any other error unchanged. */
export function fileError(error: unknown, file: string): unknown {
  if (!(error instanceof Error) || !('code' in error) || typeof error.code !== 'string') return error;
  const reason = reasons[error.code];
  if (reason === undefined) return error;
  return new InputError(reason[0], reason[1], { file }, { cause: error });
}

/**
 * Reads a UTF-8 or UTF-16 text file and strips the byte-order mark. Use it for every file that users edit.
 *
 * @throws InputError `encoding`, with the line number, for any other encoding. File system errors are not wrapped.
 */
export async function readText(path: string): Promise<string> {
  return decodeText(await readFile(path), { file: path });
}

/** The synchronous version of {@link readText}. */
export function readTextSync(path: string): string {
  return decodeText(readFileSync(path), { file: path });
}

/**
 * Converts a stream of text to UTF-8 without a byte-order mark, because the readers of large files work on bytes.
 *
 * @throws InputError `encoding` during iteration, for UTF-32 or truncated UTF-16
 */
export async function* utf8Bytes(
  chunks: AsyncIterable<Uint8Array>,
  file: string,
): AsyncGenerator<Uint8Array> {
  let start: Uint8Array = new Uint8Array();
  let decode: ReturnType<typeof converter> | undefined;
  for await (const chunk of chunks) {
    if (decode === undefined) {
      // Detecting the encoding takes four bytes, and a pipe may deliver them one at a time.
      start = start.length === 0 ? chunk : Buffer.concat([start, chunk]);
      if (start.length < 4) continue;
      decode = converter(start, file);
      yield decode(start.subarray(detectEncoding(start).bomLength));
    } else yield decode(chunk);
  }
  if (start.length === 0) return;
  decode ??= converter(start, file);
  if (start.length < 4) yield decode(start.subarray(detectEncoding(start).bomLength));
  yield decode();
}

/**
 * Creates a streaming converter to UTF-8 for the encoding detected in `start`. Call the converter without an argument
 * to flush it.
 */
function converter(start: Uint8Array, file: string): (bytes?: Uint8Array) => Uint8Array {
  const { name } = detectEncoding(start);
  if (name === 'utf-8') return (bytes = new Uint8Array()) => bytes;
  const decode = utf16Decoder(name, { file });
  return (bytes) => Buffer.from(decode(bytes));
}
