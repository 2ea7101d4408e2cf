import type { AlwaysPossibleResult, Loop, Trace, TraceStep, UnfairLoop } from '@synod/explorer';
import { formatError } from '@synod/tla';
import { conclusionJson } from '../../terminal/conclusion.js';
import { stateJson } from '../../terminal/divergence-json.js';
import { alternatives } from './alternatives.js';
import { decidedChecks, isSampled, mainTrace, namesBySection, perViolation, type Report } from './report.js';
import { outcomeLine } from './summary.js';

/**
 * The output of `--json`. TLA+ values appear as canonical text.
 *
 * `says` is the summary line, `instead` lists alternative commands, `false`
 * lists the false subformulas, and `uncounted` gives the reasons why the number of generated states is unknown.
 */
export function reportJson(report: Report): string {
  const { conclusion, result, search, flags, peakBytes } = report;
  const { stats, unfairLoops, alwaysPossible } = result;
  const { until, seed = 0 } = flags;
  const { walks } = stats;
  const checked = isSampled(result) ? [] : decidedChecks(conclusion);
  const isQuery = until !== undefined || (search.outcome.type === 'walked' && result.verdict !== 'violated');
  return conclusionJson(conclusion, {
    ...(isQuery && conclusion.verdict !== 'inconclusive' ? { verdict: 'done' } : {}),
    model: result.model,
    outcome: outcomeName(report),
    says: outcomeLine(report),
    ...causeJson(report),
    until,
    walks: walks === undefined ? undefined : { walks, seed, states: stats.states, ...stats.simulation },
    distinct: walks === undefined || search.outcome.type === 'complete' ? stats.states : null,
    generated: stats.generated ?? null,
    uncounted: search.uncounted ?? [],
    ...(flags.depthFirst === true ? { depth: null, longestPath: stats.depth } : { depth: stats.depth }),
    checked: { ...namesBySection(checked), deadlock: checked.some(({ kind }) => kind === 'deadlock') },
    records: stats.records,
    coverage: result.coverage,
    conditions: result.conditions,
    ignored: result.ignored,
    warnings: result.warnings,
    symmetry: result.symmetry ?? null,
    engine: flags.engine ?? 'synod',
    threads: stats.workers,
    seconds: stats.durationMs / 1000,
    memory: { states: stats.stateBytes, process: peakBytes },
    memoryLimit: result.memoryLimit,
    instead: alternatives(report),
    ...traceJson(mainTrace(result)),
    violations: flags.continue === true ? violationsJson(report) : undefined,
    unfair: unfairLoops.length === 0 ? undefined : unfairLoops.map(unfairLoopJson),
    alwaysPossible: alwaysPossible && alwaysPossibleJson(alwaysPossible),
  });
}

/** Each violation has the fields that describe the first one at the top level. */
function violationsJson(report: Report): readonly object[] {
  if (report.result.verdict !== 'violated') return [];
  return perViolation(report).map((single, index) => ({
    seed: report.result.violations?.[index]?.seed,
    outcome: outcomeName(single),
    ...causeJson(single),
    ...traceJson(mainTrace(single.result)),
  }));
}

function traceJson(trace: Trace | undefined): object {
  return {
    path: pathJson(trace?.steps),
    false: trace?.falseConditions ?? [],
    abstractStep: trace?.abstractStep,
    disabledActions: trace?.disabledActions,
    omittedActions: trace?.omittedActions,
    unmatched: trace?.unmatched,
    alsoUnmatched: trace?.alsoUnmatched,
    lastMatched: trace?.lastMatched,
    nextRecords: trace?.nextRecords,
    prefix: trace?.prefix && pathJson(trace.prefix),
    ...loopJson(trace?.loop),
  };
}

function outcomeName({ result: { violation, reason }, search }: Report): string {
  if (violation === undefined) return reason === 'exit' ? reason : search.outcome.type;
  const { kind } = violation;
  if (kind === 'liveness') return 'property';
  if (kind === 'assertion') return 'error';
  return kind === 'dead-end' ? 'dead end' : kind;
}

/**
 * The fields that identify the violated check, the state that was found, or the error. `part` is the kind of formula that
 * was violated: an initial predicate (`initial`), an invariant (`always`), an action (`step`) or a liveness property
 * (`behaviour`).
 */
function causeJson({ result, flags }: Report): object {
  if (result.verdict === 'holds') return { name: flags.until };
  if (result.verdict === 'inconclusive') return { error: result.error && formatError(result.error) };
  const { violation } = result;
  const { name } = violation;
  switch (violation.kind) {
    case 'assumption':
    case 'postcondition':
    case 'unmatched':
      return { name };
    case 'invariant':
      return { name, part: 'always' };
    case 'property':
      return { name, part: violation.part };
    case 'liveness':
      return { name, part: 'behaviour' };
    case 'assertion':
      return { error: formatError(violation.error), assertion: violation.message };
    case 'deadlock':
    case 'dead-end':
      return {};
    case 'unreachable':
      return flags.until === undefined ? { name } : {};
  }
}

function pathJson(steps: readonly TraceStep[] = []): readonly object[] {
  return steps.map(({ action, state, alias }) => ({
    step: action,
    state: stateJson(state),
    alias: alias && stateJson(alias.state),
  }));
}

/** `backTo` counts states from 1, as the text report does, and is null if the behaviour stutters. */
function loopJson(loop: Loop | undefined): object | undefined {
  return (
    loop && { backTo: loop.stuttering ? null : loop.start + 1, closing: loop.action, reasons: loop.reasons }
  );
}

/** A lasso that would violate a property. `unfair` lists the fairness conditions that exclude it. */
function unfairLoopJson({ name, trace, excludedBy, alsoNeeded }: UnfairLoop): object {
  return { name, path: pathJson(trace.steps), ...loopJson(trace.loop), unfair: excludedBy, alsoNeeded };
}

function alwaysPossibleJson({
  name,
  without,
  verdict,
  reason,
  deadEnds,
  counterexample,
}: AlwaysPossibleResult): object {
  const verdicts = { holds: 'holds', violated: 'false', inconclusive: 'could not tell' };
  return {
    name,
    without,
    verdict: verdicts[verdict],
    why: reason,
    deadEnds,
    path: pathJson(counterexample?.steps),
  };
}
