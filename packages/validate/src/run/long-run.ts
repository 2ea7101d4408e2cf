import { InputError } from '@synod/tla';
import { thousands } from '@synod/tla/internal';
import {
  createRunValidator,
  type StreamValidator,
  type TraceEvent,
  type TraceReport,
  watchDecisions,
} from '@synod/trace-validation/internal';
import type { EngineChoice } from '../choose/open-target.js';
import { watchDeviation } from '../conclude/safe-deviation.js';
import { reportOptions, suspicionListener, type ValidationContext } from '../context.js';
import { createArchive } from './event-archive.js';
import type { RunStream } from './run-stream.js';

/** An execution that is being read, or is in memory. */
interface LongRun extends Omit<RunStream, 'batches'> {
  readonly batches: RunStream['batches'] | Iterable<readonly TraceEvent[]>;
}

type Choice = Exclude<EngineChoice, { readonly engine: 'tlc' }>;

const progressIntervalMs = 100;

/**
 * Validates an execution batch by batch.
 *
 * @throws InputError if it cannot be read to its end
 */
export async function validateLongRun(
  run: LongRun,
  choice: Choice,
  context: ValidationContext,
): Promise<TraceReport> {
  const { files, log, batches } = run;
  const { target } = choice;
  const { progress, host } = context;
  const validator = createValidator(run, choice, context);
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
  const { report: found, result } = validator.finish();
  // A part of a run has no verdict, but the validator's own error says more: how far it got, and why no further.
  if (timeout !== undefined && !(result instanceof InputError)) throw timeout;
  const states = result instanceof InputError ? undefined : result;
  const report = await deviation.amend(decisions.amend(found), 'judge' in target ? states : target);
  host.onValidated?.(report, states);
  return report;
}

function createValidator(
  { files, log, batches, pacing }: LongRun,
  { engine, target }: Choice,
  context: ValidationContext,
): StreamValidator {
  const { options, search, host } = context;
  const validator = createRunValidator({
    log,
    model: target,
    files,
    options: { ...reportOptions(options, search), engine },
    // Events that stay in memory anyway gain nothing, and may have a format that the archive cannot restore.
    createArchive: Symbol.asyncIterator in batches ? createArchive : undefined,
    showsStates: host.onValidated !== undefined,
    onSuspicion: suspicionListener(context),
    onWarning: options.onWarning,
  });
  if (pacing !== undefined) pacing.isAhead = (process) => validator.isAhead(process);
  return validator;
}
