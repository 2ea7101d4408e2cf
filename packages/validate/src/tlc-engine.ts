import { getOrCreate } from '@synod/state-space/internal';
import { InputError } from '@synod/tla';
import { findTlc } from '@synod/tlc';
import { tlcRunner } from '@synod/tlc/internal';
import {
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
  strictReasons,
  type TraceReport,
  traceReportFields,
  validateAgainstModel,
} from '@synod/trace-validation/internal';
import {
  explainWithTlc,
  type TlcRunner,
  type TlcTraceOutcome,
  validateEachWithTlc,
} from '@synod/trace-validation/node/internal';
import type { Target, TlcChoice } from './choose-target.js';
import { remainingSeconds, reportOptions, type ValidationContext } from './context.js';
import type { Execution } from './executions.js';
import { openTlcChecks, type TlcChecks } from './tlc-checks.js';

/** An execution to validate with TLC. */
export interface TlcCase extends TlcChoice {
  readonly execution: Execution;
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
    const options = reportOptions(context.options, context.search);
    let checks: TlcChecks | undefined;
    for (const [i, tlcCase] of group.entries()) {
      const outcome = outcomes[i] as TlcTraceOutcome | InputError;
      const {
        execution: { files, trace },
        model,
        fitted,
      } = tlcCase;
      const common = {
        ...traceReportFields(files, trace),
        against: (fitted && model.spec) ?? model.module,
        engine: 'tlc',
        seconds,
      } as const;
      if (outcome instanceof InputError) {
        reports.set(
          tlcCase,
          concludeTrace({ ...common, matched: 0, warnings: trace.warnings, ...inconclusiveVerdict(outcome) }),
        );
        continue;
      }
      checks ??= await openTlcChecks(model, context.search);
      const uncompared = [...outcome.warnings, ...checks.constantWarnings(trace)];
      const notes = [...checks.moduleWarnings, ...(fitted?.assumptions ?? [])];
      const warnings = [...notes, ...trace.warnings, ...uncompared];
      const match = await matchOutcome(tlcCase, outcome, { ...context, tlc, checks }, (warning) =>
        warnings.push(warning),
      );
      const safety = await checks.safety(fitted?.trace ?? trace, outcome, options);
      const evidence = {
        space: checks,
        safety,
        uncompared: [...strictReasons(trace), ...uncompared],
        reordered: reorderedAt(trace, tlcCase.target, options, true),
        byTime: trace.header.byTime,
        actions: loggedActions(trace),
        doubts: outcome.conforms ? await checks.doubts(fitted?.trace ?? trace) : [],
        dropped: trace.header.dropped,
      };
      reports.set(
        tlcCase,
        concludeTrace({ ...common, matched: outcome.matched, warnings, ...match }, evidence, options),
      );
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
  { options: { invariants = true }, search, progress }: ValidationContext,
): Promise<readonly (TlcTraceOutcome | InputError)[]> {
  const traces = cases.map(({ execution, fitted }) => fitted?.trace ?? execution.trace);
  const { model } = cases[0] as TlcCase;
  const timeout = remainingSeconds(search.expired);
  return validateEachWithTlc({ ...model, traces, tlc, timeout, invariants, onProgress: progress }).catch(
    (error: unknown) => {
      if (error instanceof InputError) return cases.map(() => error);
      throw error;
    },
  );
}

async function matchOutcome(
  { execution, model, target, fitted }: TlcCase,
  outcome: TlcTraceOutcome,
  context: ValidationContext & { readonly tlc: TlcRunner; readonly checks: TlcChecks },
  warn: (warning: string) => void,
): Promise<Pick<MatchReport, 'verdict' | 'reason' | 'divergence'>> {
  const { trace } = execution;
  const { options, search, tlc, checks } = context;
  if (outcome.conforms) return { verdict: 'conforms' };
  const gap =
    corruptLineReason({ outcome }, trace) ?? gapReason(trace) ?? lineOrderReason({ trace }, options);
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
