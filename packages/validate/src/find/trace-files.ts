import { relative, sep } from 'node:path';
import { InputError } from '@synod/tla';
import { rejectOptions } from '@synod/tla/internal';
import { logPartOf } from '@synod/trace-validation/internal';
import type { Settings } from '../options.js';
import type { SkippedFile } from '../result.js';
import type { Execution, ReadFailure } from '../run/executions.js';
import { isCompanionFile, realPath, tryStat, walkFiles } from './walk-files.js';

/** The files that the given paths expand to. */
export interface TraceFiles {
  /** The files to read, in argument order. */
  readonly files: readonly string[];
  /** The `files` that were found in a directory and have an ambiguous extension. They might not be traces. */
  readonly ambiguousFiles: ReadonlySet<string>;
  /** The path of each file that was found in a directory, relative to the first argument that holds it. */
  readonly namesInDirectory: ReadonlyMap<string, string>;
  /** Files that were found in a directory and have neither a trace extension nor an ambiguous one. */
  readonly skipped: readonly string[];
}

/** Extensions that only traces have, and extensions that other files have too. */
const [traceExtension, ambiguousExtension] = [
  /\.(?:ndjson|jsonl)(?:\.gz)?$/i,
  /\.(?:json|log|txt)(?:\.gz)?$/i,
];

export function hasTraceExtension(file: string): boolean {
  return traceExtension.test(file);
}

/** A dangling symlink is kept so that reading it reports the error. A FIFO is skipped because it would block. */
export function mayBeTrace(file: string, name: string = file): boolean {
  return (hasTraceExtension(name) || ambiguousExtension.test(name)) && (tryStat(file)?.isFile() ?? true);
}

/**
 * Expands arguments to files. A directory is searched recursively for files with a trace extension or an ambiguous one.
 *
 * @param optionFiles files named by other options, which count neither as traces nor as skipped
 * @throws InputError if a directory cannot be read or contains no trace
 */
export function traceFiles(
  paths: readonly string[],
  optionFiles: readonly (string | undefined)[] = [],
  { map, together, perDirectory = false }: Pick<Settings, 'map' | 'together' | 'perDirectory'> = {},
): TraceFiles {
  if (perDirectory && paths.includes('-')) rejectOptions('--per-directory cannot read standard input');
  const readsArchives = map !== undefined && (together === true || perDirectory);
  const files: string[] = [];
  const ambiguousFiles = new Set<string>();
  const namesInDirectory = new Map<string, string>();
  const skipped: string[] = [];
  const excluded = optionFiles.flatMap((file) => (file === undefined ? [] : (realPath(file) ?? [])));
  for (const name of paths) {
    if (name === '-' || tryStat(name)?.isDirectory() !== true) {
      files.push(name);
      continue;
    }
    const before = files.length;
    for (const file of walkFiles(name, new Set(excluded), perDirectory)) {
      if (isCompanionFile(file)) continue;
      const isTrace = mayBeTrace(file, readsArchives ? logPartOf(file).log : file);
      (isTrace ? files : skipped).push(file);
      if (!namesInDirectory.has(file)) namesInDirectory.set(file, relative(name, file));
      if (isTrace && !hasTraceExtension(file)) ambiguousFiles.add(file);
    }
    if (files.length > before) continue;
    const message =
      'No traces found in this directory. Trace file names end in .ndjson, .jsonl, .json, .log or .txt, optionally followed by .gz.';
    throw new InputError('no-traces', message, { file: name });
  }
  return { files, ambiguousFiles, namesInDirectory, skipped };
}

/** Returns the files and directories that were skipped because of their names. */
export function skippedByName({ skipped }: TraceFiles): readonly SkippedFile[] {
  return skipped.map((file) => ({
    file,
    reason: file.endsWith(sep) ? 'a directory without a trace' : 'not a trace file name',
  }));
}

/** Separates executions from files that turned out not to be traces. If none is a trace, all are reported as errors. */
export function separateNonTraces<T extends object = Execution>(
  results: readonly (NoInfer<T> | ReadFailure)[],
): {
  readonly executions: readonly (T | ReadFailure)[];
  readonly skipped: readonly SkippedFile[];
} {
  const executions = results.filter((result) => !('error' in result && result.isNonTrace === true));
  if (executions.length === 0) return { executions: results, skipped: [] };
  const skipped = results.flatMap((result) =>
    'error' in result && result.isNonTrace === true
      ? result.files.map((file) => ({ file, reason: result.error.message }))
      : [],
  );
  return { executions, skipped };
}
