// Divides trace files among the jobs of a CI matrix.
import { createHash } from 'node:crypto';
import { statSync } from 'node:fs';
import { basename, resolve, sep } from 'node:path';
import { segmentName } from '@synod/models/internal';
import { describeFileError, InputError } from '@synod/tla';
import { rejectOptions } from '@synod/tla/internal';
import { eachExecution, type ReadOptions } from './executions.js';
import type { Settings } from './options.js';
import type { Shard, SkippedFile } from './result.js';

/**
 * Rejects what cannot be divided, and missing files. Every shard does so, even one that would not read the file.
 *
 * @throws InputError `options`, `no-file`
 */
export function assertDivisible(files: readonly string[], options: Settings): void {
  const { together, follow, spec, cfg, map, graph, tlcOutput } = options;
  if (together === true) rejectOptions('--shard cannot divide the one run that --together validates');
  if (follow === true) rejectOptions('--shard cannot be used with --follow');
  if (files.includes('-')) rejectOptions('--shard cannot divide standard input');
  for (const file of [...files, spec, cfg, map, graph, tlcOutput]) {
    try {
      if (file !== undefined) statSync(file);
    } catch (cause) {
      throw new InputError(
        'no-file',
        `cannot read the file: ${describeFileError(cause)}`,
        { file },
        { cause },
      );
    }
  }
}

/**
 * The files of one shard, in their order. A file's shard follows from a hash of its name, and not from its position, so
 * a stray file on one machine cannot move the others into a gap between shards. Files of one name are dealt in turn.
 */
export function filesOfShard(files: readonly string[], { index, count }: Shard): readonly string[] {
  const paths = [...new Set(files.map((file) => resolve(file)))];
  const turns = new Map<string, number>();
  const selected = new Set<string>();
  for (const path of inPortableOrder(paths)) {
    // The segments of a store's trace are one run, wherever they are.
    const name = segmentName(path) === undefined ? basename(path).normalize() : '';
    const turn = turns.get(name) ?? createHash('sha256').update(name).digest().readUInt32BE();
    turns.set(name, name === '' ? turn : turn + 1);
    if (turn % count === index - 1) selected.add(path);
  }
  return files.filter((file) => selected.has(resolve(file)));
}

/** Sorts absolute paths in an order that depends neither on the locale nor on the platform. */
function inPortableOrder(paths: readonly string[]): readonly string[] {
  return paths
    .map((path) => ({ path, key: path.normalize().replaceAll(sep, '/') }))
    .toSorted((a, b) => (a.key < b.key ? -1 : 1))
    .map(({ path }) => path);
}

/**
 * Files that turn out not to be traces are skipped, unless no file is a trace. A shard that got only such files decides
 * that from all files.
 *
 * @returns the shard's files as skipped, or undefined if their errors stand
 */
export async function asSkipped(
  own: readonly string[],
  all: readonly string[],
  options: ReadOptions,
): Promise<readonly SkippedFile[] | undefined> {
  const isAmbiguous = (file: string): boolean => options.ambiguousFiles?.has(file) === true;
  if (!own.every(isAmbiguous)) return undefined;
  const skipped: SkippedFile[] = [];
  for await (const result of eachExecution(own, options)) {
    if (!('error' in result) || result.isNonTrace !== true) return undefined;
    skipped.push(...result.files.map((file) => ({ file, reason: result.error.message })));
  }
  if (!all.every(isAmbiguous)) return skipped;
  for await (const result of eachExecution(all, options))
    if (!('error' in result) || result.isNonTrace !== true) return skipped;
  return undefined;
}
