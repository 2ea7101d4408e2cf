import {
  divergenceOf,
  explainWithTlc,
  gapReason,
  getOrCreate,
  inconclusiveVerdict,
  type ModelValidation,
  type SearchOptions,
  strictReason,
  type TlcModel,
  type TlcRunner,
  type TlcTraceOutcome,
  type TraceReport,
  traceReportFields,
  validateAgainstModel,
  validateEachWithTlc,
  withInvariants,
} from '@synod/conformance/internal';
import { InputError } from '@synod/tla';
import { findTlc } from '@synod/tlc';
import { tlcRunner } from '@synod/tlc/internal';
import type { Progress } from '../../terminal/display.js';
import type { Target } from './choose-target.js';
import type { ValidateOptions } from './command.js';
import { type Execution } from './executions.js';

/** An execution to validate with TLC. */
export interface TlcCase {
  readonly execution: Execution;
  readonly model: TlcModel;
  /** The same model for a built-in engine, if available. It is used to explain a divergence that TLC finds. */
  readonly target: Target | undefined;
}

export interface ValidationContext {
  readonly options: ValidateOptions;
  readonly search: SearchOptions;
  readonly progress: Progress;
}

/**
 * Validates executions with TLC, in one TLC run per model.
 *
 * @returns one report per case, in the same order
 */
export async function validateWithTlcEngine(
  cases: readonly TlcCase[],
  context: ValidationContext,
): Promise<readonly TraceReport[]> {
  if (cases.length === 0) return [];
  const tlc = tlcRunner(await findTlc({ log: context.progress }));
  const reports = new Map<TlcCase, TraceReport>();
  for (const group of groupByModel(cases)) {
    const started = performance.now();
    const outcomes = await validateGroup(group, tlc, context);
    // The run's duration is divided evenly among its traces.
    const seconds = (performance.now() - started) / 1000 / group.length;
    for (const [i, tlcCase] of group.entries()) {
      const outcome = outcomes[i] as TlcTraceOutcome | InputError;
      const report = { ...(await createReport(tlcCase, outcome, tlc, context)), seconds };
      const invariants = outcome instanceof InputError ? [] : outcome.invariants;
      reports.set(tlcCase, withInvariants(report, invariants, context.options.invariants));
    }
  }
  return cases.map((tlcCase) => reports.get(tlcCase) as TraceReport);
}

function groupByModel(cases: readonly TlcCase[]): readonly (readonly TlcCase[])[] {
  const groups = new Map<string, TlcCase[]>();
  for (const tlcCase of cases) {
    const { dir, module, cfg, constants = [] } = tlcCase.model;
    const name = JSON.stringify([dir, module, cfg, ...constants]);
    getOrCreate(groups, name, () => []).push(tlcCase);
  }
  return [...groups.values()];
}

/** Validates a group in one TLC run. An error in the model or in TLC becomes the outcome of every trace. */
async function validateGroup(
  cases: readonly TlcCase[],
  tlc: TlcRunner,
  { options: { timeout, invariants = true }, progress }: ValidationContext,
): Promise<readonly (TlcTraceOutcome | InputError)[]> {
  const traces = cases.map(({ execution }) => execution.trace);
  const { model } = cases[0] as TlcCase;
  return validateEachWithTlc({ ...model, traces, tlc, timeout, invariants, onProgress: progress }).catch(
    (error: unknown) => {
      if (error instanceof InputError) return cases.map(() => error);
      throw error;
    },
  );
}

async function createReport(
  { execution, model, target }: TlcCase,
  outcome: TlcTraceOutcome | InputError,
  tlc: TlcRunner,
  context: ValidationContext,
): Promise<Omit<TraceReport, 'seconds'>> {
  const { files, trace } = execution;
  const common = { ...traceReportFields(files, trace), against: model.module, engine: 'tlc' } as const;
  if (outcome instanceof InputError) {
    return { ...common, matched: 0, warnings: trace.warnings, ...inconclusiveVerdict(outcome) };
  }
  const warnings = [...trace.warnings, ...outcome.warnings];
  const report = { ...common, matched: outcome.matched, warnings };
  const strict = strictReason(trace, outcome, context.options);
  if (strict !== undefined) return { ...report, verdict: 'could not tell', reason: strict };
  if (outcome.conforms) return { ...report, verdict: 'conforms' };
  const gap = gapReason(trace);
  if (gap !== undefined) return { ...report, verdict: 'could not tell', reason: gap };
  const result = target && tryBuiltInEngine(target, execution, context);
  if (result === undefined) {
    const divergence = await explainWithTlc(trace, outcome, {
      ...model,
      tlc,
      timeout: context.options.timeout,
    });
    return { ...report, verdict: 'diverges', divergence };
  }
  if (enginesAgree(result, outcome) && result.reason !== undefined)
    return { ...report, verdict: 'could not tell', reason: result.reason };
  if (enginesAgree(result, outcome))
    return {
      ...report,
      verdict: 'diverges',
      divergence: divergenceOf(result, { ...context.options, ...context.search }, (warning) =>
        warnings.push(warning),
      ),
    };
  const reason = `TLC matched ${outcome.matched} of ${trace.events.length} events, but the exported graph matched ${result.validation.outcome.matched}: either the graph belongs to another module, or one of the engines has a bug`;
  return { ...report, verdict: 'could not tell', reason };
}

/**
 * Validates with a built-in engine instead of TLC. Returns undefined if that engine cannot handle the trace, for example
 * because the trace and the model have different constants.
 */
function tryBuiltInEngine(
  target: Target,
  { trace }: Execution,
  { search }: ValidationContext,
): ModelValidation | undefined {
  try {
    return validateAgainstModel(target, trace, search);
  } catch (error) {
    if (error instanceof InputError) return undefined;
    throw error;
  }
}

function enginesAgree({ validation }: ModelValidation, outcome: TlcTraceOutcome): boolean {
  return (
    validation.outcome.first === outcome.first &&
    cutsText(validation.outcome.maximal) === cutsText(outcome.maximal)
  );
}

function cutsText(maximal: readonly { readonly cut: readonly number[] }[]): string {
  const cuts = maximal.map(({ cut }) => cut.join(' '));
  return cuts.toSorted().join();
}
