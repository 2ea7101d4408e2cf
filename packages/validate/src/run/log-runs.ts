// Traces of the replicated log, which a sliding window of slots checks without a bounded model.

import { configurationNumber } from '@synod/monitors/internal';
import type { TraceReport } from '@synod/trace-validation/internal';
import type { EngineContext, Findings } from '../context.js';
import type { ClassifiedInput } from '../find/inputs.js';

export async function validateLogRuns(
  inputs: readonly ClassifiedInput[],
  { options, search: { expired }, progress, host }: EngineContext,
): Promise<Findings> {
  const runs = options.together === true ? byConfiguration(inputs) : inputs.map((input) => [input]);
  const { validateLogs } = await import('@synod/monitors/internal');
  const executions = await validateLogs(host.openProject, runs, options, { expired, progress });
  return { executions, skippedFiles: [] };
}

export async function followLogRun(
  input: ClassifiedInput,
  { options, progress, host }: EngineContext,
): Promise<TraceReport> {
  const { validateLog } = await import('@synod/monitors/internal');
  // The input ends at the deadline, and what was read until then may diverge.
  return validateLog(host.openProject, [input], options, { expired: () => false, progress });
}

/** One run per membership configuration, in ascending order. */
function byConfiguration(inputs: readonly ClassifiedInput[]): readonly (readonly ClassifiedInput[])[] {
  const numbers = inputs.map(({ header }) => header && configurationNumber(header));
  // If a file has no configuration number, pass all files as one run and let its validation report the problem.
  if (!numbers.every((number) => number !== undefined)) return [inputs];
  return [...new Set(numbers)]
    .toSorted((a, b) => a - b)
    .map((number) => inputs.filter((_, index) => numbers[index] === number));
}
