import type { Constants } from '@synod/spec';
import { describe, InputError, type TlaValue } from '@synod/tla';
import { checkInvariants, type InvariantOptions } from '../trace/check-invariants.js';
import { beyondModel, damagedBefore, nearBound, textKeys } from '../trace/explain/beyond-model.js';
import { explainTrace } from '../trace/explain/explain-trace.js';
import type { ExplainGuards } from '../trace/explain/mismatch.js';
import { shrinkTrace } from '../trace/explain/shrink.js';
import { suggestHidden } from '../trace/explain/suggest.js';
import { withInvariants } from '../trace/invariant-report.js';
import type { SearchOptions } from '../trace/search-options.js';
import type { Trace } from '../trace/trace.js';
import { eventCount } from '../trace/trace-events.js';
import { gapReason } from '../trace/trace-gap.js';
import type { TraceReport } from '../trace/trace-report.js';
import { type Validation, validateTrace } from '../trace/validate-trace.js';
import type { Model } from './model.js';
import type { Vocabulary } from './model-vocabulary.js';

/** The result of comparing an execution with a model. */
export interface JudgedTrace {
  readonly validation: Validation;
  /** It conforms or diverges; then with the divergence explained. */
  readonly report: TraceReport;
}

/** How far an execution matches a model, and what says why it does not go on. */
export interface Judgement {
  readonly validation: Validation;
  /** Evaluates guards in the text of the module, where there is one. */
  readonly guards: ExplainGuards | undefined;
  /** The constants of the model, where they are known. */
  readonly constants?: Constants | undefined;
  /** The largest ballot there is, where each execution has ballots of its own. */
  readonly ballots?: number;
  /** Why neither verdict can be given. */
  readonly reason?: string;
}

/**
 * Holds an execution against a model.
 *
 * @param advice what to do if the execution has a value that a constant of the model lacks
 * @throws InputError if the execution is one of another specification, has other constants, or names what the specification does not have
 */
export function judgementOf(
  trace: Trace,
  { admit, space, guards, constants }: Pick<Model<Vocabulary>, 'admit' | 'space' | 'guards' | 'constants'>,
  options: SearchOptions = {},
  advice?: (constant: string, value: TlaValue) => string,
): Judgement {
  const warnings = admit?.(trace) ?? [];
  const found = validateTrace(trace, space, options);
  const reason =
    beyondModel(found, constants, advice) ??
    textKeys(found) ??
    damagedBefore(found, trace) ??
    (found.outcome.conforms ? undefined : gapReason(trace));
  const validation = { ...found, warnings: [...found.warnings, ...warnings] };
  return { validation, guards, constants, ...(reason === undefined ? {} : { reason }) };
}

/**
 * Validates a trace against a model, and evaluates the model's invariants along it.
 *
 * @param files the name of the execution in messages
 * @throws InputError if the result is inconclusive: the trace does not fit the model or its bounds, diverges after a
 *   damaged line, reaches a search limit (code `limit`), or leaves an enforced invariant undecided (code `invariant`)
 */
export function judgeTrace(
  trace: Trace,
  model: Model<Vocabulary>,
  files: readonly string[],
  options: InvariantOptions = {},
): JudgedTrace {
  const started = performance.now();
  const { validation, reason, guards } = judgementOf(trace, model, options);
  const { conforms, matched, first } = validation.outcome;
  if (reason !== undefined) {
    const isBeyond = beyondModel(validation, model.constants) !== undefined;
    const code = textKeys(validation) === undefined ? 'left-out' : 'trace-value';
    throw new InputError(isBeyond ? 'beyond-model' : code, reason, first?.place);
  }
  const divergence = conforms ? undefined : explainTrace(validation, guards, options);
  const steps: TraceReport = {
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
  const report = withInvariants(steps, checkInvariants(validation, options), options.invariants);
  if (report.verdict === 'could not tell') throw new InputError('invariant', report.reason as string);
  return { validation, report };
}

/** Judges executions in a way of its own, such as with the constants that each of them gives. */
export interface Judging extends Pick<Model, 'name' | 'warnings'> {
  judge(trace: Trace, options: SearchOptions): Judgement;
}

/** How an execution is judged, and what is said of it. */
export interface ReportOptions extends InvariantOptions {
  /** Whether an execution does not conform if something of it was left out or could not be compared. */
  readonly strict?: boolean | undefined;
  /** Whether it is looked for a step that the log lacks, and with which a divergence would be none. */
  readonly suggestHidden?: boolean | undefined;
  /** Whether it is looked for a shortest part that diverges for the same reason. */
  readonly shrink?: boolean | undefined;
  /** The name of what judges, for the report: `spec` for a compiled module, else `graph`, unless given. */
  readonly engine?: TraceReport['engine'] | undefined;
  /** Is given what the report is made of, if it can be judged: for those who show its states too. */
  readonly onJudged?: ((judgement: Judgement) => void) | undefined;
}

/**
 * Holds an execution against a model, and reports what `synod validate` says of it. What cannot be judged becomes a report that says why.
 *
 * @param files what the execution is called in messages
 */
export function reportTrace(
  trace: Trace,
  model: Model<Vocabulary> | Judging,
  files: readonly string[],
  options: ReportOptions = {},
): TraceReport {
  const started = performance.now();
  const { engine = 'searched' in model ? 'spec' : 'graph' } = options;
  const common = { ...headOf(files, trace), against: model.name, engine };
  const seconds = (): number => (performance.now() - started) / 1000;
  const warnings = [...trace.warnings];
  let matched = 0;
  try {
    const judgement = judgedBy(model, trace, options);
    options.onJudged?.(judgement);
    const { validation, ballots } = judgement;
    const { conforms } = validation.outcome;
    matched = validation.outcome.matched;
    warnings.push(...model.warnings, ...validation.warnings);
    const told = { ...common, matched, warnings, ...(ballots === undefined ? {} : { ballots }) };
    // The engine `model` has no cfg file, and its invariants are theorems that are slow to evaluate with many ballots.
    const skipsInvariants =
      judgement.reason !== undefined || ('judge' in model && options.invariants !== true);
    const finish = (result: Pick<TraceReport, 'verdict' | 'reason' | 'divergence'>): TraceReport => {
      const invariants = skipsInvariants ? [] : checkInvariants(validation, options);
      return withInvariants({ ...told, ...result, seconds: seconds() }, invariants, options.invariants);
    };
    const reason = judgement.reason ?? strictReason(trace, { ...validation, conforms }, options);
    if (reason !== undefined) return finish({ verdict: 'could not tell', reason });
    if (conforms) return finish({ verdict: 'conforms' });
    const divergence = divergenceOf(judgement, options, (warning) => warnings.push(warning));
    return finish({ verdict: 'diverges', divergence });
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    return { ...common, matched, warnings, ...refusal(error), seconds: seconds() };
  }
}

/** Judges an execution where its states are found the soonest. @throws InputError if it cannot be judged */
export function judgedBy(
  model: Model<Vocabulary> | Judging,
  trace: Trace,
  options: SearchOptions = {},
): Judgement {
  if ('judge' in model) return model.judge(trace, options);
  return judgementOf(trace, { ...model, ...model.searched }, options);
}

/** The beginning of an execution's report. */
export function headOf(
  files: readonly string[],
  trace: Trace,
): Pick<TraceReport, 'files' | 'spec' | 'order' | 'events' | 'leftOut'> {
  const { header, leftOut = [] } = trace;
  const told = { files, spec: header.spec ?? '', order: header.order, events: eventCount(trace) };
  return leftOut.length === 0 ? told : { ...told, leftOut };
}

/** With `strict`, what was not compared stands in the way of conforming; a divergence is one nevertheless. */
export function strictReason(
  trace: Pick<Trace, 'leftOut'>,
  { warnings, conforms }: { readonly warnings: readonly string[]; readonly conforms: boolean },
  { strict }: Pick<ReportOptions, 'strict'>,
): string | undefined {
  return strict === true && conforms ? [...strictReasons(trace), ...warnings][0] : undefined;
}

/** Why an execution of which lines were left out is not a pass with `strict`: a sentence for each kind of lines. */
export function strictReasons({ leftOut = [] }: Pick<Trace, 'leftOut'>): readonly string[] {
  return leftOut.map(({ file, count, lines, reason }) => {
    const what =
      count === 1 ? `line ${lines[0]} was` : `${count} lines, the first of them line ${lines[0]}, were`;
    return `${file}: ${what} left out (${reason}), and --strict allows nothing to be left out`;
  });
}

/** @param warn is told of what was asked for and could not be found */
export function divergenceOf(
  { validation, guards, constants }: Judgement,
  { suggestHidden: suggest, shrink, ...search }: ReportOptions,
  warn: (warning: string) => void,
): NonNullable<TraceReport['divergence']> {
  // That it diverges is known: what comes to a limit now is left out.
  const within = <T>(option: string, find: () => T): T | undefined => {
    try {
      return find();
    } catch (error) {
      if (!(error instanceof InputError) || error.code !== 'limit') throw error;
      warn(`${option} gave up: ${error.message}`);
      return undefined;
    }
  };
  const suggestions =
    suggest === true ? within('--suggest-hidden', () => suggestHidden(validation, search)) : undefined;
  const shrunk =
    shrink === true ? within('--shrink', () => shrinkTrace(validation, guards, search)) : undefined;
  const explained = explainTrace(validation, guards, search);
  const bound = nearBound(explained, constants);
  return {
    ...explained,
    ...(bound === undefined ? {} : { bound }),
    ...(suggestions === undefined ? {} : { suggestions }),
    ...(shrunk === undefined ? {} : { shrunk }),
  };
}

/** Says why an execution could not be judged. */
export function refusal(error: InputError): Pick<TraceReport, 'verdict' | 'reason'> {
  return { verdict: 'could not tell', reason: describe(error) };
}
