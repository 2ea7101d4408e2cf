import { InputError } from '@synod/tla';
import { thousands } from '@synod/tla/internal';
import {
  concludeTrace,
  createRunValidator,
  invariantNames,
  planRun,
  type StreamValidator,
  type TraceEvent,
  type TraceReport,
  uncheckedInvariants,
} from '@synod/trace-validation/internal';
import type { EngineChoice } from '../choose/choose-target.js';
import { watchDecisions } from '../conclude/decisions.js';
import { watchDeviation } from '../conclude/safe-deviation.js';
import { reportOptions, suspicionListener, type ValidationContext } from '../context.js';
import { createArchive } from './event-archive.js';
import { asInputError, type RunStream } from './run-stream.js';

/** An execution that is being read, or is in memory. */
interface LongRun extends Omit<RunStream, 'batches'> {
  readonly batches: RunStream['batches'] | Iterable<readonly TraceEvent[]>;
}

type Choice = Exclude<EngineChoice, { readonly engine: 'tlc' }>;

type Finished = ReturnType<StreamValidator['finish']>;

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
  const { options, search, progress, host } = context;
  const started = performance.now();
  const plan = planRun(log.header, target, {
    ...reportOptions(options, search),
    canReread: run.reopen !== undefined,
  });
  const reopen = plan.mode === 'stream-twice' ? run.reopen : undefined;
  const validator = createValidator(
    run,
    choice,
    reopen ? { ...context, options: { ...options, invariants: false } } : context,
  );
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
  const first = validator.finish();
  // A part of a run has no verdict, but the validator's own error says more: how far it got, and why no further.
  if (timeout !== undefined && !(first.result instanceof InputError)) throw timeout;
  const { report: found, result } = reopen ? await withInvariants(first, reopen, choice, context) : first;
  const states = result instanceof InputError ? undefined : result;
  // The time covers both readings.
  const timed = { ...found, seconds: (performance.now() - started) / 1000 };
  const report = await deviation.amend(decisions.amend(timed), 'judge' in target ? states : target);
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

/** Reads a run again for its deferred invariants. If time runs out, the first verdict stands and they are listed. */
async function withInvariants(
  first: Finished,
  reopen: () => Promise<RunStream>,
  choice: Choice,
  context: ValidationContext,
): Promise<Finished> {
  const { report, evidence, result } = first;
  if (result instanceof InputError) return first;
  // A divergence of concurrent events has no single prefix along which to evaluate them.
  if (report.order !== 'total' && report.matched < report.events)
    return { ...first, report: concludeTrace(report, evidence, context.options) };
  const names = invariantNames(choice.target);
  let validator: StreamValidator | undefined;
  try {
    const run = await reopen();
    validator = createValidator(run, choice, context);
    for await (const batch of run.batches) {
      validator.push(batch);
      validator.throwIfFailed();
    }
    const second = validator.finish();
    if (second.result instanceof InputError) throw second.result;
    if (isContinuation(report, second.report)) return second;
    // Its findings are about other events.
    validator = undefined;
    throw new InputError('changed', 'a trace file changed while it was being validated.');
  } catch (error) {
    const { message } = asInputError(error);
    const violated = validator?.violatedInvariants ?? [];
    const others = names.filter((name) => !violated.some((problem) => problem.names.includes(name)));
    const unchecked =
      others.length === 0 ? [] : [uncheckedInvariants(others, message, { file: report.files[0] })];
    const warnings = [...new Set(report.warnings.concat(validator?.slowFormula ?? []))];
    const safety = { problems: [...violated, ...unchecked], held: [] };
    return {
      ...first,
      report: concludeTrace({ ...report, warnings }, { ...evidence, safety }, context.options),
    };
  }
}

/** A log may grow between two readings. If it was truncated or replaced, the second must not overrule the first. */
function isContinuation(first: TraceReport, second: TraceReport): boolean {
  return (
    second.events >= first.events && (first.matched === first.events || second.matched === first.matched)
  );
}
