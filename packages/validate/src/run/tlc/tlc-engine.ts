import { InputError } from '@synod/tla';
import { findTlc } from '@synod/tlc';
import { tlcRunner } from '@synod/tlc/internal';
import {
  combinePasses,
  concludeTrace,
  corruptLineReason,
  divergenceOf,
  gapReason,
  inconclusiveVerdict,
  lineOrderReason,
  loggedActions,
  type MatchReport,
  type ModelValidation,
  reorderedAt,
  reportInMemory,
  skippedReasons,
  type Trace,
  type TraceReport,
  traceReportFields,
  validateAgainstModel,
} from '@synod/trace-validation/internal';
import {
  explainWithTlc,
  type TlcRunner,
  type TlcTraceOutcome,
  toBatches,
  validateEachWithTlc,
} from '@synod/trace-validation/node/internal';
import type { Target, TlcChoice } from '../../choose/open-target.js';
import { remainingSeconds, reportOptions, type ValidationContext } from '../../context.js';
import type { Execution } from '../executions.js';
import { asInputError } from '../run-stream.js';
import { openTlcChecks, type TlcChecks } from './tlc-checks.js';
import { assertSameRejection, passesOf } from './tlc-passes.js';

/** An execution to validate with TLC. */
export interface TlcCase extends TlcChoice {
  readonly execution: Execution;
}

/** A case, and the traces that TLC gets for it: the passes of a causal run, or else the run itself. */
interface Job extends TlcCase {
  readonly traces: readonly Trace[];
}

type TlcContext = ValidationContext & { readonly tlc: TlcRunner; readonly checks: TlcChecks };

/**
 * Validates executions with TLC. Those of one model share its runs.
 *
 * @returns one report per case, in the same order
 */
export async function validateWithTlcEngine(
  cases: readonly TlcCase[],
  context: ValidationContext,
): Promise<readonly TraceReport[]> {
  const tlc = tlcRunner(await findTlc({ log: context.progress }));
  const reports = new Map<Execution, TraceReport>();
  const jobs: Job[] = [];
  for (const tlcCase of cases) {
    const { execution, fitted } = tlcCase;
    try {
      jobs.push({ ...tlcCase, traces: passesOf(fitted?.trace ?? execution.trace, execution.files) });
    } catch (error) {
      reports.set(execution, errorReport(tlcCase, error));
    }
  }
  for (const batch of schedule(jobs)) {
    const { model } = batch[0] as Job;
    const started = performance.now();
    const outcomes = [...(await validateBatch(batch, tlc, context))];
    // The run's duration is divided evenly among its traces.
    const seconds = (performance.now() - started) / 1000 / batch.length;
    let checks: TlcChecks | undefined;
    for (const job of batch) {
      try {
        const own = outcomes.splice(0, job.traces.length).map((outcome) => {
          if (outcome instanceof InputError) throw outcome;
          return outcome;
        });
        checks ??= await openTlcChecks(model, context.search);
        reports.set(job.execution, { ...(await reportJob(job, own, { ...context, tlc, checks })), seconds });
      } catch (error) {
        reports.set(job.execution, { ...errorReport(job, error), seconds });
      }
    }
  }
  return cases.map(({ execution }) => reports.get(execution) as TraceReport);
}

/** Long runs, and those that need a search, come last. If they exhaust the time or memory, the others have their verdicts. */
function schedule(jobs: readonly Job[]): readonly (readonly Job[])[] {
  const sizeOf = ({ traces, execution }: Job): number => traces.length * execution.trace.events.length;
  const needsSearch = ({ traces }: Job): boolean =>
    traces.some(({ header }) => header.order !== 'total' || header.hidden.length > 0);
  const groups = new Map<string, Job[]>();
  for (const job of jobs) {
    const { dir, module, cfg, actionConstraint, constants = [] } = job.model;
    const name = JSON.stringify([needsSearch(job), dir, module, cfg, actionConstraint, ...constants]);
    groups.getOrInsertComputed(name, () => []).push(job);
  }
  const byCost = (a: Job, b: Job): number =>
    Number(needsSearch(a)) - Number(needsSearch(b)) || sizeOf(a) - sizeOf(b);
  const batches = [...groups.values()].flatMap((group) => toBatches(group, sizeOf));
  return batches.toSorted((a, b) => byCost(a.at(-1) as Job, b.at(-1) as Job));
}

/** An error in the model or in TLC becomes the outcome of every trace. */
function validateBatch(
  jobs: readonly Job[],
  tlc: TlcRunner,
  { options: { invariants = true }, search, progress }: ValidationContext,
): Promise<readonly (TlcTraceOutcome | InputError)[]> {
  const traces = jobs.flatMap((job) => job.traces);
  const { model } = jobs[0] as Job;
  const timeout = remainingSeconds(search.expired);
  return validateEachWithTlc({ ...model, traces, tlc, timeout, invariants, onProgress: progress }).catch(
    (error: unknown) => traces.map(() => asInputError(error)),
  );
}

function reportFields({ execution: { files, trace }, model, fitted }: TlcCase): Omit<MatchReport, 'verdict'> {
  const against = (fitted && model.spec) ?? model.module;
  const { warnings } = trace;
  return { ...traceReportFields(files, trace), against, engine: 'tlc', seconds: 0, matched: 0, warnings };
}

function errorReport(tlcCase: TlcCase, error: unknown): TraceReport {
  return concludeTrace({ ...reportFields(tlcCase), ...inconclusiveVerdict(asInputError(error)) });
}

async function reportJob(
  job: Job,
  outcomes: readonly TlcTraceOutcome[],
  context: TlcContext,
): Promise<TraceReport> {
  const { execution, fitted, target, traces } = job;
  const { trace } = execution;
  const { checks } = context;
  const options = reportOptions(context.options, context.search);
  const explain = async (): Promise<TraceReport> =>
    reportInMemory(trace, { model: target ?? (await checks.compiled()), files: execution.files, options });
  if (trace.header.order === 'causal' && outcomes.some(({ conforms }) => !conforms)) {
    const explained = await explain();
    assertSameRejection(explained, traces, outcomes);
    const { ballots: _, ...rest } = explained;
    return { ...rest, against: reportFields(job).against, engine: 'tlc' };
  }
  const passes: { readonly report: TraceReport }[] = [];
  for (const [i, outcome] of outcomes.entries()) {
    const uncompared = [...outcome.warnings, ...checks.constantWarnings(trace)];
    const notes = [...checks.moduleWarnings, ...(fitted?.assumptions ?? [])];
    const warnings = [...notes, ...trace.warnings, ...uncompared];
    const match = await matchOutcome(job, outcome, context, (warning) => warnings.push(warning));
    const evidence = {
      space: checks,
      safety: await checks.safety(traces[i] as Trace, outcome, options),
      uncompared: [...skippedReasons(trace), ...uncompared],
      reordered: reorderedAt(trace, target, options, true),
      byTime: trace.header.byTime,
      actions: loggedActions(trace),
      doubts: outcome.conforms ? await checks.doubts(fitted?.trace ?? trace) : [],
      dropped: trace.header.dropped,
    };
    const found = { ...reportFields(job), matched: outcome.matched, warnings, ...match };
    passes.push({ report: concludeTrace(found, evidence, options) });
  }
  const { report } = passes.reduce((a, b) => combinePasses(a, b));
  if (trace.header.order !== 'causal' || report.verdict !== 'conforms') return report;
  // TLC has seen only the passes. A built-in engine searches for sections that overlap.
  const searched = await explain();
  return combinePasses({ report }, { report: searched }).report;
}

async function matchOutcome(
  { execution, model, target, fitted }: TlcCase,
  outcome: TlcTraceOutcome,
  context: TlcContext,
  warn: (warning: string) => void,
): Promise<Pick<MatchReport, 'verdict' | 'reason' | 'divergence'>> {
  const { trace } = execution;
  const { options, search, tlc, checks } = context;
  if (outcome.conforms) return { verdict: 'conforms' };
  const gap = corruptLineReason({ outcome }, trace) ?? gapReason(trace) ?? lineOrderReason({ trace });
  if (gap !== undefined) return { verdict: 'could not tell', reason: gap };
  const result = target && tryBuiltInEngine(target, execution, context);
  if (result instanceof InputError && fitted !== undefined) return inconclusiveVerdict(result);
  if (result === undefined || result instanceof InputError) {
    const { reason, warning } = await checks.constraintCause(trace);
    if (reason !== undefined) return { verdict: 'could not tell', reason };
    if (warning !== undefined) warn(warning);
    const request = { ...model, tlc, timeout: remainingSeconds(search.expired) };
    return { verdict: 'diverges', divergence: await explainWithTlc(trace, outcome, request, warn) };
  }
  if (!enginesAgree(result, outcome)) {
    const { matched } = result.validation.outcome;
    const other = fitted
      ? `the model engine matched ${matched} with other ballots: log the ballot of each step, or list them all in constants.Ballot`
      : `the exported graph matched ${matched}: either the graph belongs to another module, or one of the engines has a bug`;
    const reason = `TLC matched ${outcome.matched} of ${trace.events.length} events, but ${other}`;
    return { verdict: 'could not tell', reason };
  }
  if (result.reason !== undefined) return { verdict: 'could not tell', reason: result.reason };
  return { verdict: 'diverges', divergence: divergenceOf(result, reportOptions(options, search), warn) };
}

/**
 * Validates with a built-in engine instead of TLC. Returns the error if that engine cannot handle the trace, for example
 * because the trace and the model have different constants.
 */
function tryBuiltInEngine(
  target: Target,
  { trace }: Execution,
  { search }: ValidationContext,
): ModelValidation | InputError {
  try {
    return validateAgainstModel(target, trace, search);
  } catch (error) {
    if (error instanceof InputError) return error;
    throw error;
  }
}

function enginesAgree({ validation }: ModelValidation, outcome: TlcTraceOutcome): boolean {
  return (
    validation.outcome.first?.place === outcome.first?.place &&
    cutsText(validation.outcome.maximal) === cutsText(outcome.maximal)
  );
}

function cutsText(maximal: readonly { readonly cut: readonly number[] }[]): string {
  const cuts = maximal.map(({ cut }) => cut.join(' '));
  return cuts.toSorted().join();
}
