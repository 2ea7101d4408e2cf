import { InputError } from '@synod/tla';
import {
  concludeTrace,
  eventCount,
  inconclusiveVerdict,
  type ModelValidation,
  reportTrace,
  type Trace,
  type TraceReport,
  traceReportFields,
} from '@synod/trace-validation/internal';
import type { EngineChoice } from './choose-target.js';
import { type EngineContext, type Findings, reportOptions, type ValidationContext } from './context.js';
import { withUncheckedDecisions } from './decisions.js';
import { type ReadResult, readExecutions } from './executions.js';
import { type ClassifiedInput, inputFinder } from './inputs.js';
import type { Settings } from './options.js';
import { sharedTargetChooser } from './runs.js';
import { withSafeDeviation } from './safe-deviation.js';
import type { TlcCase } from './tlc-engine.js';
import { separateNonTraces } from './trace-files.js';

/** The general engine: reads the inputs into memory, and searches for a behaviour that matches each execution. */
export async function searchExecutions(
  inputs: readonly ClassifiedInput[],
  context: EngineContext,
): Promise<Findings> {
  const { options, mapping, ambiguousFiles, host } = context;
  const files = inputs.map(({ path }) => path);
  const results = await readExecutions(files, {
    ...options,
    mapping,
    ambiguousFiles,
    open: inputFinder(inputs),
  });
  const { executions, skipped } = separateNonTraces(results);
  host.beforeMatching?.();
  return { executions: await validateExecutions(executions, context), skippedFiles: skipped };
}

/**
 * Validates each execution against the specification or state graph that the options and its header select.
 * A problem with one execution becomes an inconclusive report; only a problem that affects all of them is thrown.
 *
 * @throws InputError if the specification or state graph cannot be opened
 */
async function validateExecutions(
  inputTraces: readonly ReadResult[],
  context: ValidationContext,
): Promise<readonly TraceReport[]> {
  const { options, search, progress, host } = context;
  const choose = sharedTargetChooser(context);
  const { engine = options.graph === undefined ? 'spec' : 'graph' } = options;
  const reports: (TraceReport | undefined)[] = [];
  const tlcCases: (TlcCase & { readonly index: number })[] = [];
  const amend = (report: TraceReport, trace: Trace, result?: ModelValidation): Promise<TraceReport> =>
    withSafeDeviation(withUncheckedDecisions(report, trace), trace, context, result);
  for (const [index, input] of inputTraces.entries()) {
    if ('error' in input) {
      reports[index] = unreadableReport({ files: input.files }, input.error, engine);
      continue;
    }
    progress(`${input.files.join(', ')}: ${eventCount(input.trace)} events`);
    const choice = await tryChoose(() => choose(input.trace), options);
    if (choice instanceof InputError) {
      const { files, trace } = input;
      reports[index] = unreadableReport(traceReportFields(files, trace), choice, engine);
    } else if (choice.engine === 'tlc') {
      tlcCases.push({ index, execution: input, ...choice });
    } else {
      let validationResult: ModelValidation | undefined;
      const onJudged = (result: ModelValidation): void => void (validationResult = result);
      const found = reportTrace(input.trace, choice.target, input.files, {
        ...reportOptions(options, search),
        engine: choice.engine,
        onJudged,
      });
      const report = await amend(found, input.trace, validationResult);
      reports[index] = report;
      host.onValidated?.(report, validationResult);
    }
  }
  if (tlcCases.length > 0) {
    const { validateWithTlcEngine } = await import('./tlc-engine.js');
    const tlcReports = await validateWithTlcEngine(tlcCases, context);
    for (const [i, { index, execution }] of tlcCases.entries())
      reports[index] = await amend(tlcReports[i] as TraceReport, execution.trace);
  }
  return reports.filter((report) => report !== undefined);
}

/** An error in a trace's header fails only that trace; an error in the options fails the command. */
async function tryChoose(
  choose: () => Promise<EngineChoice>,
  options: Settings,
): Promise<EngineChoice | InputError> {
  const { model, graph, spec } = options;
  try {
    return await choose();
  } catch (error) {
    if (!(error instanceof InputError) || (model ?? graph ?? spec) !== undefined) throw error;
    return error;
  }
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
