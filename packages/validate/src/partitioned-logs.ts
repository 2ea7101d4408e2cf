import { standardInput } from '@synod/state-space/node/internal';
import { InputError } from '@synod/tla';
import { rejectOptions } from '@synod/tla/internal';
import {
  InstanceValidator,
  streamMappedLog,
  type TraceReport,
  type TraceSource,
} from '@synod/trace-validation/internal';
import type { Mapping } from '@synod/trace-validation/schemas/internal';
import { createTargetChooser, type Target } from './choose-target.js';
import { finalDeadline, reportOptions, type ValidationContext } from './context.js';
import { bytesUntil, nonTraceCodes } from './executions.js';
import { isObserved } from './observed-runs.js';
import type { Settings } from './options.js';
import type { SkippedFile } from './result.js';
import { groupRotatedLogs, type RotatedLog } from './rotated-logs.js';

/** The number of events between progress messages. */
const progressInterval = 16_384;

/** @throws InputError `options` if the mapping has `partitionBy`, and the engine validates only single runs */
export function assertSupportsPartition(mapping: Mapping | undefined, options: Settings): void {
  if (mapping?.header.partition === undefined) return;
  if (options.engine === 'tlc')
    rejectOptions('--engine tlc does not support "partitionBy" in a mapping: use --engine spec or graph');
  if (isObserved(mapping.header, options))
    rejectOptions(
      `the validator of ${mapping.header.spec} does not support "partitionBy" in a mapping: select one group with "when", and ignore the others`,
    );
}

/** The partitioned logs that can be validated one by one. The logs of several processes are joined in memory instead. */
export function logsToStream(
  files: readonly string[],
  mapping: Mapping | undefined,
  { together }: Settings,
): readonly RotatedLog[] {
  if (mapping?.header.partition === undefined) return [];
  if (together !== true) return files.map((file) => ({ files: [file] }));
  const logs = groupRotatedLogs(files);
  return logs.length === 1 ? logs : [];
}

/**
 * Validates logs whose mapping has `partitionBy`, each while it is read, so that only the open instances are in memory.
 *
 * @param ambiguousFiles files that are skipped if they turn out not to be logs
 * @throws InputError if the specification cannot be opened
 */
export async function validatePartitionedLogs(
  logs: readonly RotatedLog[],
  mapping: Mapping,
  ambiguousFiles: ReadonlySet<string>,
  context: ValidationContext,
): Promise<{ readonly executions: readonly TraceReport[]; readonly skipped: readonly SkippedFile[] }> {
  const choice = await createTargetChooser(context)({ header: mapping.header, events: [], warnings: [] });
  const all: TraceReport[] = [];
  const executions: TraceReport[] = [];
  const skipped: SkippedFile[] = [];
  for (const log of logs) {
    const { report, error } = await validateLog(
      log,
      mapping,
      choice.target as Target,
      choice.engine,
      context,
    );
    const [file = ''] = log.files;
    all.push(report);
    if (error !== undefined && nonTraceCodes.has(error.code) && ambiguousFiles.has(file))
      skipped.push({ file, reason: error.message });
    else executions.push(report);
  }
  // If no file is a log, their reports say why.
  return executions.length === 0 ? { executions: all, skipped: [] } : { executions, skipped };
}

async function validateLog(
  { files, warning }: RotatedLog,
  mapping: Mapping,
  model: Target,
  engine: TraceReport['engine'],
  { options, search, progress, host }: ValidationContext,
): Promise<{ readonly report: TraceReport; readonly error: InputError | undefined }> {
  const sources = files.map((file) => ({
    chunks: bytesUntil(search.expired, file),
    file: file === '-' ? standardInput : file,
  }));
  const current = sources.at(-1) as TraceSource;
  const stream = streamMappedLog(mapping, { ...current, archives: sources.slice(0, -1) });
  const validator = new InstanceValidator({
    log: stream,
    model,
    files,
    options: { ...reportOptions(options, search), engine },
  });
  let error: InputError | undefined;
  try {
    for await (const event of stream.events) {
      validator.push(event);
      if (validator.events % progressInterval === 0) progress(`${current.file}: ${validator.events} events`);
    }
  } catch (caught) {
    if (!(caught instanceof InputError)) throw caught;
    error = caught;
  }
  const { report: found, result } = validator.finish(error, finalDeadline(search));
  const report = warning === undefined ? found : { ...found, warnings: [...found.warnings, warning] };
  host.onValidated?.(report, result instanceof InputError ? undefined : result);
  return { report, error };
}
