import { readFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { concatBytes } from '@synod/text/internal';
import { InputError } from '../error.js';
import { decodeText, transcoderFor } from '../text/encoding.js';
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
  const transcode = transcoderFor(path);
  const text = concatBytes([transcode(bytes), transcode()]);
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
 * Reads a file with `decodeText`. Use it for every file that users edit.
 *
 * @throws InputError `encoding` for UTF-16 without a byte-order mark. File system errors are not wrapped.
 */
export async function readText(path: string): Promise<string> {
  return decodeText(await readFile(path), { file: path });
}

/** The synchronous version of {@link readText}. */
export function readTextSync(path: string): string {
  return decodeText(readFileSync(path), { file: path });
}
