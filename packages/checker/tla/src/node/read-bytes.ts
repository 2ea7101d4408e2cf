import { createReadStream, existsSync, readFileSync, statSync } from 'node:fs';
import { open, readFile } from 'node:fs/promises';
import { basename, dirname, join, resolve } from 'node:path';
import { createGunzip, gunzipSync } from 'node:zlib';
import { decodeText, encodingOf, wideDecoder } from '../decode-text.js';
import { InputError, whyUnreadable } from '../error.js';
import { readArchive } from './read-archive.js';

const chunkSize = 1024 * 1024;

/**
 * The bytes of a text file, unpacked if it is compressed with gzip, whatever its name, and in UTF-8 if it is UTF-16: for
 * the readers of this package.
 *
 * @throws InputError, while it is read, if the file is missing, not to be read or empty, or its gzip is cut or
 *   corrupted
 */
export async function* readBytes(path: string): AsyncGenerator<Uint8Array> {
  let bytes = 0;
  try {
    for await (const chunk of utf8Bytes((await isGzip(path)) ? gunzip(path) : plain(path), path)) {
      bytes += chunk.length;
      yield chunk;
    }
  } catch (error) {
    throw fileError(error, path);
  }
  if (bytes > 0) return;
  throw new InputError('empty', 'The file is empty.', { file: path });
}

const longest = 512 * 1024 * 1024;

/**
 * The bytes of a file in one piece, as {@link readBytes} gives them, without waiting: for files that are short.
 *
 * @throws InputError
 */
export function readBytesSync(path: string): Uint8Array {
  let bytes: Buffer;
  try {
    bytes = readFileSync(path);
    if (bytes[0] === 0x1f && bytes[1] === 0x8b) bytes = gunzipSync(bytes, { maxOutputLength: longest });
  } catch (error) {
    throw fileError(error, path);
  }
  const { name, mark } = encodingOf(bytes);
  const text = name === 'utf-8' ? bytes.subarray(mark) : Buffer.from(decodeText(bytes, { file: path }));
  if (text.length > 0) return text;
  throw new InputError('empty', 'The file is empty.', { file: path });
}

async function isGzip(path: string): Promise<boolean> {
  const file = await open(path, 'r');
  try {
    const { bytesRead, buffer } = await file.read(Buffer.alloc(2), 0, 2, 0);
    return bytesRead === 2 && buffer[0] === 0x1f && buffer[1] === 0x8b;
  } finally {
    await file.close();
  }
}

function plain(path: string): AsyncIterable<Uint8Array> {
  return createReadStream(path, { highWaterMark: chunkSize });
}

async function* gunzip(path: string): AsyncGenerator<Uint8Array> {
  const source = createReadStream(path, { highWaterMark: chunkSize });
  const unpacked = createGunzip({ chunkSize });
  source.on('error', (error) => unpacked.destroy(error));
  source.pipe(unpacked);
  try {
    for await (const chunk of unpacked) yield chunk as Uint8Array;
  } finally {
    source.destroy();
    unpacked.destroy();
  }
}

const reasons: Readonly<Record<string, readonly [code: string, message: string]>> = {
  ENOENT: ['missing-file', 'There is no such file.'],
  EISDIR: ['not-a-file', 'This is a folder, not a file.'],
  EACCES: ['no-access', 'The file may not be read.'],
  EPERM: ['no-access', 'The file may not be read.'],
  ERR_FS_FILE_TOO_LARGE: ['too-long', 'The file is too large to be read in one piece.'],
  ERR_BUFFER_TOO_LARGE: ['too-long', 'The file is too large to be read in one piece.'],
  Z_BUF_ERROR: ['gzip-truncated', 'The gzip file ends too early: it was cut. Copy or export it again.'],
  Z_DATA_ERROR: ['gzip-corrupted', 'The gzip file is corrupted. Copy or export it again.'],
};

/** Describes a problem with a file in a sentence. Any other error is returned as it is. */
export function fileError(error: unknown, file: string): unknown {
  if (!(error instanceof Error) || !('code' in error) || typeof error.code !== 'string') return error;
  const reason = reasons[error.code];
  if (reason === undefined) return error;
  return new InputError(reason[0], reason[1], { file }, { cause: error });
}

/**
 * The text of a file that a person may have saved: UTF-8 or UTF-16, its byte-order mark left out. Everything that users
 * write by hand is read by this.
 *
 * @throws InputError `encoding`, with the line, if it is neither; what Node's file system throws, if it cannot be read
 */
export async function readText(path: string): Promise<string> {
  return decodeText(await readFile(path), { file: path });
}

/** Does the same as {@link readText}, without waiting. */
export function readTextSync(path: string): string {
  return decodeText(readFileSync(path), { file: path });
}

/**
 * The same text in UTF-8 and without a byte-order mark, whatever it was written in: readers of large files look at bytes.
 *
 * @throws InputError `encoding`, while it is read, if it is UTF-32, or UTF-16 that is cut
 */
export async function* utf8Bytes(
  chunks: AsyncIterable<Uint8Array>,
  file: string,
): AsyncGenerator<Uint8Array> {
  let start: Uint8Array = new Uint8Array();
  let decode: ReturnType<typeof converter> | undefined;
  for await (const chunk of chunks) {
    if (decode === undefined) {
      // Four bytes show the encoding; a pipe may give them one by one.
      start = start.length === 0 ? chunk : Buffer.concat([start, chunk]);
      if (start.length < 4) continue;
      decode = converter(start, file);
      yield decode(start.subarray(encodingOf(start).mark));
    } else yield decode(chunk);
  }
  if (start.length === 0) return;
  decode ??= converter(start, file);
  if (start.length < 4) yield decode(start.subarray(encodingOf(start).mark));
  yield decode();
}

/** Makes the pieces of a text UTF-8, by the encoding that its first bytes show. At the end it is called without one. */
function converter(start: Uint8Array, file: string): (bytes?: Uint8Array) => Uint8Array {
  const { name } = encodingOf(start);
  if (name === 'utf-8') return (bytes = new Uint8Array()) => bytes;
  const decode = wideDecoder(name, { file });
  return (bytes) => Buffer.from(decode(bytes));
}

/** The text of a module, and where it lies. */
export interface FoundModule {
  readonly text: string;
  readonly file: string;
  /** Whether Java for TLC lies beside it: its text may say less than what TLC does. */
  readonly hasJava?: boolean;
}

/** Finds a module by its name; undefined if there is none. */
export type FindModule = (name: string) => Promise<FoundModule | undefined>;

/** Where TLC's own classes for a module lie, as seen from the module. */
const classes = ['tlc2/overrides', 'tlc2/module'];

/**
 * Finds modules as TLC does: beside a specification, and then in libraries, in their order.
 *
 * @param folder where the specification lies
 * @param libraries folders, and archives such as `CommunityModules-deps.jar`
 * @throws InputError `library` for a library that is not there; what it gives throws what {@link readModuleText} throws
 */
export function findModules(folder: string, libraries: readonly string[] = []): FindModule {
  const found = libraries.map((library) => (isFolder(library) ? inFolder(library) : inArchive(library)));
  return async (name) => {
    const file = specFile(folder, `${name}.tla`);
    const text = await readModuleText(file);
    if (text !== undefined) return { text, file };
    for (const find of found) {
      const module = await find(name);
      if (module !== undefined) return module;
    }
    return undefined;
  };
}

function isFolder(library: string): boolean {
  const stats = statSync(library, { throwIfNoEntry: false });
  if (stats === undefined)
    throw new InputError('library', 'there is no such folder or archive of modules', { file: library });
  return stats.isDirectory();
}

function inFolder(folder: string): FindModule {
  return async (name) => {
    const file = join(folder, `${name}.tla`);
    const text = await readModuleText(file);
    if (text === undefined) return undefined;
    const java = classes.flatMap((place) => ['java', 'class'].map((end) => `${place}/${name}.${end}`));
    return { text, file, hasJava: java.some((path) => existsSync(join(folder, path))) };
  };
}

/** Modules may lie anywhere in an archive: TLC's own has some in `tla2sany/StandardModules`. */
function inArchive(file: string): FindModule {
  const archive = readFile(file).then((bytes) => readArchive(bytes, file));
  // Whoever asks for a module is told.
  archive.catch(() => undefined);
  return async (name) => {
    const files = await archive;
    const path = Array.from(files.keys()).find((one) => basename(one) === `${name}.tla`);
    if (path === undefined) return undefined;
    const place = join(file, path);
    const text = decodeText(files.get(path)?.() ?? new Uint8Array(), { file: place });
    return { text, file: place, hasJava: classes.some((folder) => files.has(`${folder}/${name}.class`)) };
  };
}

/**
 * Where a module, or another file of a specification, lies that a file in `folder` names: beside it. In a project, a folder within
 * `specs/` also sees what lies in `specs/` itself, which has the list `models.json`.
 *
 * @returns the path beside it, if there is no such file
 */
export function specFile(folder: string, name: string): string {
  const beside = join(folder, name);
  if (existsSync(beside)) return beside;
  for (let above = resolve(folder); dirname(above) !== above; above = dirname(above)) {
    if (!existsSync(join(above, 'models.json'))) continue;
    const shared = join(above, name);
    return existsSync(shared) ? shared : beside;
  }
  return beside;
}

/**
 * The text of a module's file; undefined if there is no such file.
 *
 * @throws InputError `no-module` if it cannot be read, `encoding` if it is not text
 */
export async function readModuleText(file: string): Promise<string | undefined> {
  try {
    return readTextSync(file);
  } catch (cause) {
    if (cause instanceof InputError) throw cause;
    if ((cause as { readonly code?: unknown }).code === 'ENOENT') return undefined;
    const message = `the module cannot be read: ${whyUnreadable(cause)}`;
    throw new InputError('no-module', message, { file }, { cause });
  }
}
