import { allowancesOf, type Conclusion, settle } from '@synod/checklist/internal';
import { openProject } from '@synod/models/internal';
import { segmentName } from '@synod/monitors/internal';
import { type FileReference, pathOf } from '@synod/state-space/node/internal';
import { rejectOptions } from '@synod/tla/internal';
import { type Input, openInput } from '@synod/tla/node/internal';
import {
  applyRemarks,
  concludeTrace,
  reportedVerdicts,
  type TraceReport,
} from '@synod/trace-validation/internal';
import { validateBothWays } from './conclude/both-readings.js';
import { concludeReports } from './conclude/conclude.js';
import { excuseIdleRuns, isPartial } from './conclude/idle-runs.js';
import { withSkippedArchives } from './conclude/skipped-archives.js';
import {
  type EngineContext,
  type Findings,
  searchOptions,
  type ValidationContext,
  type ValidationHost,
} from './context.js';
import { type ClassifiedInput, classify, withDeadline, withEmptyLogs } from './find/inputs.js';
import { groupByDirectory } from './find/runs.js';
import { asSkipped, assertDivisible, filesOfShard, runsOfShard } from './find/shard.js';
import { skippedByName, type TraceFiles, traceFiles } from './find/trace-files.js';
import { assertValidOptions, settingsOf, type ValidateTracesOptions } from './options.js';
import type { Shard, ValidateTracesResult } from './result.js';
import { mapBatched } from './run/batched.js';
import { loadMapping } from './run/executions.js';
import { assertSupportsPartition } from './run/partitioned-logs.js';
import { followDirectories, followsDirectories, rejectFollowedSegment } from './run/segments.js';

/**
 * Does what `synod validate` does: finds the traces, chooses an engine for each, and validates them.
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
  }).then(excuseIdleRuns);
  const executions = found.executions.map((report) => applyRemarks(report, options));
  const conclusion = concludeReports(executions, found.skippedFiles, found.shard);
  const ofModels = allowancesOf(
    'trace',
    executions.flatMap(({ allowed = [] }) => allowed),
  );
  // The other shards may need an allowance that this one does not.
  const judged = isPartial(found) ? [] : [...(options.allow ?? []), ...ofModels];
  return { ...found, executions, conclusion: settle(conclusion, options, judged) };
}

function isPath(path: unknown): boolean {
  return typeof path === 'string' || 'href' in Object(path);
}

async function validatePaths(paths: readonly string[], context: ValidationContext): Promise<Findings> {
  const { options } = context;
  if (options.shard !== undefined) assertDivisible(paths, options);
  if (followsDirectories(paths, options)) return followDirectories(paths, context);
  const { map, graph, spec, cfg, tlcOutput, exclude = [] } = options;
  const inputs = traceFiles(paths, [map, graph, spec, cfg, tlcOutput, ...exclude.map(pathOf)], options);
  const files = inputs.files.filter((file) => segmentName(file) === undefined);
  if (files.length < inputs.files.length && options.follow === true) rejectFollowedSegment();
  assertValidOptions(files, options);
  const mapping = map === undefined ? undefined : await loadMapping(map);
  assertSupportsPartition(mapping, options);
  const batched: EngineContext['batched'] = (validate, cases) => validate(cases, context);
  const engineContext = { ...context, paths, mapping, ambiguousFiles: inputs.ambiguousFiles, batched };
  if (options.follow === true) {
    const { followFile } = await import('./run/follow/follow.js');
    return { executions: [await followFile(files[0] as string, engineContext)], skippedFiles: [] };
  }
  if (options.perDirectory === true) return validateDirectories(inputs, engineContext);
  return options.shard === undefined
    ? validateFiles(inputs, engineContext)
    : validateShard(options.shard, inputs, engineContext);
}

async function validateDirectories(inputs: TraceFiles, context: EngineContext): Promise<Findings> {
  const { shard } = context.options;
  const all = groupByDirectory(inputs.files);
  const runs = shard === undefined ? all : runsOfShard(inputs, shard);
  const executions: TraceReport[] = [];
  const skippedFiles = [...skippedByName(inputs)];
  const findings = await mapBatched(runs, context, (files, batched) =>
    validateFiles({ ...inputs, files, skipped: [] }, { ...context, paths: files, batched }),
  );
  for (const found of findings) {
    // The events of other runs must not make up for a store's trace that has none.
    const isEmpty = found.executions.every(({ verdict, matched }) => verdict === 'conforms' && matched === 0);
    for (const report of found.executions)
      executions.push(
        isEmpty
          ? concludeTrace({ ...report, verdict: 'could not tell', reason: 'the run has no events.' })
          : withSkippedArchives(report, inputs.skipped),
      );
    skippedFiles.push(...found.skippedFiles);
  }
  const sizes = { selected: runs.flat().length, total: all.flat().length };
  return { executions, skippedFiles, ...(shard && { shard: { ...shard, ...sizes } }) };
}

async function validateShard(
  { index, count }: Shard,
  inputs: TraceFiles,
  context: EngineContext,
): Promise<Findings> {
  const files = filesOfShard(inputs, { index, count });
  const shard = { index, count, selected: files.length, total: inputs.files.length };
  if (files.length === 0) return { executions: [], skippedFiles: skippedByName(inputs), shard };
  const found = await validateFiles({ ...inputs, files }, context, inputs.files);
  const { mapping, ambiguousFiles, search } = context;
  const readOptions = { mapping, ambiguousFiles, expired: search.expired };
  const isUnread = found.executions.every(
    ({ verdict, events }) => verdict === 'could not tell' && events === 0,
  );
  const skipped = isUnread ? await asSkipped(files, inputs.files, readOptions) : undefined;
  if (skipped === undefined) return { ...found, shard };
  return { executions: [], skippedFiles: [...skippedByName(inputs), ...skipped], shard };
}

/** @param all also has the files of other shards, which may be parts of the same runs */
async function validateFiles(
  found: TraceFiles,
  context: EngineContext,
  all = found.files,
): Promise<Findings> {
  context.host.beforeReading?.(found.files.filter((file) => segmentName(file) === undefined));
  const inputs = all.map((file) => withDeadline(openInput(file), context.search.expired));
  try {
    assertPipesAreDistinct(inputs);
    const classified: ClassifiedInput[] = [];
    for (const input of inputs) classified.push(await classify(input, context.mapping));
    const candidates = context.options.together === true ? withEmptyLogs(classified) : classified;
    const { executions, skippedFiles } = await validateBothWays(candidates, new Set(found.files), context);
    return {
      executions: executions.map((report) => withSkippedArchives(report, found.skipped)),
      skippedFiles: [...skippedByName(found), ...skippedFiles],
    };
  } finally {
    for (const input of inputs) input.close();
  }
}

function assertPipesAreDistinct(inputs: readonly Input[]): void {
  const names = inputs.filter(({ canReopen }) => !canReopen).map(({ name }) => name);
  const repeated = names.find((name, index) => names.indexOf(name) < index);
  if (repeated !== undefined) rejectOptions(`${repeated} can be read only once`);
}
