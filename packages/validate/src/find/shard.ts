// Divides trace files among the jobs of a CI matrix.
import { createHash } from 'node:crypto';
import { statSync } from 'node:fs';
import { basename, dirname, sep } from 'node:path';
import { segmentName } from '@synod/monitors/internal';
import { InputError } from '@synod/tla';
import { describeFileError, rejectOptions } from '@synod/tla/internal';
import type { Settings } from '../options.js';
import type { Shard, SkippedFile } from '../result.js';
import { eachExecution, type ReadOptions } from '../run/executions.js';
import { groupByDirectory } from './runs.js';
import type { TraceFiles } from './trace-files.js';

/**
 * Rejects what cannot be divided, and missing files. Every shard does so, even one that would not read the file.
 *
 * @throws InputError `options`, `no-file`
 */
export function assertDivisible(files: readonly string[], options: Settings): void {
  const { together, perDirectory, follow, spec, cfg, map, graph, tlcOutput } = options;
  if (together === true && perDirectory !== true)
    rejectOptions('--shard cannot divide the one run that --together validates');
  if (follow === true) rejectOptions('--shard cannot be used with --follow');
  if (files.includes('-')) rejectOptions('--shard cannot divide standard input');
  for (const file of [...files, spec, cfg, map, graph, tlcOutput]) {
    try {
      if (file !== undefined) statSync(file, { bigint: true });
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
 * The files of one shard, in their order. A file's shard follows from its own name alone, so a file that only some
 * machines have cannot move another into a gap between shards.
 */
export function filesOfShard(
  { files, namesInDirectory }: Pick<TraceFiles, 'files' | 'namesInDirectory'>,
  shard: Shard,
): readonly string[] {
  return files.filter((file) => {
    // The segments of a store's trace are one run, wherever they are.
    const name = segmentName(file) === undefined ? (namesInDirectory.get(file) ?? basename(file)) : '';
    return isInShard(name, shard);
  });
}

/** Like `filesOfShard`, but by the name of each file's directory, so that a run is never divided. */
export function runsOfShard(
  { files, namesInDirectory }: TraceFiles,
  shard: Shard,
): readonly (readonly string[])[] {
  return groupByDirectory(files).filter(([file = '']) => {
    const name = dirname(namesInDirectory.get(file) ?? '');
    return isInShard(name === '.' ? basename(dirname(file)) : name, shard);
  });
}

function isInShard(name: string, { index, count }: Shard): boolean {
  const portableName = name.normalize().replaceAll(sep, '/');
  return createHash('sha256').update(portableName).digest().readUInt32BE() % count === index - 1;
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
