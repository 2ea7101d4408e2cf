import type { Conclusion } from '@synod/checklist/internal';
import { openProject } from '@synod/models/internal';
import { segmentName } from '@synod/monitors/internal';
import { type FileReference, pathOf } from '@synod/state-space/node/internal';
import { rejectOptions } from '@synod/tla/internal';
import { reportedVerdicts, type TraceReport } from '@synod/trace-validation/internal';
import type { Mapping } from '@synod/trace-validation/schemas/internal';
import { concludeReports } from './conclude.js';
import { searchOptions, type ValidationContext, type ValidationHost } from './context.js';
import { loadMapping, readExecutions } from './executions.js';
import { separateReplicatedLogRuns } from './log-runs.js';
import { validateObservedFiles } from './observed-runs.js';
import { assertValidOptions, settingsOf, type ValidateTracesOptions } from './options.js';
import { assertSupportsPartition, logsToStream, validatePartitionedLogs } from './partitioned-logs.js';
import type { Shard, ValidateTracesResult } from './result.js';
import { followsDirectories, validateRotatingTraces } from './segments.js';
import { asSkipped, assertDivisible, filesOfShard } from './shard.js';
import { separateNonTraces, skippedByName, type TraceFiles, traceFiles } from './trace-files.js';
import { validateExecutions } from './validate-executions.js';

/**
 * Does what `synod validate` does, without printing: finds the traces, chooses an engine for each, and validates them.
 * The traces of `synod serve --trace` need no specification. A trace that cannot be read or decided has a report with
 * the verdict `could not tell`.
 *
 * @param paths trace files and directories; `-` is standard input
 * @throws InputError if the options are invalid, a directory has no traces, or the specification cannot be opened
 */
export async function validateTraces(
  paths: readonly FileReference[],
  options: ValidateTracesOptions = {},
): Promise<ValidateTracesResult> {
  const { conclusion, ...found } = await concludeTraces(paths, options);
  return { verdict: reportedVerdicts[conclusion.verdict], ...found, unchecked: conclusion.unchecked };
}

type Findings = Pick<ValidateTracesResult, 'executions' | 'skippedFiles' | 'shard'>;

/** The reports of a validation, and the conclusion that follows from them. */
export interface ConcludedTraces extends Findings {
  readonly conclusion: Conclusion;
}

/** `validateTraces` for the command line, which derives its exit code from the conclusion. */
export async function concludeTraces(
  paths: readonly FileReference[],
  given: ValidateTracesOptions,
  host?: ValidationHost,
): Promise<ConcludedTraces> {
  const options = settingsOf(given);
  if (!Array.isArray(paths) || paths.length === 0 || !paths.every(isPath))
    rejectOptions('validateTraces expects a non-empty array of paths or file URLs');
  const found = await validatePaths(paths.map(pathOf), {
    options,
    search: searchOptions(options),
    progress: options.onProgress ?? (() => {}),
    host: host ?? { openProject: () => openProject(options.project) },
  });
  return {
    ...found,
    conclusion: concludeReports(found.executions, found.skippedFiles, options.strict === true, found.shard),
  };
}

function isPath(path: unknown): boolean {
  return typeof path === 'string' || 'href' in Object(path);
}

async function validatePaths(paths: readonly string[], context: ValidationContext): Promise<Findings> {
  const { options } = context;
  if (options.shard !== undefined) assertDivisible(paths, options);
  if (followsDirectories(paths, options))
    return { executions: await validateRotatingTraces(paths, context), skippedFiles: [] };
  const { map, graph, spec, cfg, tlcOutput, exclude = [] } = options;
  const inputs = traceFiles(paths, [map, graph, spec, cfg, tlcOutput, ...exclude.map(pathOf)]);
  const files = inputs.files.filter((file) => segmentName(file) === undefined);
  if (files.length < inputs.files.length && options.follow === true)
    rejectOptions('to follow the traces of "synod serve", pass their directory with --together');
  assertValidOptions(files, options);
  const mapping = map === undefined ? undefined : await loadMapping(map);
  assertSupportsPartition(mapping, options);
  if (options.follow === true) {
    const { followFile } = await import('./follow.js');
    return { executions: [await followFile(files[0] as string, mapping, context)], skippedFiles: [] };
  }
  return options.shard === undefined
    ? validateFiles(paths, inputs, mapping, context)
    : validateShard(options.shard, paths, inputs, mapping, context);
}

async function validateShard(
  { index, count }: Shard,
  paths: readonly string[],
  inputs: TraceFiles,
  mapping: Mapping | undefined,
  context: ValidationContext,
): Promise<Findings> {
  const files = filesOfShard(inputs, { index, count });
  const shard = { index, count, selected: files.length, total: inputs.files.length };
  if (files.length === 0) return { executions: [], skippedFiles: skippedByName(inputs), shard };
  const found = await validateFiles(paths, { ...inputs, files }, mapping, context);
  const readOptions = { mapping, ambiguousFiles: inputs.ambiguousFiles, expired: context.search.expired };
  const isUnread = found.executions.every(
    ({ verdict, events }) => verdict === 'could not tell' && events === 0,
  );
  const skipped = isUnread ? await asSkipped(files, inputs.files, readOptions) : undefined;
  if (skipped === undefined) return { ...found, shard };
  return { executions: [], skippedFiles: [...skippedByName(inputs), ...skipped], shard };
}

async function validateFiles(
  paths: readonly string[],
  inputs: TraceFiles,
  mapping: Mapping | undefined,
  context: ValidationContext,
): Promise<Findings> {
  const { options, search, progress, host } = context;
  const { ambiguousFiles } = inputs;
  const files = inputs.files.filter((file) => segmentName(file) === undefined);
  const hasSegments = files.length < inputs.files.length;
  host.beforeReading?.(files);
  const { expired } = search;
  const observed = await validateObservedFiles(files, mapping, ambiguousFiles, context);
  const separated = await separateReplicatedLogRuns(observed.files, options, ambiguousFiles);
  const runs: TraceReport[] = hasSegments ? [...(await validateRotatingTraces(paths, context))] : [];
  if (separated.runs.length > 0) {
    const { validateLogs } = await import('@synod/monitors/internal');
    runs.push(...(await validateLogs(host.openProject, separated.runs, options, { expired, progress })));
  }
  const logs = logsToStream(separated.files, mapping, options);
  if (mapping !== undefined && logs.length > 0) {
    const found = await validatePartitionedLogs(logs, mapping, ambiguousFiles, context);
    return {
      executions: [...runs, ...found.executions],
      skippedFiles: [...skippedByName(inputs), ...found.skipped],
    };
  }
  const { executions, skipped } = separateNonTraces(
    separated.files.length === 0
      ? []
      : await readExecutions(separated.files, { ...options, mapping, ambiguousFiles, expired }),
  );
  host.beforeMatching?.();
  return {
    executions: [...observed.reports, ...runs, ...(await validateExecutions(executions, context))],
    skippedFiles: [...skippedByName(inputs), ...observed.skipped, ...separated.skipped, ...skipped],
  };
}
