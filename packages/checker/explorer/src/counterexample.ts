// Turns a path of raw states into a trace: names its actions, applies ALIAS and finds the false conditions.
import { type Conjunct, compileModel, type PathState } from '@synod/compiler';
import {
  explainDeadlock,
  innermostConjuncts,
  ViolationExplainer,
  withContext,
} from '@synod/compiler/internal';
import { key } from '@synod/tla';
import { withAliases } from './alias.js';
import { type BestEffort, bestEffort } from './best-effort.js';
import { findAction } from './find-action.js';
import type { Job } from './job.js';
import type { LivenessViolation } from './liveness/check.js';
import { type PhaseResults, violatedPostcondition } from './phases.js';
import { toState } from './state.js';
import type { FalseCondition, Loop, Trace, TraceStep } from './trace.js';

/** A longer list of false conditions would obscure the relevant one. */
const maxFalseConditions = 4;
const maxDisabledActions = 20;
const maxGuardLength = 200;
const maxExplainingMs = 10_000;

/**
 * The trace for a violation, a witness or an evaluation error. It always has its states. Action names, false conditions and
 * aliases are left out if computing them fails or times out.
 */
export function explainOutcome(job: Job, results: PhaseResults): Trace {
  const { outcome } = results;
  const attempt: BestEffort = job.isSnapshot === true ? () => undefined : bestEffort(job.deadline);
  const trace =
    outcome.type === 'liveness' ? lassoTrace(job, outcome, attempt) : finiteTrace(job, results, attempt);
  const steps = attempt(() => withAliases(job, trace.steps, trace.loop?.start)) ?? trace.steps;
  const mismatch = results.logs?.mismatch;
  if (outcome.type === 'deadlock' && results.logs === undefined)
    return { ...trace, steps, ...attempt(() => deadlockCauses(job, steps.at(-1) as TraceStep)) };
  if (mismatch === undefined) return { ...trace, steps };
  const alsoUnmatched = mismatch.others.map(({ record, conjuncts }) => ({
    ...record,
    falseConditions: toFalseConditions(conjuncts),
  }));
  const explained = {
    ...trace,
    steps,
    unmatched: mismatch.record,
    ...(alsoUnmatched.length > 0 && { alsoUnmatched }),
  };
  if (trace.loop === undefined) return explained;
  // A lasso may stutter, or take a dead branch, long before the unmatched record.
  const { steps: prefix, falseConditions } = finiteTrace(job, results, attempt);
  return {
    ...explained,
    falseConditions,
    prefix: attempt(() => withAliases(job, prefix, undefined)) ?? prefix,
  };
}

function deadlockCauses(
  { source: { modules, root, config } }: Job,
  { state }: TraceStep,
): Pick<Trace, 'disabledActions' | 'omittedActions'> {
  const actions = explainDeadlock(modules, root, config, state);
  const disabledActions = actions
    .slice(0, maxDisabledActions)
    .map(({ name, conjuncts }) => ({ name, falseConditions: toFalseConditions(conjuncts).map(shortened) }));
  return { disabledActions, omittedActions: actions.length - disabledActions.length };
}

function cut(text: string): string {
  return text.length > maxGuardLength ? `${text.slice(0, maxGuardLength)}...` : text;
}

function shortened(guard: FalseCondition): FalseCondition {
  const bindings = Object.fromEntries(
    Object.entries(guard.bindings).map(([name, value]) => [name, cut(value)]),
  );
  return { ...guard, text: cut(guard.text), bindings };
}

function finiteTrace(job: Job, results: PhaseResults, attempt: BestEffort): Trace {
  const { outcome, logs } = results;
  const postcondition = violatedPostcondition(results);
  const mismatch = logs?.mismatch;
  const steps = labelSteps(job, mismatch?.path ?? ('path' in outcome ? outcome.path : []), attempt);
  const cause = attempt(() => {
    const conjuncts = mismatch?.conjuncts ?? postcondition?.explain?.();
    return conjuncts ? { falseConditions: toFalseConditions(conjuncts) } : findCause(job, outcome, steps);
  });
  return {
    steps,
    ...(cause ?? { falseConditions: [] }),
    ...(logs?.lastMatched && { lastMatched: logs.lastMatched }),
    ...(logs?.nextRecords && { nextRecords: logs.nextRecords }),
  };
}

/** The trace of an infinite behaviour, including the action that closes its loop. */
export function lassoTrace(job: Job, lasso: LivenessViolation, attempt: BestEffort): Trace {
  const { path, loopStart } = lasso;
  const closingState = loopStart === undefined ? [] : path.slice(loopStart, loopStart + 1);
  const steps = labelSteps(job, [...path, ...closingState], attempt);
  return {
    steps: steps.slice(0, path.length),
    loop: loopOf(lasso, steps[path.length]?.action),
    falseConditions: [],
  };
}

function loopOf({ path, loopStart, reasons }: LivenessViolation, action: string | undefined): Loop {
  return { start: loopStart ?? path.length - 1, stuttering: loopStart === undefined, action, reasons };
}

function labelSteps(
  { source: { modules, root }, config, model }: Job,
  path: readonly PathState[],
  attempt: BestEffort,
): readonly TraceStep[] {
  const actions: (string | undefined)[] = [undefined];
  if (path.length > 1)
    attempt(() => {
      // The search runs without action labels because that is faster, so compile the model again with them.
      const { engine } = compileModel({ modules, root, config, labels: true });
      for (const [index, values] of path.slice(1).entries()) {
        const tlcGet = (name: string): number | undefined => (name === 'level' ? index + 1 : undefined);
        actions.push(
          withContext({ tlcGet }, () => findAction(engine, path[index] as PathState, values))?.key,
        );
      }
    });
  return path.map((values, index) => ({ action: actions[index], state: toState(model, values) }));
}

/** The conditions that are false at the end of a path. */
function findCause(
  { source: { modules, root, config: listed }, claims }: Job,
  outcome: PhaseResults['outcome'],
  steps: readonly TraceStep[],
): Pick<Trace, 'falseConditions' | 'abstractStep'> | undefined {
  if (outcome.type === 'error' && outcome.assertion !== undefined) {
    const { file = '', line = 1 } = outcome.error.place;
    return { falseConditions: [{ text: 'Assert', file, line, bindings: {} }] };
  }
  if (steps.length === 0 || (outcome.type !== 'invariant' && outcome.type !== 'property')) return undefined;
  const claim = outcome.type === 'invariant' && claims.find(({ name }) => name === outcome.name);
  if (claim && !/^\w+$/.test(claim.name))
    return {
      falseConditions: [
        { text: claim.name, file: claim.theorem.file, line: claim.theorem.line, bindings: {} },
      ],
    };
  const config = claim ? { ...listed, invariants: [claim.name] } : listed;
  const behaviour = { states: steps.map(({ state }) => state), isComplete: true };
  const explainer = new ViolationExplainer(modules, root, config);
  const [now, next] = behaviour.states.slice(-2);
  const failure = explainer.refinement(outcome.name, { now, next, step: steps.at(-1)?.action });
  const attempt = bestEffort(outcome.type === 'property' ? performance.now() + maxExplainingMs : undefined);
  const conjuncts = failure?.conjuncts ?? attempt(() => explainer.falseConjuncts(outcome.name, behaviour));
  const action = steps.at(-1)?.action?.split('(')[0] ?? config.init ?? config.specification;
  const span = failure && attempt(() => explainer.spanOf(action ?? outcome.name));
  const abstractStep = failure && { ...failure.summary, place: span && { file: span.file, line: span.line } };
  return { falseConditions: toFalseConditions(conjuncts ?? []), ...(abstractStep && { abstractStep }) };
}

/** The first few distinct leaves of an explanation tree. */
export function toFalseConditions(conjuncts: readonly Conjunct[]): readonly FalseCondition[] {
  const conditions = innermostConjuncts(conjuncts).map(
    ({ text, place, bindings, note }): FalseCondition => ({
      text,
      file: place.file ?? '',
      line: place.line ?? 1,
      ...(note === undefined ? {} : { note }),
      bindings: Object.fromEntries(Object.entries(bindings).map(([name, value]) => [name, key(value)])),
    }),
  );
  const distinct = new Map(conditions.map((condition) => [JSON.stringify(condition), condition]));
  return [...distinct.values()].slice(0, maxFalseConditions);
}
