import type { Label } from '@synod/spec';
import type { Json } from '@synod/tla';
import { eventLine, headerLine, stateJson } from '../behaviour/behaviour-trace.js';
import { advance, behaviourReaching, type Candidate, type SpaceBehaviour } from '../behaviour/reached.js';
import { shrinkCandidates } from '../behaviour/shrink-candidates.js';
import { isAsObserved } from '../trace/bind.js';
import type { SpaceStep } from '../trace/space.js';
import { differenceText } from './drive-report.js';
import type { Observation } from './observed.js';
import {
  attempt,
  type DriveContext,
  describeThrow,
  isEnabled,
  observe,
  type Plan,
  type RunFailure,
  type RunOutcome,
  type RunState,
  requestStep,
  type Stop,
} from './running.js';

/**
 * Drives an implementation through one behaviour.
 *
 * @param probed the states in which all disabled steps have been attempted; newly visited states are probed and added.
 * If undefined, no state is probed
 * @throws InputError if the adapter violates its contract
 */
export async function runPlan(
  context: DriveContext,
  { behaviour, last }: Plan,
  probed: Set<number> | undefined,
): Promise<RunOutcome> {
  const { space } = context.model;
  const init = stateJson(space, behaviour.start);
  const run: RunState = {
    context,
    candidates: [{ state: behaviour.start }],
    observation: { json: {}, checks: [], text: () => '' },
    init,
    lines: [],
    steps: 0,
    refusals: 0,
  };
  const stop = await runSteps(run, behaviour, last, probed);
  return {
    ...(stop === undefined || stop === 'left' ? {} : { failed: stop }),
    left: stop === 'left',
    steps: run.steps,
    refusals: run.refusals,
    trace: [headerLine(context.model, run.init), ...run.lines],
  };
}

async function runSteps(
  run: RunState,
  behaviour: SpaceBehaviour,
  last: Label | undefined,
  probed: Set<number> | undefined,
): Promise<Stop> {
  const resetFailure = await reset(run, behaviour.start);
  if (resetFailure !== undefined) return resetFailure;
  for (const step of [...behaviour.steps, undefined]) {
    const stop = (probed && (await probeState(run, probed))) ?? (step && (await takeStep(run, step)));
    if (stop !== undefined) return stop;
  }
  const isDisabled = last !== undefined && run.candidates.every(({ state }) => !isEnabled(run, state, last));
  return isDisabled ? attemptDisabledStep(run, last) : undefined;
}

async function reset(run: RunState, start: number): Promise<Stop> {
  const { adapter } = run.context;
  const plan: Plan = { behaviour: { start, steps: [] } };
  const thrown = await attempt(() => adapter.reset(run.init));
  if ('error' in thrown) return { kind: 'threw', plan, ...describeThrow('reset', thrown.error) };
  const observation = await observe(run);
  if ('error' in observation)
    return { kind: 'threw', plan, ...describeThrow('observe after reset', observation.error) };
  run.observation = observation.value;
  if (isAsObserved(run.observation.checks, start)) {
    run.context.observer.matched(run.observation, run.candidates);
    return undefined;
  }
  run.init = run.observation.json;
  run.lines.push(JSON.stringify({ state: run.observation.json }));
  const message = `after reset the implementation is not in the initial state: ${differenceText(run.observation.checks, [start])}`;
  return { kind: 'observation', plan, message };
}

/** The maximum number of runs spent on shrinking. */
const maxShrinkRuns = 5000;

export interface FailedRun extends RunOutcome {
  readonly failed: RunFailure;
}

/** The shortest run found that fails in the same way. */
export interface ShrunkFailure {
  readonly run: FailedRun;
  /** A remark about reproducing the failure; undefined if it reproduces normally. */
  readonly remark?: string;
}

const needsProbesRemark =
  'It fails only if it was asked for other steps that are not allowed in every state on the way, and refused them.';
const flakyRemark =
  'It did not fail again when the same steps were run once more: the implementation depends on more than the steps it takes, such as time, chance or what is left after reset.';

/**
 * Reproduces a failure, then shrinks it while it fails in the same way: with the same kind, at a step of the same
 * action.
 *
 * @param shrink whether to shrink at all
 */
export async function reproduceAndShrink(
  context: DriveContext,
  found: FailedRun,
  shrink: boolean,
): Promise<ShrunkFailure> {
  const { kind, label, plan } = found.failed;
  const rerun = async (candidatePlan: Plan, probe: boolean): Promise<FailedRun | undefined> => {
    const { behaviour } = candidatePlan;
    const run = await runPlan(context, probe ? { behaviour } : candidatePlan, probe ? new Set() : undefined);
    const { failed } = run;
    const isSame = failed?.kind === kind && failed.label?.action === label?.action;
    return isSame ? { ...run, failed } : undefined;
  };
  const plain = await rerun(plan, false);
  const withProbes = plain === undefined ? await rerun(plan, true) : undefined;
  const first = plain ?? withProbes;
  if (first === undefined) return { run: found, remark: flakyRemark };
  const run = shrink
    ? await shrinkRun(context, first, (candidatePlan) => rerun(candidatePlan, plain === undefined))
    : first;
  return { run, ...(plain === undefined ? { remark: needsProbesRemark } : {}) };
}

/** Shrinks greedily: continues from the first failing candidate until no candidate fails. */
async function shrinkRun(
  { model }: DriveContext,
  first: FailedRun,
  rerun: (candidatePlan: Plan) => Promise<FailedRun | undefined>,
): Promise<FailedRun> {
  let best = first;
  let runs = 0;
  for (let shorter: FailedRun | undefined = first; shorter !== undefined; ) {
    shorter = undefined;
    const { behaviour, last } = best.failed.plan;
    for (const candidate of shrinkCandidates(model.space, behaviour)) {
      if (++runs > maxShrinkRuns) return best;
      shorter = await rerun({ behaviour: candidate, ...(last === undefined ? {} : { last }) });
      if (shorter === undefined) continue;
      best = shorter;
      break;
    }
  }
  return best;
}

/** Attempts every disabled step, if the current state is known exactly and has not been probed before. */
async function probeState(run: RunState, probed: Set<number>): Promise<Stop> {
  const [current] = run.candidates;
  if (current === undefined || run.candidates.length > 1 || probed.has(current.state)) return undefined;
  probed.add(current.state);
  for (const label of run.context.labels) {
    if (isEnabled(run, current.state, label)) continue;
    const stop = await attemptDisabledStep(run, label);
    if (stop !== undefined) return stop;
  }
  return undefined;
}

/** Attempts a disabled step, which the implementation must reject. */
async function attemptDisabledStep(run: RunState, label: Label): Promise<Stop> {
  const { space } = run.context.model;
  const failed = {
    label,
    plan: { behaviour: behaviourReaching(run.candidates[0] as Candidate), last: label },
  };
  const response = await requestStep(run, label, undefined);
  if ('error' in response) {
    return {
      kind: 'threw',
      ...failed,
      ...describeThrow(`${label.key}, which is not possible`, response.error),
    };
  }
  const observation = await observe(run);
  if (response.value !== false) {
    run.lines.push(eventLine(space, label, 'error' in observation ? undefined : observation.value.json));
    const message = `the implementation takes ${label.key}, which the specification does not allow here`;
    return { kind: 'not-allowed', ...failed, message };
  }
  const what = `${label.key}, which it refused`;
  if ('error' in observation)
    return { kind: 'threw', ...failed, ...describeThrow(`observe after ${what}`, observation.error) };
  const before = run.observation;
  if (observation.value !== before && observation.value.text() !== before.text()) {
    run.lines.push(JSON.stringify({ state: observation.value.json }));
    const message = `the implementation refuses ${label.key}, as it must, but its state has changed: ${changeText(before, observation.value)}`;
    return { kind: 'changed', ...failed, message };
  }
  run.refusals += 1;
  return undefined;
}

function changeText(before: Observation, after: Observation): string {
  const names = [...new Set([...Object.keys(before.json), ...Object.keys(after.json)])];
  const changed = names.filter((name) => text(before.json[name]) !== text(after.json[name]));
  return changed
    .map((name) => `${name} was ${text(before.json[name])} and is ${text(after.json[name])}`)
    .join('; ');
}

function text(value: Json | undefined): string {
  return value === undefined ? 'nothing' : JSON.stringify(value);
}

/** Performs a step that the specification allows. */
async function takeStep(run: RunState, planned: SpaceStep): Promise<Stop> {
  const { context, candidates } = run;
  const { space } = context.model;
  const { label } = planned;
  const possible = advance(candidates, (state) => context.stepsOf(state, label));
  const intended = possible.find(({ state }) => state === planned.to) ?? possible[0];
  if (intended === undefined) return 'left';
  const failed = { label, plan: { behaviour: behaviourReaching(intended) } };
  const response = await requestStep(run, label, stateJson(space, intended.state));
  if ('error' in response) {
    run.lines.push(eventLine(space, label, undefined));
    return { kind: 'threw', ...failed, ...describeThrow(label.key, response.error) };
  }
  if (response.value === false) {
    // The implementation may be in a candidate state in which the step is disabled.
    if (candidates.some(({ state }) => !isEnabled(run, state, label))) return 'left';
    run.lines.push(eventLine(space, label, undefined));
    return {
      kind: 'refused',
      ...failed,
      message: `the implementation refuses ${label.key}, which the specification allows here`,
    };
  }
  const observation = await observe(run);
  run.lines.push(eventLine(space, label, 'error' in observation ? undefined : observation.value.json));
  if ('error' in observation)
    return { kind: 'threw', ...failed, ...describeThrow(`observe after ${label.key}`, observation.error) };
  run.observation = observation.value;
  run.candidates = possible.filter(({ state }) => isAsObserved(run.observation.checks, state));
  if (run.candidates.length === 0) {
    const states = possible.map(({ state }) => state);
    const message = `after ${label.key}, the implementation shows a state that the specification does not have: ${differenceText(run.observation.checks, states)}`;
    return { kind: 'observation', ...failed, message };
  }
  context.observer.matched(run.observation, run.candidates);
  run.steps += 1;
  const [from, to] = [candidates[0], run.candidates[0]];
  if (
    candidates.length === 1 &&
    run.candidates.length === 1 &&
    from !== undefined &&
    to?.before !== undefined
  ) {
    context.onStep?.(from.state, to.before.step);
  }
  return undefined;
}
