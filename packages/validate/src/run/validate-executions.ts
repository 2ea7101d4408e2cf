import { InputError } from '@synod/tla';
import {
  concludeTrace,
  eventCount,
  inBatches,
  inconclusiveVerdict,
  type ModelValidation,
  planRun,
  reportInMemory,
  type Trace,
  type TraceReport,
  traceReportFields,
  withUncheckedDecisions,
} from '@synod/trace-validation/internal';
import { withCfg } from '../choose/open-target.js';
import { withSafeDeviation } from '../conclude/safe-deviation.js';
import {
  type EngineContext,
  type Findings,
  reportOptions,
  suspicionListener,
  type ValidationContext,
} from '../context.js';
import type { ClassifiedInput } from '../find/inputs.js';
import { sharedTargetOpener } from '../find/runs.js';
import { separateNonTraces } from '../find/trace-files.js';
import type { Settings } from '../options.js';
import type { Execution, ReadFailure } from './executions.js';
import { validateLongRun } from './long-run.js';
import { readOrValidate } from './read-runs.js';
import { asInputError, type RunStream } from './run-stream.js';
import type { TlcCase } from './tlc/tlc-engine.js';

/**
 * The general engine: validates one execution at a time, against the specification or state graph that the options and
 * its header select. A problem with one execution becomes an inconclusive report; only a problem that affects all of
 * them is thrown.
 *
 * @throws InputError if the specification or state graph cannot be opened
 */
export async function searchExecutions(
  inputs: readonly ClassifiedInput[],
  context: EngineContext,
): Promise<Findings> {
  const { options } = context;
  const results: (TraceReport | TlcCase | ReadFailure)[] = [];
  const validate = (stream: RunStream): Promise<TraceReport | InputError> =>
    validateStream({ ...stream, batches: watched(stream, context) }, context);
  for (const run of options.together === true ? [inputs] : inputs.map((input) => [input])) {
    for (const result of await readOrValidate(run, context, validate)) {
      if ('trace' in result) context.onRead?.(result.files, result.trace);
      results.push('trace' in result ? await validateExecution(result, context) : result);
    }
  }
  const { executions, skipped } = separateNonTraces<TraceReport | TlcCase>(results);
  // TLC validates all its traces in one process.
  const tlcCases = executions.filter((result) => 'execution' in result);
  const tlc = tlcCases.length === 0 ? undefined : await import('./tlc/tlc-engine.js');
  const tlcReports =
    tlc === undefined ? [] : [...(await context.batched(tlc.validateWithTlcEngine, tlcCases))];
  const reports: TraceReport[] = [];
  for (const result of executions) {
    if ('error' in result)
      reports.push(unreadableReport({ files: result.files }, result.error, defaultEngine(options)));
    else if ('execution' in result)
      reports.push(
        await amend(withCfg(tlcReports.shift() as TraceReport, result), result.execution.trace, context),
      );
    else reports.push(result);
  }
  return { executions: reports, skippedFiles: skipped };
}

async function* watched({ files, log, batches }: RunStream, { onRead }: EngineContext): RunStream['batches'] {
  for await (const events of batches) {
    onRead?.(files, { header: log.header, events });
    yield events;
  }
}

async function validateExecution(
  execution: Execution,
  context: ValidationContext,
): Promise<TraceReport | TlcCase> {
  const { options, search, progress, host } = context;
  const { files, trace } = execution;
  host.beforeMatching?.();
  progress(`${files.join(', ')}: ${eventCount(trace)} events`);
  const choice = await sharedTargetOpener(context)(trace).catch(asInputError);
  if (choice instanceof InputError) {
    if (selectsTarget(options)) throw choice;
    return unreadableReport(traceReportFields(files, trace), choice, defaultEngine(options));
  }
  if (choice.engine === 'tlc') return { execution, ...choice };
  if (planRun(trace.header, choice.target, { events: eventCount(trace) }).mode === 'stream')
    return withCfg(
      await validateLongRun({ files, log: trace, batches: inBatches(trace.events) }, choice, context),
      choice,
    );
  let states: ModelValidation | undefined;
  const found = reportInMemory(trace, {
    model: choice.target,
    files,
    onSuspicion: suspicionListener(context),
    options: {
      ...reportOptions(options, search),
      engine: choice.engine,
      onJudged: (result) => void (states = result),
    },
  });
  const report = await amend(withCfg(found, choice), trace, context, states);
  host.onValidated?.(report, states);
  return report;
}

/** Returns an error that fails the command, and throws one that is met while reading. */
async function validateStream(run: RunStream, context: ValidationContext): Promise<TraceReport | InputError> {
  const { files, log, batches } = run;
  const choice = await sharedTargetOpener(context)({ ...log, events: [] }).catch(asInputError);
  if (!(choice instanceof InputError)) {
    if (choice.engine === 'tlc') throw new Error('expected a trace for TLC to be read whole');
    return withCfg(await validateLongRun(run, choice, context), choice);
  }
  if (selectsTarget(context.options)) return choice;
  let events = 0;
  for await (const batch of batches) events += batch.length;
  const known = { ...traceReportFields(files, { ...log, events: [] }), events };
  return unreadableReport(known, choice, defaultEngine(context.options));
}

function amend(
  report: TraceReport,
  trace: Trace,
  context: ValidationContext,
  result?: ModelValidation,
): Promise<TraceReport> {
  return withSafeDeviation(withUncheckedDecisions(report, trace), trace, context, result);
}

function defaultEngine({ engine, graph }: Settings): TraceReport['engine'] {
  return engine ?? (graph === undefined ? 'spec' : 'graph');
}

/** An error in a trace's header fails only that trace; an error in the options fails the command. */
function selectsTarget({ model, graph, spec }: Settings): boolean {
  return (model ?? graph ?? spec) !== undefined;
}

/** Creates the report for an execution that could not be read. */
export function unreadableReport(
  known: Pick<TraceReport, 'files'>,
  error: InputError,
  engine: TraceReport['engine'],
): TraceReport {
  return concludeTrace({
    spec: '',
    against: '',
    engine,
    order: 'total',
    events: 0,
    matched: 0,
    warnings: [],
    ...known,
    ...inconclusiveVerdict(error),
    seconds: 0,
  });
}
