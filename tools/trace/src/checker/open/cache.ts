import { createHash, type Hash } from 'node:crypto';
import { mkdirSync, readdirSync, readFileSync, renameSync, unlink, utimesSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { basename, dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { deserialize, serialize } from 'node:v8';
import type { ResultCache, Side } from '@synod/conformance/internal';
import type { ModelEntry, Project } from '@synod/models/internal';
import { cacheDirectory } from '@synod/tlc/internal';
import { evictLeastRecentlyUsed } from '../../loader/eviction.js';

/**
 * A side of a state graph comparison whose result can be cached: TLC's export (`expected`) or the compiled specification
 * (`compiled`). Both depend only on input files and on this program. The TypeScript specification (`actual`) is always rerun.
 */
export type CacheableSide = Exclude<Side, 'actual'>;

/** Above this total size, the least recently used entries are evicted. */
const maxCacheBytes = 200_000_000;

/** Each cache file starts with the SHA-256 of its remaining bytes. */
const digestBytes = 32;

/**
 * Returns the cache file for a model's exploration result on one side. Its name is a digest of every input: the
 * export or the specifications, this program's code, and the query.
 *
 * @returns undefined if an input cannot be read; the error is reported when the side is explored
 */
export function cachePath(
  { traces, specs }: Project,
  entry: ModelEntry,
  side: CacheableSide,
  query?: unknown,
): string | undefined {
  try {
    const hash = createHash('sha256').update(JSON.stringify([side, entry, query]));
    if (side === 'expected') addFiles(hash, join(traces, entry.name), /./);
    else addFiles(hash, specs, /\.(tla|cfg)$/);
    return entryPath(`${entry.name}-${side}`, hash);
  } catch {
    return undefined;
  }
}

/**
 * Creates the cache used while opening a bundled model.
 *
 * @param fresh ignore entries from earlier runs
 */
export function createModelCache(model: string, fresh: boolean): ResultCache {
  return async <T>(inputs: Parameters<ResultCache>[0], compute: () => T | Promise<T>): Promise<T> => {
    const hash = createHash('sha256');
    for (const input of inputs) hash.update(`\n${input.length}\n`).update(input);
    const file = entryPath(model, hash);
    if (file === undefined) return compute();
    const cached = fresh ? undefined : readCache(file);
    if (cached !== undefined) return cached as T;
    const computed = await compute();
    writeCache(file, computed);
    return computed;
  };
}

function entryPath(name: string, inputs: Hash): string | undefined {
  try {
    return join(
      cacheDirectory(process.env),
      'sides',
      `${name}-${inputs.update(programDigest()).digest('hex')}`,
    );
  } catch {
    // Caching is disabled if the program's own files cannot be read.
    return undefined;
  }
}

/** The packages that read exports, compile specifications and serialize the results. */
const packages = ['tla', 'spec', 'compiler', 'state-space', 'tlc-comparison', 'models', 'trace'];

let cachedProgramDigest: string | undefined;

/** Returns a digest of the running code, so that builds that could give different results never share entries. */
function programDigest(): string {
  if (cachedProgramDigest !== undefined) return cachedProgramDigest;
  const hash = createHash('sha256').update(process.version);
  // package.json lists the dependency versions.
  hash.update(readFileSync(fileURLToPath(new URL('../../../package.json', import.meta.url))));
  const dir = dirname(fileURLToPath(new URL('../../main.js', import.meta.url)));
  const { resolve } = createRequire(import.meta.url);
  // The bundle's entry points refer to all of its other files by content hash.
  if (basename(dir) === 'bundle') addFiles(hash, dir, /\.cjs$/, false);
  else
    for (const name of packages)
      addFiles(hash, join(dirname(resolve(`@synod/${name}/package.json`)), 'dist'), /\.js$/);
  cachedProgramDigest = hash.digest('hex');
  return cachedProgramDigest;
}

/** Hashes the names and contents of the files in a directory that match `pattern`. */
function addFiles(hash: Hash, dir: string, pattern: RegExp, recursive = true): void {
  const names = readdirSync(dir, { recursive, encoding: 'utf8' });
  for (const name of names.filter((candidate) => pattern.test(candidate)).toSorted()) {
    const bytes = readFileSync(join(dir, name));
    hash.update(`\n${name} ${bytes.length}\n`).update(bytes);
  }
}

/** Reads a cache entry. Returns undefined if it is missing or corrupt. */
export function readCache(file: string): unknown {
  try {
    const bytes = readFileSync(file);
    const payload = bytes.subarray(digestBytes);
    if (!sha256(payload).equals(bytes.subarray(0, digestBytes))) return undefined;
    const now = new Date();
    utimesSync(file, now, now);
    return deserialize(payload);
  } catch {
    return undefined;
  }
}

/** Writes a cache entry atomically. Write errors are ignored, because the data can be recomputed. */
export function writeCache(file: string, data: unknown): void {
  const temporary = `${file}.${process.pid}.tmp`;
  try {
    const bytes = serialize(data);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(temporary, Buffer.concat([sha256(bytes), bytes]));
    renameSync(temporary, file);
    evictLeastRecentlyUsed(dirname(file), maxCacheBytes);
  } catch {
    unlink(temporary, () => undefined);
  }
}

function sha256(bytes: Uint8Array): Buffer {
  return createHash('sha256').update(bytes).digest();
}
