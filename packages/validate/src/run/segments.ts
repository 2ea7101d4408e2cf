import { statSync } from 'node:fs';
import { segmentName } from '@synod/monitors/internal';
import { InputError } from '@synod/tla';
import { rejectOptions } from '@synod/tla/internal';
import type { TraceReport } from '@synod/trace-validation/internal';
import { assertSupported, storePolicy, withIgnoredOptions } from '../choose/option-policies.js';
import type { EngineContext, Findings, ValidationContext } from '../context.js';
import type { ClassifiedInput } from '../find/inputs.js';
import { hasTraceExtension, traceFiles } from '../find/trace-files.js';
import type { Settings } from '../options.js';
import { untilStopped } from './follow/until-stopped.js';
import { hasObservedTrace } from './observed-runs.js';
import { unreadableReport } from './validate-executions.js';

/** Whether the options ask to follow a cluster's trace directories, which may still be empty. */
export function followsDirectories(paths: readonly string[], { follow, together }: Settings): boolean {
  return follow === true && together === true && paths.every(isDirectory);
}

/** Follows a cluster's trace directories. Other traces in them are listed as skipped. */
export async function followDirectories(
  paths: readonly string[],
  context: ValidationContext,
): Promise<Findings> {
  const files = paths.flatMap(listFiles);
  if (
    files.every((file) => segmentName(file) === undefined) &&
    (await hasObservedTrace(files, context.options.map))
  )
    rejectOptions('--follow requires exactly one trace: let all nodes append to one file');
  assertSupported(storePolicy, context.options);
  const reports = await validateRotatingTraces(paths, context);
  const others = paths
    .flatMap(listFiles)
    .filter((file) => hasTraceExtension(file) && segmentName(file) === undefined);
  return {
    executions: reports.map((report) => withIgnoredOptions(report, storePolicy, context.options)),
    skippedFiles: others.map((file) => ({ file, reason: 'only the segments of "synod serve" are followed' })),
  };
}

export function rejectFollowedSegment(): never {
  rejectOptions('to follow the traces of "synod serve", pass their directory with --together');
}

/** The monitor lists and opens the segments itself, because the cluster may still be rotating them. */
export async function validateSegmentFiles(
  inputs: readonly ClassifiedInput[],
  context: EngineContext,
): Promise<Findings> {
  const misplaced = inputs.filter(({ path, canReopen }) => !canReopen || segmentName(path) === undefined);
  const message =
    'this is a trace segment of "synod serve". Segments are ordered by their file names, so they cannot be piped or renamed: pass their directory with --together.';
  const errors = misplaced.map(({ path, name }) =>
    unreadableReport({ files: [path] }, new InputError('together', message, { file: name }), 'window'),
  );
  const paths = context.paths.filter((path) => !misplaced.some((input) => input.path === path));
  const reports = misplaced.length < inputs.length ? await validateRotatingTraces(paths, context) : [];
  return { executions: [...reports, ...errors], skippedFiles: [] };
}

/** Validates the rotating traces of `synod serve --trace`. With `follow`, it runs until it is stopped. */
async function validateRotatingTraces(
  paths: readonly string[],
  context: ValidationContext,
): Promise<readonly TraceReport[]> {
  const { options, search, progress, host } = context;
  const { onWarning = () => {} } = options;
  // Loaded on demand, because it imports the transcribed specifications.
  const { validateSegments } = await import('@synod/monitors/internal');
  const list = (): readonly string[] => paths.flatMap(listFiles);
  const reports = await (options.follow === true
    ? untilStopped(context, ({ signal }) =>
        validateSegments(host.openProject, {
          list: () => withoutUnfinishedArchives(list()),
          progress,
          follow: signal,
          onGap: onWarning,
        }),
      )
    : validateSegments(host.openProject, { list, progress, expired: search.expired }));
  return reports.map((report) => (report.files.length > 0 ? report : { ...report, files: paths }));
}

/** While gzip compresses a segment, both files exist, and only the original is complete. */
function withoutUnfinishedArchives(files: readonly string[]): readonly string[] {
  const archives = new Set(files.map((file) => `${file}.gz`));
  return files.filter((file) => !archives.has(file));
}

function isDirectory(path: string): boolean {
  return statSync(path, { bigint: true, throwIfNoEntry: false })?.isDirectory() === true;
}

/** Lists trace files. An empty or deleted directory is not an error, because the cluster may still be running. */
function listFiles(path: string): readonly string[] {
  try {
    return traceFiles([path]).files;
  } catch (error) {
    if (error instanceof InputError && error.code === 'no-traces') return [];
    throw error;
  }
}
