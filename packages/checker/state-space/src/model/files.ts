import { isAbsolute, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { type Config, parseConfig } from '@synod/tla';
import { decodeText } from '@synod/tla/internal';
import { openInput, readBytesSync } from '@synod/tla/node/internal';

export { standardInput } from '@synod/tla/node/internal';

/**
 * Streams any file, such as a state graph or a trace, or standard input for `-`.
 * Gzip is decompressed, and UTF-16 is converted to UTF-8.
 */
export function graphBytes(path: string): AsyncIterable<Uint8Array> {
  return openInput(path).chunks();
}

/** Reads and parses a TLC cfg file. */
export async function readConfig(file: string): Promise<Config> {
  return parseConfig(readConfigText(file), file);
}

export const readConfigText = (file: string): string => decodeText(readBytesSync(file), { file });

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
