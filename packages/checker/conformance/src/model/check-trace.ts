import type { Constants } from '@synod/spec';
import { formatError, InputError, type TlaValue } from '@synod/tla';
import { eventCount, gapReason } from '../trace/events.js';
import { explainTrace } from '../trace/explain/explain.js';
import {
  boundHint,
  corruptLineReason,
  outOfBoundsReason,
  stringKeysReason,
} from '../trace/explain/inconclusive.js';
import type { ExplainGuards } from '../trace/explain/mismatch.js';
import { repeatedStepAdvice } from '../trace/explain/repeated-step.js';
import { shrinkTrace } from '../trace/explain/shrink.js';
import { suggestHidden } from '../trace/explain/suggest.js';
import { checkInvariants, type InvariantOptions, withInvariants } from '../trace/invariants.js';
import type { TraceReport } from '../trace/report.js';
import { searchOptionsOf } from '../trace/search/options.js';
import type { SearchOptions } from '../trace/search/search.js';
import type { Trace } from '../trace/trace.js';
import { type Validation, validateTrace } from '../trace/validate.js';
import type { Model } from './model.js';
import type { Vocabulary } from './vocabulary.js';

/** The result of validating a trace against a model. */
export interface CheckedTrace {
  readonly validation: Validation;
  /** The report. Its verdict is `conforms` or `diverges`, and it explains any divergence. */
  readonly report: TraceReport;
}

/** How far a trace matches a model, with the data needed to explain a divergence. */
export interface ModelValidation {
  readonly validation: Validation;
  /** Evaluates guards in the TLA+ module, if there is one. */
  readonly guards: ExplainGuards | undefined;
  /** The constants of the model, if known. */
  readonly constants?: Constants | undefined;
  /** The model's largest ballot number, if the model derives that bound from the trace. */
  readonly ballots?: number;
  /** Why the result is inconclusive. */
  readonly reason?: string;
  /** Assumptions to report as warnings. Unlike other warnings, they do not mean that something went unchecked. */
  readonly assumptions?: readonly string[];
}

/**
 * Validates a trace against a model, and detects inconclusive results.
 *
 * @param advice formats the advice for a logged value that is outside the bound set by a model constant
 * @throws InputError if the trace belongs to another specification, has other constants, or uses unknown names
 */
export function validateAgainstSpace(
  trace: Trace,
  {
    admit: checkHeader,
    space,
    guards,
    constants,
  }: Pick<Model<Vocabulary>, 'admit' | 'space' | 'guards' | 'constants'>,
  options: SearchOptions = {},
  advice?: (constant: string, value: TlaValue) => string,
): ModelValidation {
  const warnings = checkHeader?.(trace) ?? [];
  const result = validateTrace(trace, space, searchOptionsOf(options));
  const reason =
    outOfBoundsReason(result, constants, advice) ??
    stringKeysReason(result) ??
    corruptLineReason(result, trace) ??
    (result.outcome.conforms ? undefined : gapReason(trace));
  const validation = { ...result, warnings: [...result.warnings, ...warnings] };
  return { validation, guards, constants, ...(reason === undefined ? {} : { reason }) };
}

/**
 * Validates a trace against a model, and evaluates the model's invariants along it.
 *
 * @param files the trace's file names, for messages
 * @throws InputError if the result is inconclusive: the trace does not fit the model or its bounds, diverges after a
 * corrupt line, reaches a search limit (code `limit`), or leaves an enforced invariant undecided (code `invariant`)
 */
export function checkTrace(
  trace: Trace,
  model: Model<Vocabulary>,
  files: readonly string[],
  options: InvariantOptions = {},
): CheckedTrace {
  const started = performance.now();
  const { validation, reason, guards } = validateAgainstSpace(trace, model, options);
  const { conforms, matched, first } = validation.outcome;
  if (reason !== undefined) {
    const isOutOfBounds = outOfBoundsReason(validation, model.constants) !== undefined;
    const code = stringKeysReason(validation) === undefined ? 'left-out' : 'trace-value';
    throw new InputError(isOutOfBounds ? 'beyond-model' : code, reason, first?.place);
  }
  const divergence = conforms ? undefined : explainTrace(validation, guards, searchOptionsOf(options));
  const stepReport: TraceReport = {
    files,
    spec: trace.header.spec ?? '',
    against: model.name,
    engine: 'graph',
    order: trace.header.order,
    events: eventCount(trace),
    matched,
    warnings: [...trace.warnings, ...model.warnings, ...validation.warnings],
    ...(divergence === undefined ? { verdict: 'conforms' } : { verdict: 'diverges', divergence }),
    seconds: (performance.now() - started) / 1000,
  };
  const report = withInvariants(stepReport, checkInvariants(validation, options), options.invariants);
  if (report.verdict === 'could not tell') throw new InputError('invariant', report.reason as string);
  return { validation, report };
}

/** A custom validator, such as one that instantiates the specification with each trace's own constants. */
export interface TraceValidator extends Pick<Model, 'name' | 'warnings'> {
  /** Validates a trace. */
  judge(trace: Trace, options: SearchOptions): ModelValidation;
}

/** Options for `reportTrace`. */
export interface ReportOptions extends InvariantOptions {
  /** Makes an otherwise conforming trace inconclusive if any of it was skipped or not compared. */
  readonly strict?: boolean | undefined;
  /** On a divergence, searches for an unrecorded action that would make the trace conform. */
  readonly suggestHidden?: boolean | undefined;
  /** On a divergence, searches for a minimal subtrace that diverges for the same reason. */
  readonly shrink?: boolean | undefined;
  /** The engine named in the report. Default: `spec` for a compiled module, otherwise `graph`. */
  readonly engine?: TraceReport['engine'] | undefined;
  /** Receives the underlying validation result, if there is one, for callers that also display its states. */
  readonly onJudged?: ((result: ModelValidation) => void) | undefined;
}

/**
 * Validates a trace against a model, and returns the same report as `synod validate`. An inconclusive result is a
 * report with the verdict `could not tell` and a reason.
 *
 * @param files the trace's file names, for messages
 */
export function reportTrace(
  trace: Trace,
  model: Model<Vocabulary> | TraceValidator,
  files: readonly string[],
  options: ReportOptions = {},
): TraceReport {
  const started = performance.now();
  const { engine = 'searched' in model ? 'spec' : 'graph' } = options;
  const common = { ...traceReportFields(files, trace), against: model.name, engine };
  const seconds = (): number => (performance.now() - started) / 1000;
  const warnings = [...trace.warnings];
  let matched = 0;
  try {
    const modelValidation = validateAgainstModel(model, trace, options);
    options.onJudged?.(modelValidation);
    const { validation, ballots } = modelValidation;
    const { conforms } = validation.outcome;
    matched = validation.outcome.matched;
    warnings.push(...model.warnings, ...validation.warnings, ...(modelValidation.assumptions ?? []));
    const base = { ...common, matched, warnings, ...(ballots === undefined ? {} : { ballots }) };
    // `--engine model` checks invariants only on request: it has no cfg file, and its invariants are theorems that are
    // slow to evaluate with many ballots.
    const skipsInvariants =
      modelValidation.reason !== undefined || ('judge' in model && options.invariants !== true);
    const finish = (result: Pick<TraceReport, 'verdict' | 'reason' | 'divergence'>): TraceReport => {
      const invariants = skipsInvariants ? [] : checkInvariants(validation, options);
      return withInvariants({ ...base, ...result, seconds: seconds() }, invariants, options.invariants);
    };
    const reason = modelValidation.reason ?? strictReason(trace, { ...validation, conforms }, options);
    if (reason !== undefined) return finish({ verdict: 'could not tell', reason });
    if (conforms) return finish({ verdict: 'conforms' });
    const divergence = divergenceOf(modelValidation, options, (warning) => warnings.push(warning));
    return finish({ verdict: 'diverges', divergence });
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    return { ...common, matched, warnings, ...inconclusiveVerdict(error), seconds: seconds() };
  }
}

/**
 * Validates a trace, preferring the model's lazily explored state space (`model.searched`) if it has one.
 *
 * @throws InputError if the trace cannot be validated against the model
 */
export function validateAgainstModel(
  model: Model<Vocabulary> | TraceValidator,
  trace: Trace,
  options: SearchOptions = {},
): ModelValidation {
  if ('judge' in model) return model.judge(trace, options);
  return validateAgainstSpace(trace, { ...model, ...model.searched }, options);
}

/** The fields of a report that describe the trace itself. */
export function traceReportFields(
  files: readonly string[],
  trace: Trace,
): Pick<TraceReport, 'files' | 'spec' | 'order' | 'events' | 'leftOut'> {
  const { header, leftOut: skippedLines = [] } = trace;
  const base = { files, spec: header.spec ?? '', order: header.order, events: eventCount(trace) };
  return skippedLines.length === 0 ? base : { ...base, leftOut: skippedLines };
}

/**
 * With `strict`, the reason why a conforming trace is inconclusive: something was not compared. A divergence is
 * unaffected.
 */
export function strictReason(
  trace: Pick<Trace, 'leftOut'>,
  { warnings, conforms }: { readonly warnings: readonly string[]; readonly conforms: boolean },
  { strict }: Pick<ReportOptions, 'strict'>,
): string | undefined {
  return strict === true && conforms ? [...strictReasons(trace), ...warnings][0] : undefined;
}

/** Returns one message per kind of skipped line. With `strict`, any skipped line makes the result inconclusive. */
export function strictReasons({ leftOut: skippedLines = [] }: Pick<Trace, 'leftOut'>): readonly string[] {
  return skippedLines.map(({ file, count, lines, reason }) => {
    const subject =
      count === 1 ? `line ${lines[0]} was` : `${count} lines, starting with line ${lines[0]}, were`;
    return `${file}: ${subject} skipped (${reason}), which --strict does not allow`;
  });
}

/**
 * Explains a divergence, with suggestions and a shrunk trace if requested.
 *
 * @param warn called if a requested search reaches its limit
 */
export function divergenceOf(
  { validation, guards, constants }: ModelValidation,
  { suggestHidden: suggest, shrink, ...options }: ReportOptions,
  warn: (warning: string) => void,
): NonNullable<TraceReport['divergence']> {
  const search = searchOptionsOf(options);
  // The divergence is already established, so if a search reaches its limit, its result is just left out.
  const unlessLimitReached = <T>(option: string, find: () => T): T | undefined => {
    try {
      return find();
    } catch (error) {
      if (!(error instanceof InputError) || error.code !== 'limit') throw error;
      warn(`${option} gave up: ${error.message}`);
      return undefined;
    }
  };
  const onGiveUp = (attempt: string): void => warn(`--suggest-hidden gave up on ${attempt}: too many states`);
  const suggestions =
    suggest === true
      ? unlessLimitReached('--suggest-hidden', () => suggestHidden(validation, search, onGiveUp))
      : undefined;
  const shrunk =
    shrink === true
      ? unlessLimitReached('--shrink', () => shrinkTrace(validation, guards, search))
      : undefined;
  const explained = explainTrace(validation, guards, search);
  const bound = boundHint(explained, constants);
  const repeated = repeatedStepAdvice(validation);
  return {
    ...explained,
    ...(repeated === undefined ? {} : { repeated }),
    ...(bound === undefined ? {} : { bound }),
    ...(suggestions === undefined ? {} : { suggestions }),
    ...(shrunk === undefined ? {} : { shrunk }),
  };
}

/** The verdict and reason for a trace that could not be validated. */
export function inconclusiveVerdict(error: InputError): Pick<TraceReport, 'verdict' | 'reason'> {
  return { verdict: 'could not tell', reason: formatError(error) };
}
