import { InputError } from '@synod/tla';
import { checkInvariants, type InvariantOptions } from '../trace/check-invariants.js';
import { withInvariants } from '../trace/invariant-report.js';
import type { Trace } from '../trace/trace.js';
import type { TraceReport } from '../trace/trace-report.js';
import {
  type JudgedTrace,
  type Judgement,
  type Judging,
  judgeTrace as judgeSteps,
  reportTrace as reportSteps,
  type ReportOptions as StepOptions,
} from './judge-trace.js';
import type { Model } from './model.js';
import type { Vocabulary } from './model-vocabulary.js';

/** The options of {@link reportTrace}. */
export interface ReportOptions extends StepOptions, InvariantOptions {}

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
  const { validation, report: steps } = judgeSteps(trace, model, files, options);
  const report = withInvariants(steps, checkInvariants(validation, options), options.invariants);
  if (report.verdict === 'could not tell') throw new InputError('invariant', report.reason as string);
  return { validation, report };
}

/**
 * Like {@link judgeTrace}, but returns the report of `synod validate`, in which an inconclusive result is a verdict.
 *
 * @param files the name of the execution in messages
 */
export function reportTrace(
  trace: Trace,
  model: Model<Vocabulary> | Judging,
  files: readonly string[],
  options: ReportOptions = {},
): TraceReport {
  const started = performance.now();
  let judgement = undefined as Judgement | undefined;
  const onJudged = (found: Judgement): void => {
    judgement = found;
    options.onJudged?.(found);
  };
  const report = reportSteps(trace, model, files, { ...options, onJudged });
  // The engine `model` has no cfg file, and its invariants are theorems that are slow to evaluate with many ballots.
  const isSkipped = 'judge' in model && options.invariants !== true;
  if (judgement === undefined || judgement.reason !== undefined || isSkipped) return report;
  const checked = withInvariants(report, checkInvariants(judgement.validation, options), options.invariants);
  return { ...checked, seconds: (performance.now() - started) / 1000 };
}
