import { isAbsolute, relative } from 'node:path';
import { Readable } from 'node:stream';
import { fileURLToPath } from 'node:url';
import { createGunzip } from 'node:zlib';
import { type Config, decodeText, InputError, parseConfig } from '@synod/tla';
import { readBytes, readBytesSync, utf8Bytes } from '@synod/tla/node';

/** The name of standard input in messages. */
export const standardInput = 'standard input';

/**
 * Streams any file, such as a state graph or a trace, or standard input for `-`.
 * Gzip is decompressed, and UTF-16 is converted to UTF-8.
 */
export function graphBytes(path: string): AsyncIterable<Uint8Array> {
  return path === '-' ? utf8Bytes(gunzipIfNeeded(process.stdin), standardInput) : readBytes(path);
}

async function* gunzipIfNeeded(input: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  const iterator = input[Symbol.asyncIterator]();
  let head: Uint8Array = new Uint8Array();
  while (head.length < 2) {
    const next = await iterator.next();
    if (next.done === true) break;
    head = Buffer.concat([head, next.value]);
  }
  async function* allChunks(): AsyncGenerator<Uint8Array> {
    yield head;
    for (let next = await iterator.next(); next.done !== true; next = await iterator.next()) yield next.value;
  }
  if (head[0] !== 0x1f || head[1] !== 0x8b) {
    yield* allChunks();
    return;
  }
  const source = Readable.from(allChunks());
  const content = createGunzip();
  source.on('error', (error) => content.destroy(error));
  try {
    for await (const chunk of source.pipe(content)) yield chunk as Uint8Array;
  } catch (cause) {
    const { code } = cause as NodeJS.ErrnoException;
    if (code?.startsWith('Z_') !== true) throw cause;
    const problem = code === 'Z_BUF_ERROR' ? 'is truncated' : 'is corrupt';
    throw new InputError('gzip', `The gzip file ${problem}.`, { file: standardInput }, { cause });
  }
}

/** Reads and parses a TLC cfg file. */
export async function readConfig(file: string): Promise<Config> {
  return parseConfig(decodeText(readBytesSync(file), { file }), file);
}

/** Converts a file reference to a path. A URL inside the working directory becomes a relative path. */
export function pathOf(file: FileReference): string {
  const href = typeof file === 'string' ? file : file.href;
  if (!href.startsWith('file:')) return href;
  const path = fileURLToPath(href);
  const relativePath = relative(process.cwd(), path);
  return relativePath === '' || relativePath.startsWith('..') || isAbsolute(relativePath)
    ? path
    : relativePath;
}

/** A path (absolute or relative to the working directory), a `file:` URL string, or a `URL` object. */
export type FileReference = string | { readonly href: string };
