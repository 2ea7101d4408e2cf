import { createHash, type Hash } from 'node:crypto';
import {
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  unlink,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { createRequire } from 'node:module';
import { basename, dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { deserialize, serialize } from 'node:v8';
import type { Keep, Side } from '@synod/conformance/internal';
import type { ModelEntry, Project } from '@synod/models/internal';
import { cacheFolder } from '@synod/tlc';

/** A side that is a function of files and of this program. The TypeScript is not: it is run whenever it is asked. */
export type CacheableSide = Exclude<Side, 'actual'>;

/** How much is kept before what has not been used for longest goes, in bytes. */
const mostKept = 200_000_000;

/** The length of a SHA-256, in bytes: a file begins with that of the rest. */
const digestLength = 32;

/**
 * The file in which is kept what a side of a model finds. Its name is a digest of all that this depends on: it is
 * another file as soon as a byte changes of the export or of the specifications, of the program that looks at them, or
 * of what is asked.
 *
 * @returns undefined if something cannot be read: whoever looks at the side says what
 */
export function cachePath(
  { traces, specs }: Project,
  entry: ModelEntry,
  side: CacheableSide,
  asked?: unknown,
): string | undefined {
  try {
    const hash = createHash('sha256').update(JSON.stringify([side, entry, asked]));
    if (side === 'expected') addFiles(hash, join(traces, entry.name), /./);
    else addFiles(hash, specs, /\.(tla|cfg)$/);
    return fileOf(`${entry.name}-${side}`, hash);
  } catch {
    return undefined;
  }
}

/** Keeps what is worked out when a bundled model is opened. @param fresh whether nothing is taken over from earlier runs */
export function keeper(model: string, fresh: boolean): Keep {
  return async <T>(inputs: Parameters<Keep>[0], make: () => T | Promise<T>): Promise<T> => {
    const hash = createHash('sha256');
    for (const input of inputs) hash.update(`\n${input.length}\n`).update(input);
    const file = fileOf(model, hash);
    if (file === undefined) return make();
    const kept = fresh ? undefined : readCache(file);
    if (kept !== undefined) return kept as T;
    const made = await make();
    writeCache(file, made);
    return made;
  };
}

function fileOf(name: string, inputs: Hash): string | undefined {
  try {
    return join(cacheFolder(process.env), 'sides', `${name}-${inputs.update(programDigest()).digest('hex')}`);
  } catch {
    // Nothing is kept for a program whose own files cannot be read.
    return undefined;
  }
}

/** The packages whose code reads exports, compiles specifications and packs what is found. */
const packages = ['tla', 'spec', 'conformance', 'compiler', 'models', 'trace'];

let program: string | undefined;

/** A digest of the code that is run: two programs that might find different things have different ones. */
function programDigest(): string {
  if (program !== undefined) return program;
  const hash = createHash('sha256').update(process.version);
  // It has the versions of what is imported.
  hash.update(readFileSync(fileURLToPath(new URL('../../../package.json', import.meta.url))));
  const folder = dirname(fileURLToPath(new URL('../../main.js', import.meta.url)));
  const { resolve } = createRequire(import.meta.url);
  // The entry points of the bundle name all of its other files, each by a digest of its content.
  if (basename(folder) === 'bundle') addFiles(hash, folder, /^[a-z-]+\.js$/, false);
  else
    for (const name of packages)
      addFiles(hash, join(dirname(resolve(`@synod/${name}/package.json`)), 'dist'), /\.js$/);
  program = hash.digest('hex');
  return program;
}

/** Adds the names and the contents of the files of a folder, and of those in it, that end so. */
function addFiles(hash: Hash, folder: string, ending: RegExp, recursive = true): void {
  const names = readdirSync(folder, { recursive, encoding: 'utf8' });
  for (const name of names.filter((one) => ending.test(one)).toSorted()) {
    const bytes = readFileSync(join(folder, name));
    hash.update(`\n${name} ${bytes.length}\n`).update(bytes);
  }
}

/** Reads the kept content of a file; undefined if it is missing or damaged. */
export function readCache(file: string): unknown {
  try {
    const bytes = readFileSync(file);
    const kept = bytes.subarray(digestLength);
    if (!digestOf(kept).equals(bytes.subarray(0, digestLength))) return undefined;
    const now = new Date();
    utimesSync(file, now, now);
    return deserialize(kept);
  } catch {
    return undefined;
  }
}

/** Keeps plain data in a file, whole or not at all. Where nothing can be written, it is made again the next time. */
export function writeCache(file: string, data: unknown): void {
  const written = `${file}.${process.pid}.tmp`;
  try {
    const bytes = serialize(data);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(written, Buffer.concat([digestOf(bytes), bytes]));
    renameSync(written, file);
    forgetOldest(dirname(file), mostKept);
  } catch {
    unlink(written, () => undefined);
  }
}

function digestOf(bytes: Uint8Array): Buffer {
  return createHash('sha256').update(bytes).digest();
}

/**
 * Removes from a folder what is beyond a size, the files that have not been used for longest first.
 *
 * @param most how many bytes may stay
 */
export function forgetOldest(folder: string, most: number): void {
  const files = readdirSync(folder).map((name) => {
    const file = join(folder, name);
    const { size, mtimeMs } = statSync(file);
    return { file, size, mtimeMs };
  });
  let kept = 0;
  for (const { file, size } of files.toSorted((one, other) => other.mtimeMs - one.mtimeMs)) {
    kept += size;
    if (kept > most) rmSync(file, { force: true });
  }
}
