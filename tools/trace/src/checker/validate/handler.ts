import { statSync } from 'node:fs';
import { resolve } from 'node:path';
import type { Conclusion } from '@synod/checklist/internal';
import { escapeInvisible } from '@synod/conformance/text/internal';
import type { Project } from '@synod/models/internal';
import type { ValidatedTrace } from '@synod/page';
import { InputError } from '@synod/tla';
import type { ValidateTracesOptions } from '@synod/validate';
import {
  type CommandModels,
  type ConcludedTraces,
  concludeTraces,
  isCompanionFile,
} from '@synod/validate/internal';
import { colours } from '../../terminal/display.js';
import { withLeftOut } from '../../terminal/left-out.js';
import { distinctPaths, exclusionTest, expandPatterns } from '../../terminal/patterns.js';
import { type Progress, terminalProgress } from '../../terminal/progress.js';
import { onStopRequest } from '../../terminal/stop-request.js';
import { listFiles } from '../models/find-models.js';
import { catalogueOf, selectionOf } from '../open/specification.js';
import { raiseOptimisationThreshold, tuneHeapForStreaming } from '../optimisation-threshold.js';
import type { ValidateOptions } from './options.js';
import { printReports, printSuspicion } from './print-reports.js';

/**
 * `synod validate TRACE…`: checks that recorded executions are behaviours of a specification.
 *
 * @param paths trace files, directories and glob patterns; `-` is standard input
 */
export async function validateCommand(
  openProject: () => Promise<Project>,
  paths: readonly string[],
  options: ValidateOptions,
): Promise<Conclusion> {
  const { result, viewerTraces } = await validatePaths(openProject, paths, options);
  const leftOut = options.leftOut?.filter(
    ({ usedBy }) => !result.executions.some(({ spec }) => usedBy?.includes(spec)),
  );
  const conclusion = withLeftOut(result.conclusion, { ...options, leftOut });
  await printReports({ ...result, conclusion }, options, colours(options.color), viewerTraces);
  return conclusion;
}

/** @returns the reports, and with `--html` the same as the trace viewer shows them */
export async function validatePaths(
  openProject: () => Promise<Project>,
  given: readonly string[],
  options: ValidateOptions,
  models: CommandModels = {},
): Promise<{ readonly result: ConcludedTraces; readonly viewerTraces: readonly ValidatedTrace[] }> {
  const paths = options.models === undefined ? given : distinctPaths(given);
  const reports = new Set([options.junit ?? [], options.html ?? []].flat().map((file) => resolve(file)));
  const isExcluded = exclusionTest(options.exclude);
  const matches = expandPatterns(paths, (file) => !isCompanionFile(file) && !reports.has(resolve(file)));
  const expanded = matches.filter((path) => !isExcluded(path));
  if (expanded.length === 0) throw new InputError('no-traces', '--exclude leaves no trace to validate');
  const contained = options.exclude === undefined ? [] : expanded.flatMap(listFiles).map(({ file }) => file);
  const exclude = [...reports, ...contained.filter(isExcluded)];
  const page = options.html === undefined ? undefined : await import('@synod/page');
  const viewerTraces: ValidatedTrace[] = [];
  const progress = terminalProgress();
  const stop = options.follow === true ? new AbortController() : undefined;
  const removeHandler = stop && onStopRequest(() => stop.abort());
  try {
    const settings = { ...libraryOptions(options, progress, stop?.signal), exclude };
    const result = await concludeTraces(expanded, settings, {
      ...catalogueOf(openProject, options),
      ...models,
      // For large traces, V8's optimisation threshold is raised only after parsing, which is a hot loop that benefits
      // from early optimisation.
      beforeReading(files) {
        if (areSmall(files)) raiseOptimisationThreshold();
        else tuneHeapForStreaming();
      },
      beforeMatching: raiseOptimisationThreshold,
      onValidated:
        page && ((report, states) => void viewerTraces.push(page.toValidatedTrace(report, states))),
      onSuspicion(failure) {
        progress.done();
        printSuspicion(failure, colours(options.color));
      },
      onPaxosRun: page && ((report, view) => void viewerTraces.push({ report, start: undefined, ...view })),
    });
    const viewer = page && (await import('./viewer.js'));
    return { result, viewerTraces: viewer?.forViewer(result.executions, viewerTraces) ?? [] };
  } finally {
    progress.done();
    removeHandler?.();
  }
}

function libraryOptions(
  options: ValidateOptions,
  progress: Progress,
  signal: AbortSignal | undefined,
): ValidateTracesOptions {
  const { engine, ballots, map, together, perDirectory, follow, maxFrontier, timeout } = options;
  const { invariants, suggestHidden, shrink, shard } = options;
  return {
    ...selectionOf(options),
    engine,
    ballots,
    map,
    together,
    separately: options.separately,
    perDirectory,
    follow,
    maxFrontier,
    allow: options.allow,
    deny: options.deny,
    invariants,
    suggestHidden,
    shrink,
    shard,
    signal,
    timeoutMs: timeout === undefined ? undefined : timeout * 1000,
    onProgress: progress,
    onWarning(message) {
      progress.done();
      console.error(`synod: warning: ${escapeInvisible(message)}`);
    },
  };
}

/** Whether the files total less than 1 MB. */
function areSmall(files: readonly string[]): boolean {
  try {
    const stats = files.map((file) => statSync(file, { bigint: true }));
    return (
      stats.every((file) => file.isFile()) && stats.reduce((sum, { size }) => sum + size, 0n) < 1_000_000n
    );
  } catch {
    // Standard input, or a file whose error is reported when it is read.
    return false;
  }
}
