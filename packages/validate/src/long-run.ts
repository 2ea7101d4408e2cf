import { InputError, thousands } from '@synod/tla';
import { RunValidator, type TraceEvent, type TraceReport } from '@synod/trace-validation/internal';
import type { EngineChoice } from './choose-target.js';
import { reportOptions, type ValidationContext } from './context.js';
import { watchDecisions } from './decisions.js';
import { createArchive } from './event-archive.js';
import type { RunStream } from './run-stream.js';
import { watchDeviation } from './safe-deviation.js';

/** An execution that is being read, or is in memory. */
interface LongRun extends Omit<RunStream, 'batches'> {
  readonly batches: RunStream['batches'] | Iterable<readonly TraceEvent[]>;
}

const progressIntervalMs = 100;

/**
 * Validates an execution batch by batch.
 *
 * @throws InputError if it cannot be read to its end
 */
export async function validateLongRun(
  { files, log, batches }: LongRun,
  { engine, target }: Exclude<EngineChoice, { readonly engine: 'tlc' }>,
  context: ValidationContext,
): Promise<TraceReport> {
  const { options, search, progress, host } = context;
  const validator = new RunValidator({
    log,
    model: target,
    files,
    options: { ...reportOptions(options, search), engine },
    // Events that stay in memory anyway gain nothing, and may have a format that the archive cannot restore.
    createArchive: Symbol.asyncIterator in batches ? createArchive : undefined,
    showsStates: host.onValidated !== undefined,
  });
  const decisions = watchDecisions(log.header);
  const deviation = watchDeviation(log, context);
  // A terminal cuts the line off at its width.
  const name = files.length === 1 ? files[0] : `${files.length} files`;
  let shownAt = Number.NEGATIVE_INFINITY;
  let timeout: InputError | undefined;
  try {
    for await (const batch of batches) {
      validator.push(batch);
      for (const event of batch) decisions.see(event);
      deviation.see(batch);
      if (performance.now() - shownAt < progressIntervalMs) continue;
      shownAt = performance.now();
      const { events, slowFormula } = validator;
      progress(`${name}: ${thousands(events)} events${slowFormula === undefined ? '' : `; ${slowFormula}`}`);
    }
  } catch (error) {
    if (!(error instanceof InputError) || error.code !== 'limit') throw error;
    timeout = error;
  }
  const { report: found, result } = validator.finish(options.onWarning);
  // A part of a run has no verdict, but the validator's own error says more: how far it got, and why no further.
  if (timeout !== undefined && !(result instanceof InputError)) throw timeout;
  const states = result instanceof InputError ? undefined : result;
  const report = await deviation.amend(decisions.amend(found), 'judge' in target ? states : target);
  host.onValidated?.(report, states);
  return report;
}
