import { dirname, resolve } from 'node:path';
import { createTargetOpener } from '../choose/open-target.js';
import type { ValidationContext } from '../context.js';
import { eachExecution, loadMapping, type ReadOptions, type ReadResult } from '../run/executions.js';

type TargetOpener = ReturnType<typeof createTargetOpener>;

const openers = new WeakMap<ValidationContext['search']['expired'], TargetOpener>();

/** The runs of one validation share its deadline, and so an opener, which opens each specification once. */
export function sharedTargetOpener(context: ValidationContext): TargetOpener {
  const opener = openers.get(context.search.expired) ?? createTargetOpener(context);
  openers.set(context.search.expired, opener);
  return opener;
}

/** Groups files by the directory that directly contains them. A file that is listed twice counts once. */
export function groupByDirectory(files: readonly string[]): readonly (readonly string[])[] {
  const runs = new Map<string, string[]>();
  for (const [path, file] of new Map(files.map((name) => [resolve(name), name])))
    runs.getOrInsertComputed(dirname(path), () => []).push(file);
  return [...runs.values()];
}

/** Reads executions lazily: one per file, one per directory, or one of all files. */
export async function* eachRun(
  files: readonly string[],
  options: ReadOptions & { readonly perDirectory?: boolean },
): AsyncGenerator<ReadResult> {
  if (options.perDirectory !== true) return yield* eachExecution(files, options);
  const mapping = options.mapping ?? (options.map === undefined ? undefined : await loadMapping(options.map));
  for (const run of groupByDirectory(files))
    yield* eachExecution(run, { ...options, mapping, together: true });
}
