import { type BigIntStats, type Dirent, readdirSync, realpathSync, statSync } from 'node:fs';
import { join, relative, sep } from 'node:path';
import { describeFileError, InputError } from '@synod/tla';
import { rejectOptions } from '@synod/tla/internal';
import { logPartOf } from '@synod/trace-validation/internal';
import type { Execution, ReadFailure } from './executions.js';
import type { Settings } from './options.js';
import type { SkippedFile } from './result.js';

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

/** Metadata files of operating systems and tools, and the pending clocks of a node, which are ignored silently. */
const ignoredFiles =
  /^(?:\.DS_Store|\._.*|\..+\.clocks|Thumbs\.db|desktop\.ini|\.git(?:ignore|keep|attributes)?)$/i;

/** Hidden directories and node_modules. They are reported as skipped and are not traversed. */
const toolDirectories = /^(?:\..+|node_modules)$/;

/** A directory with more files than this was probably given by mistake. */
const maxFiles = 100_000;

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
      // A dangling symlink is kept so that reading it reports the error. A FIFO is skipped because it would block.
      const isFile = tryStat(file)?.isFile() ?? true;
      const log = readsArchives ? logPartOf(file).log : file;
      const isTrace = isFile && (hasTraceExtension(log) || ambiguousExtension.test(log));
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

/**
 * Yields a directory's files, then those of its subdirectories. Symlinked directories come last, so real paths take precedence.
 *
 * @param yieldsEmpty whether to yield empty directories too, so that a run that wrote nothing is listed as skipped
 */
function* walkFiles(root: string, visited: Set<string>, yieldsEmpty: boolean): Generator<string> {
  let count = 0;
  const queue = [root];
  for (let directory = queue.shift(); directory !== undefined; directory = queue.shift()) {
    const real = realPath(directory);
    if (real !== undefined) {
      if (directory !== root && visited.has(real)) continue;
      visited.add(real);
    }
    const dirs: string[] = [];
    const entries = readSortedEntries(directory).filter(({ name }) => !ignoredFiles.test(name));
    if (yieldsEmpty && entries.length === 0) yield join(directory, sep);
    for (const entry of entries) {
      const path = join(directory, entry.name);
      // A dangling symlink has no real path, so it is yielded and reported later.
      if (visited.has(realPath(path) ?? '')) continue;
      const shouldTraverse = tryStat(path)?.isDirectory() === true && !toolDirectories.test(entry.name);
      if (shouldTraverse) (entry.isSymbolicLink() ? queue : dirs).push(path);
      else yield path;
      count += 1;
      if (count <= maxFiles) continue;
      const message = `This directory contains more than ${maxFiles} files. Specify the directory that holds the traces.`;
      throw new InputError('no-traces', message, { file: root });
    }
    queue.unshift(...dirs);
  }
}

/** Lists a directory in a platform-independent order. */
function readSortedEntries(dir: string): readonly Dirent[] {
  try {
    const entries = readdirSync(dir, { withFileTypes: true });
    return entries.toSorted((a, b) => (a.name < b.name ? -1 : 1));
  } catch (cause) {
    const message = `Cannot read the directory: ${describeFileError(cause)}`;
    throw new InputError('no-traces', message, { file: dir }, { cause });
  }
}

function tryStat(path: string): BigIntStats | undefined {
  try {
    // After a stat of a pipe without `bigint`, Node 20 stops resolving the symlinks to modules.
    return statSync(path, { bigint: true, throwIfNoEntry: false });
  } catch {
    // A symlink loop, for example. Reading the file reports the error.
    return undefined;
  }
}

function realPath(path: string): string | undefined {
  try {
    return realpathSync(path);
  } catch {
    return undefined;
  }
}

/** Returns the files and directories that were skipped because of their names. */
export function skippedByName({ skipped }: TraceFiles): readonly SkippedFile[] {
  return skipped.map((file) => ({
    file,
    reason: file.endsWith(sep) ? 'an empty directory' : 'not a trace file name',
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
