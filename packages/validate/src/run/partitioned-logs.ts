import { InputError } from '@synod/tla';
import { rejectOptions } from '@synod/tla/internal';
import type { Input } from '@synod/tla/node/internal';
import {
  InstanceValidator,
  streamMappedBatches,
  type TraceReport,
  type TraceSource,
  watchDecisions,
} from '@synod/trace-validation/internal';
import type { Mapping } from '@synod/trace-validation/schemas/internal';
import { type Target, withCfg } from '../choose/open-target.js';
import {
  type EngineContext,
  type Findings,
  finalDeadline,
  reportOptions,
  suspicionListener,
  type ValidationContext,
} from '../context.js';
import { inputFinder, nonTraceCodes } from '../find/inputs.js';
import { groupRotatedLogs, type RotatedLog } from '../find/rotated-logs.js';
import { sharedTargetOpener } from '../find/runs.js';
import type { Settings } from '../options.js';
import type { SkippedFile } from '../result.js';
import { createArchive } from './event-archive.js';
import { sourceOf } from './executions.js';

/** The number of events between progress messages. */
const progressInterval = 16_384;

/** @throws InputError `options` if the mapping has `partitionBy`, and the engine validates only single runs */
export function assertSupportsPartition(mapping: Mapping | undefined, options: Settings): void {
  if (mapping?.header.partition === undefined) return;
  if (options.engine === 'tlc')
    rejectOptions('--engine tlc does not support "partitionBy" in a mapping: use --engine spec or graph');
}

/** The partitioned logs that can be validated one by one. The logs of several processes are joined in memory instead. */
export function logsToStream(
  inputs: readonly Input[],
  { mapping, options }: EngineContext,
): readonly RotatedLog[] {
  if (mapping?.header.partition === undefined) return [];
  const files = inputs.map(({ path }) => path);
  if (options.together !== true) return files.map((file) => ({ files: [file] }));
  const logs = groupRotatedLogs(files, mapping);
  return logs.length === 1 ? logs : [];
}

/**
 * Validates logs whose mapping has `partitionBy`, each while it is read, so that only the open instances are in memory.
 *
 * @throws InputError if the specification cannot be opened
 */
export async function validatePartitionedLogs(
  inputs: readonly Input[],
  context: EngineContext,
): Promise<Findings> {
  const mapping = context.mapping as Mapping;
  const inputAt = inputFinder(inputs);
  const choice = await sharedTargetOpener(context)({ header: mapping.header, events: [], warnings: [] });
  const all: TraceReport[] = [];
  const executions: TraceReport[] = [];
  const skipped: SkippedFile[] = [];
  for (const log of logsToStream(inputs, context)) {
    const { report, error } = await validateLog(
      log,
      log.files.map(inputAt),
      mapping,
      choice.target as Target,
      choice.engine,
      context,
    );
    const [file = ''] = log.files;
    all.push(report);
    if (error !== undefined && nonTraceCodes.has(error.code) && context.ambiguousFiles.has(file))
      skipped.push(...log.files.map((part) => ({ file: part, reason: error.message })));
    else executions.push(withCfg(report, choice));
  }
  // If no file is a log, their reports say why.
  return executions.length === 0
    ? { executions: all, skippedFiles: [] }
    : { executions, skippedFiles: skipped };
}

async function validateLog(
  { files, warning }: RotatedLog,
  inputs: readonly Input[],
  mapping: Mapping,
  model: Target,
  engine: TraceReport['engine'],
  { options, search, progress, host }: ValidationContext,
): Promise<{ readonly report: TraceReport; readonly error: InputError | undefined }> {
  const sources = inputs.map(sourceOf);
  const current = sources.at(-1) as TraceSource;
  const stream = streamMappedBatches(mapping, { ...current, archives: sources.slice(0, -1) });
  const validator = new InstanceValidator({
    log: stream,
    model,
    files,
    options: { ...reportOptions(options, search), engine },
    createArchive,
    onSuspicion: suspicionListener({ host, options }),
    showsStates: host.onValidated !== undefined,
  });
  const decisions = watchDecisions(mapping.header);
  let error: InputError | undefined;
  try {
    for await (const batch of stream.batches) {
      validator.push(batch);
      batch.forEach(decisions.see);
      if (validator.events % progressInterval < batch.length)
        progress(`${current.file}: ${validator.events} events`);
    }
  } catch (caught) {
    if (!(caught instanceof InputError)) throw caught;
    error = caught;
  }
  const { report: found, result } = validator.finish(error, finalDeadline(search));
  const report = decisions.amend(
    warning === undefined ? found : { ...found, warnings: [...found.warnings, warning] },
  );
  host.onValidated?.(report, result instanceof InputError ? undefined : result);
  return { report, error };
}
