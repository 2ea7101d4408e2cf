import { InputError } from '@synod/tla';
import {
  concludeTrace,
  eventCount,
  inconclusiveVerdict,
  type ModelValidation,
  reportTrace,
  type TraceReport,
  traceReportFields,
} from '@synod/trace-validation/internal';
import { createTargetChooser, type EngineChoice } from './choose-target.js';
import { reportOptions, type ValidationContext } from './context.js';
import type { ReadResult } from './executions.js';
import { isObserved, validateObservedTrace } from './observed-runs.js';
import type { Settings } from './options.js';
import type { TlcCase } from './tlc-engine.js';

/**
 * Validates each execution against the specification or state graph that the options and its header select.
 * A problem with one execution becomes an inconclusive report; only a problem that affects all of them is thrown.
 *
 * @throws InputError if the specification or state graph cannot be opened
 */
export async function validateExecutions(
  inputTraces: readonly ReadResult[],
  context: ValidationContext,
): Promise<readonly TraceReport[]> {
  const { options, search, progress, host } = context;
  const choose = createTargetChooser(context);
  const { engine = options.graph === undefined ? 'spec' : 'graph' } = options;
  const reports: (TraceReport | undefined)[] = [];
  const tlcCases: (TlcCase & { readonly index: number })[] = [];
  for (const [index, input] of inputTraces.entries()) {
    if ('error' in input) {
      reports[index] = unreadableReport({ files: input.files }, input.error, engine);
      continue;
    }
    progress(`${input.files.join(', ')}: ${eventCount(input.trace)} events`);
    if (isObserved(input.trace.header, options)) {
      reports[index] = await validateObservedTrace(input, context);
      continue;
    }
    const choice = await tryChoose(() => choose(input.trace), options);
    if (choice instanceof InputError) {
      const { files, trace } = input;
      reports[index] = unreadableReport(traceReportFields(files, trace), choice, engine);
    } else if (choice.engine === 'tlc') {
      tlcCases.push({ index, execution: input, ...choice });
    } else {
      let validationResult: ModelValidation | undefined;
      const onJudged = (result: ModelValidation): void => void (validationResult = result);
      const report = reportTrace(input.trace, choice.target, input.files, {
        ...reportOptions(options, search),
        engine: choice.engine,
        onJudged,
      });
      reports[index] = report;
      host.onValidated?.(report, validationResult);
    }
  }
  if (tlcCases.length > 0) {
    const { validateWithTlcEngine } = await import('./tlc-engine.js');
    const tlcReports = await validateWithTlcEngine(tlcCases, context);
    for (const [i, { index }] of tlcCases.entries()) reports[index] = tlcReports[i];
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
function unreadableReport(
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
