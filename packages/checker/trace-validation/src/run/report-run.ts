import { type RemarkOptions } from '@synod/checklist/internal';
import {
  interruptible,
  isCompiledModel,
  type Model,
  onDemandOf,
  type Vocabulary,
} from '@synod/state-space/internal';
import { formatError, InputError, type Place } from '@synod/tla';
import { excerptOf } from '@synod/tla/internal';
import { withoutTruncationOverlap } from '../coarse-times.js';
import { eventCount } from '../events.js';
import { namingUnmatched } from '../explain/undecided.js';
import { explainViolation } from '../explain/violation.js';
import { lineOrderReason } from '../line-order.js';
import {
  concludeTrace,
  type MatchReport,
  skippedReasons,
  type TraceEvidence,
} from '../report/conclude-trace.js';
import {
  type BoundAdvice,
  divergenceOf,
  type ExplainableValidation,
  inconclusiveCause,
} from '../report/divergence.js';
import { doubtsOf } from '../report/doubts.js';
import type { TraceReport } from '../report/report.js';
import { namingSlowFormula, ScanTally } from '../report/slow-formula.js';
import { checkSafety, type InvariantOptions } from '../safety/invariants.js';
import { searchOptionsOf } from '../search/options.js';
import type { SearchOptions } from '../search/search.js';
import type { Trace } from '../trace.js';
import { activityOf } from './activity.js';
import type { Run, RunPart, RunSummary } from './run.js';
import { validateRun } from './validate.js';

/** How far a trace matches a model, with the data needed to explain a divergence. */
export interface ModelValidation extends ExplainableValidation {
  /** The model's largest ballot number, if the model derives that bound from the trace. */
  readonly ballots?: number;
  /** Why the result is inconclusive. */
  readonly reason?: string;
  /** With `reason`: the code of the error that `checkTrace` throws. Default: `left-out`. */
  readonly code?: string;
  /** Assumptions to report as warnings. Unlike other warnings, they do not mean that something went unchecked. */
  readonly assumptions?: readonly string[];
  /**
   * For a partitioned log: the result of each instance in the report's `instances.reports`, if it has one. The other
   * fields are those of the first of them or, if all instances conform, of one instance.
   */
  readonly instances?: readonly (ModelValidation | undefined)[];
}

/**
 * Validates a trace against a model, and detects inconclusive results.
 *
 * @throws InputError if the trace belongs to another specification, has other constants, or uses unknown names
 */
export function validateAgainstSpace(
  trace: Trace,
  model: Pick<Model, 'checkHeader' | 'space' | 'guards' | 'constants'>,
  options: SearchOptions = {},
  { advice, ...part }: RunPart & { readonly advice?: BoundAdvice } = {},
): ModelValidation {
  const { space, guards, constants } = model;
  const warnings = [...(model.checkHeader?.(trace) ?? [])];
  const search = searchOptionsOf(options);
  const run: Run = { ...part, trace, space, progress: {} };
  const result = namingSlowFormula(space, () =>
    namingUnmatched({ ...run, guards }, search, () =>
      interruptible(search.expired, () => validateRun(run, search)),
    ),
  );
  const warn = (warning: string): void => void warnings.push(warning);
  const cause = inconclusiveCause({ validation: result, guards, constants }, search, warn, advice);
  const validation = { ...result, warnings: [...result.warnings, ...warnings] };
  return { validation, guards, constants, ...cause };
}

/** A custom validator, such as one that instantiates the specification with each trace's own constants. */
export interface TraceValidator extends Pick<Model, 'name' | 'warnings'> {
  /** Validates a trace. */
  judge(trace: Trace, options: SearchOptions): ModelValidation;
}

/** Options for `reportTrace`. */
export interface ReportOptions extends RemarkOptions, InvariantOptions {
  /** On a divergence, searches for an unrecorded action that would make the trace conform. */
  readonly suggestHidden?: boolean | undefined;
  /** On a divergence, searches for a minimal subtrace that diverges for the same reason. */
  readonly shrink?: boolean | undefined;
  /** The engine named in the report. Default: `spec` for a compiled module, otherwise `graph`. */
  readonly engine?: TraceReport['engine'] | undefined;
  /** Receives the underlying validation result, if there is one, for callers that also display its states. */
  readonly onJudged?: ((result: ModelValidation) => void) | undefined;
}

type MatchOutcome = Pick<MatchReport, 'verdict' | 'reason' | 'divergence'>;

/** A report, and what it was derived from. */
export interface ReportedRun {
  readonly report: TraceReport;
  readonly result: ModelValidation | InputError;
  readonly evidence?: TraceEvidence;
}

/** What a caller needs of a report, beyond the user's options. */
export interface ReportNeeds {
  /** Whether the states must have the IDs of the model's graph. */
  readonly needsGraph?: boolean | undefined;
  /** False if only the verdict is needed: the report then has no `divergence`. */
  readonly explains?: boolean;
  /** False if the caller decides whether to call `withExplanations`. */
  readonly explainsViolations?: boolean;
}

/** Validates a single run. */
export function reportRun(
  trace: Trace,
  model: Model<Vocabulary> | TraceValidator,
  files: readonly string[],
  options: ReportOptions,
  { needsGraph = false, explains = true, explainsViolations = explains, ...part }: ReportNeeds & RunPart = {},
): ReportedRun {
  const started = performance.now();
  const engine = engineOf(model, options, needsGraph);
  const warnings = [...trace.warnings];
  const common = { ...traceReportFields(files, trace, part.summary), against: model.name, engine, warnings };
  const seconds = (): number => (performance.now() - started) / 1000;
  try {
    const result =
      needsGraph && !('judge' in model)
        ? validateAgainstSpace(trace, model, options)
        : validateAgainstModel(model, trace, options, part);
    options.onJudged?.(result);
    const { validation, ballots, reason } = result;
    const { space, outcome } = validation;
    const skipped = [...new Set([...(part.summary?.uncompared ?? []), ...validation.warnings])];
    warnings.push(...model.warnings, ...skipped, ...(result.assumptions ?? []));
    const match = matchOutcome(result, options, explains, (warning) => warnings.push(warning));
    const safety = reason === undefined ? checkSafety(validation, options) : undefined;
    const hasTimedOut = options.expired?.() === true;
    warnings.push(...new ScanTally().add(space).warnings(hasTimedOut ? 0 : outcome.matched, hasTimedOut));
    const uncompared = [...skippedReasons(trace), ...skipped];
    const bounds = ballots === undefined ? {} : { ballots };
    const matched = (part.from?.position ?? 0) + outcome.matched;
    const found = { ...common, matched, ...bounds, ...match, seconds: seconds() };
    const reordered = outcome.conforms
      ? reorderedAt(trace, model, options, safety?.problems.length === 0)
      : undefined;
    const { byTime, dropped } = trace.header;
    const activity = part.summary?.activity ?? activityOf(trace);
    const doubts = outcome.conforms
      ? doubtsOf(activity, { ...trace.header, order: common.order }, space)
      : [];
    const evidence = {
      space,
      safety,
      uncompared,
      reordered,
      byTime,
      actions: activity.actions,
      doubts,
      dropped,
    };
    const run = { report: concludeTrace(found, evidence, options), result, evidence };
    return explainsViolations ? withExplanations(run, options) : run;
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    const report = concludeTrace({
      ...common,
      matched: 0,
      ...inconclusiveVerdict(error),
      seconds: seconds(),
    });
    return { report, result: error };
  }
}

/** Explains the violated invariants and properties of a run. */
export function withExplanations(run: ReportedRun, options: ReportOptions): ReportedRun {
  const { report, result } = run;
  if (result instanceof InputError || report.invariants === undefined) return run;
  const invariants = report.invariants.map((problem) =>
    explainViolation(problem, () => result.validation, options),
  );
  return { ...run, report: { ...report, invariants } };
}

/**
 * Finds where a conforming trace needs events within one millisecond to be reordered. The place is empty if that cannot be
 * decided.
 *
 * @param isSafe whether the invariants held, so that they may depend on the order too
 */
export function reorderedAt(
  trace: Trace,
  model: Model<Vocabulary> | TraceValidator | undefined,
  options: ReportOptions,
  isSafe: boolean,
): Place | undefined {
  const ordered = withoutTruncationOverlap(trace);
  if (ordered === undefined) return undefined;
  if (model === undefined) return {};
  try {
    const { validation } = validateAgainstModel(model, ordered, options);
    if (!validation.outcome.conforms) return validation.outcome.first?.place ?? {};
    return isSafe ? checkSafety(validation, options).problems[0] : undefined;
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    return {};
  }
}

/** The engine that a report names. */
export function engineOf(
  model: Model<Vocabulary> | TraceValidator,
  { engine }: ReportOptions,
  needsGraph = false,
): TraceReport['engine'] {
  return needsGraph ? 'graph' : (engine ?? (isCompiledModel(model) ? 'spec' : 'graph'));
}

function matchOutcome(
  result: ModelValidation,
  options: ReportOptions,
  explains: boolean,
  warn: (warning: string) => void,
): MatchOutcome {
  if (result.reason !== undefined) return { verdict: 'could not tell', reason: result.reason };
  if (result.validation.outcome.conforms) return { verdict: 'conforms' };
  const reason = lineOrderReason(result.validation);
  if (reason !== undefined) return { verdict: 'could not tell', reason };
  if (!explains) return { verdict: 'diverges' };
  return { verdict: 'diverges', divergence: divergenceOf(result, options, warn) };
}

/**
 * Validates a trace, preferring the model's lazily explored state space (`model.onDemand`) if it has one.
 *
 * @throws InputError if the trace cannot be validated against the model
 */
export function validateAgainstModel(
  model: Model<Vocabulary> | TraceValidator,
  trace: Trace,
  options: SearchOptions = {},
  part: RunPart = {},
): ModelValidation {
  if ('judge' in model) return model.judge(trace, options);
  // The first use of that space generates the initial states.
  const { space, guards } = interruptible(options.expired, () => {
    const target = onDemandOf(model) ?? model;
    return { space: target.space, guards: target.guards };
  });
  const { constants } = model;
  return validateAgainstSpace(
    trace,
    { space, guards, constants, checkHeader: model.checkHeader },
    options,
    part,
  );
}

/** The fields of a report that describe the trace itself. */
export function traceReportFields(
  files: readonly string[],
  trace: Trace,
  summary?: RunSummary,
): Pick<TraceReport, 'files' | 'spec' | 'order' | 'events' | 'skippedLines' | 'records'> {
  const { header, leftOut: skippedLines = [], records } = trace;
  const base = {
    files,
    spec: header.spec ?? '',
    order: header.observer === undefined ? (summary?.order ?? header.order) : 'causal',
    events: summary?.events ?? eventCount(trace),
    ...(records && { records }),
  };
  return skippedLines.length === 0 ? base : { ...base, skippedLines };
}

/** The verdict and reason for a trace that could not be validated. */
export function inconclusiveVerdict(error: InputError): Pick<TraceReport, 'verdict' | 'reason' | 'excerpt'> {
  const excerpt = excerptOf(error.place);
  return { verdict: 'could not tell', reason: formatError(error), ...(excerpt !== undefined && { excerpt }) };
}
