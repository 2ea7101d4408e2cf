import {
  divergenceOf,
  explainWithTlc,
  gapReason,
  headOf,
  type Judgement,
  judgedBy,
  madeOnce,
  refusal,
  type SearchOptions,
  strictReason,
  type TlcModel,
  type TlcRunner,
  type TlcTraceOutcome,
  type TraceReport,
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

/** An execution that TLC is to judge. */
export interface TlcCase {
  readonly execution: Execution;
  readonly model: TlcModel;
  /** Explains why a trace diverges, if something beside TLC can. */
  readonly target: Target | undefined;
}

/** The data for judging many executions. */
export interface JudgeContext {
  readonly options: ValidateOptions;
  readonly search: SearchOptions;
  readonly progress: Progress;
}

/** Judges executions with TLC, those against one model in one run. @returns a report each, in their order */
export async function judgeWithTlc(
  cases: readonly TlcCase[],
  context: JudgeContext,
): Promise<readonly TraceReport[]> {
  if (cases.length === 0) return [];
  const tlc = tlcRunner(await findTlc({ log: context.progress }));
  const reports = new Map<TlcCase, TraceReport>();
  for (const group of byModel(cases)) {
    const started = performance.now();
    const found = await judgeGroup(group, tlc, context);
    // One run judges them all: what it took is shared among them.
    const seconds = (performance.now() - started) / 1000 / group.length;
    for (const [i, one] of group.entries()) {
      const outcome = found[i] as TlcTraceOutcome | InputError;
      const report = { ...(await reportOn(one, outcome, tlc, context)), seconds };
      const invariants = outcome instanceof InputError ? [] : outcome.invariants;
      reports.set(one, withInvariants(report, invariants, context.options.invariants));
    }
  }
  return cases.map((one) => reports.get(one) as TraceReport);
}

function byModel(cases: readonly TlcCase[]): readonly (readonly TlcCase[])[] {
  const groups = new Map<string, TlcCase[]>();
  for (const one of cases) {
    const { folder, module, cfg, constants = [] } = one.model;
    const name = JSON.stringify([folder, module, cfg, ...constants]);
    madeOnce(groups, name, () => []).push(one);
  }
  return [...groups.values()];
}

/** Judges all in one run. What is wrong with the model, or with TLC, is so for each of them. */
async function judgeGroup(
  cases: readonly TlcCase[],
  tlc: TlcRunner,
  { options: { timeout, invariants = true }, progress }: JudgeContext,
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

async function reportOn(
  { execution, model, target }: TlcCase,
  outcome: TlcTraceOutcome | InputError,
  tlc: TlcRunner,
  context: JudgeContext,
): Promise<Omit<TraceReport, 'seconds'>> {
  const { files, trace } = execution;
  const common = { ...headOf(files, trace), against: model.module, engine: 'tlc' } as const;
  if (outcome instanceof InputError) {
    return { ...common, matched: 0, warnings: trace.warnings, ...refusal(outcome) };
  }
  const warnings = [...trace.warnings, ...outcome.warnings];
  const told = { ...common, matched: outcome.matched, warnings };
  const strict = strictReason(trace, outcome, context.options);
  if (strict !== undefined) return { ...told, verdict: 'could not tell', reason: strict };
  if (outcome.conforms) return { ...told, verdict: 'conforms' };
  const gap = gapReason(trace);
  if (gap !== undefined) return { ...told, verdict: 'could not tell', reason: gap };
  const judgement = target && attempt(target, execution, context);
  if (judgement === undefined) {
    const divergence = await explainWithTlc(trace, outcome, {
      ...model,
      tlc,
      timeout: context.options.timeout,
    });
    return { ...told, verdict: 'diverges', divergence };
  }
  if (agree(judgement, outcome) && judgement.reason !== undefined)
    return { ...told, verdict: 'could not tell', reason: judgement.reason };
  if (agree(judgement, outcome))
    return {
      ...told,
      verdict: 'diverges',
      divergence: divergenceOf(judgement, { ...context.options, ...context.search }, (warning) =>
        warnings.push(warning),
      ),
    };
  const reason = `TLC matches ${outcome.matched} of ${trace.events.length} events, and the exported graph ${judgement.validation.outcome.matched}: the graph is not one of this module, or one of the two engines is wrong`;
  return { ...told, verdict: 'could not tell', reason };
}

/**
 * The verdict of another engine; undefined if it cannot judge this trace, for example because of other
 * constants.
 */
function attempt(target: Target, { trace }: Execution, { search }: JudgeContext): Judgement | undefined {
  try {
    return judgedBy(target, trace, search);
  } catch (error) {
    if (error instanceof InputError) return undefined;
    throw error;
  }
}

function agree({ validation }: Judgement, outcome: TlcTraceOutcome): boolean {
  return (
    validation.outcome.first === outcome.first &&
    cutsText(validation.outcome.maximal) === cutsText(outcome.maximal)
  );
}

function cutsText(maximal: readonly { readonly cut: readonly number[] }[]): string {
  const cuts = maximal.map(({ cut }) => cut.join(' '));
  return cuts.toSorted().join();
}
