import type { Label } from '@synod/spec';
import { InputError, type Json } from '@synod/tla';
import { advance, behaviourReaching, type Candidate, type SpaceBehaviour } from '../behaviour/behaviour.js';
import type { StepsOf } from '../behaviour/by-labels.js';
import { eventLine, headerLine, type JsonValues, paramsJson, stateJson } from '../behaviour/to-trace.js';
import type { Model } from '../model/model.js';
import { isAsObserved } from '../trace/search/bind.js';
import type { SpaceStep } from '../trace/space/state-space.js';
import type { NativeAdapter } from './adapter.js';
import { differenceText, type Observation, type Observer } from './observer.js';
import type { DriveFailure } from './report.js';

/** Everything needed to drive behaviours. */
export interface DriveContext {
  readonly model: Model;
  readonly adapter: NativeAdapter;
  readonly labels: readonly Label[];
  readonly stepsOf: StepsOf;
  readonly observer: Observer;
  /** Called with each step that was certainly taken, and its source state. */
  readonly onStep?: (from: number, step: SpaceStep) => void;
}

/** The steps of a run. */
export interface Plan {
  readonly behaviour: SpaceBehaviour;
  /** A final step that is attempted if it is disabled at the end of the behaviour. */
  readonly last?: Label;
}

export interface RunFailure {
  readonly kind: DriveFailure['kind'];
  readonly message: string;
  /** The step that was attempted; undefined for `reset`. */
  readonly label?: Label;
  readonly thrown?: string;
  /** The run up to the failure, for reproducing it. */
  readonly plan: Plan;
}

export interface RunOutcome {
  readonly failed?: RunFailure;
  /** Whether the behaviour was abandoned before its end, which is not a failure. */
  readonly abandoned: boolean;
  readonly steps: number;
  readonly refusals: number;
  /** The events of the run, as lines of a trace. */
  readonly trace: readonly string[];
}

/** The mutable state of a run in progress. */
export interface RunState {
  readonly context: DriveContext;
  /** The states that are consistent with all observations so far. */
  candidates: readonly Candidate[];
  observation: Observation;
  init: JsonValues;
  readonly lines: string[];
  steps: number;
  refusals: number;
}

/** The reason why a run stops, or undefined if it continues. */
export type Stop = RunFailure | 'left' | undefined;

function isEnabled({ context }: RunState, state: number, label: Label): boolean {
  return context.stepsOf(state, label).length > 0;
}

/** The return value of an adapter method, or the error that it threw. */
export type Attempt<T> = { readonly value: T } | { readonly error: unknown };

/** Requests a step from the implementation. `expected` is undefined if it must reject the step. */
function requestStep(
  { context }: RunState,
  label: Label,
  expected: JsonValues | undefined,
): Promise<Attempt<boolean | void>> {
  const params = paramsJson(context.model.space, label) as JsonValues;
  return attempt(() => context.adapter.step(label.action, params, expected));
}

async function observe({ context }: RunState): Promise<Attempt<Observation>> {
  const result = await attempt(() => context.adapter.observe());
  return 'error' in result ? result : { value: context.observer.read(result.value) };
}

/**
 * Calls an adapter method and captures its error. An InputError means that the adapter is misused, not that the
 * implementation diverges, so it propagates.
 */
async function attempt<T>(work: () => T | Promise<T>): Promise<Attempt<T>> {
  try {
    return { value: await work() };
  } catch (error) {
    if (error instanceof InputError) throw error;
    return { error };
  }
}

/** The part of a failure that describes a thrown error. */
function describeThrow(
  operation: string,
  error: unknown,
): { readonly message: string; readonly thrown: string } {
  const isError = error instanceof Error;
  const [first = ''] = String(isError ? error.message : error).split('\n');
  return {
    message: `the implementation threw during ${operation}: ${first}`,
    thrown: isError ? (error.stack ?? error.message) : String(error),
  };
}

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
    abandoned: stop === 'left',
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
  const message = `after reset, the implementation is not in the initial state: ${differenceText(run.observation.checks, [start])}`;
  return { kind: 'observation', plan, message };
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
      ...describeThrow(`the disabled step ${label.key}`, response.error),
    };
  }
  const observation = await observe(run);
  if (response.value !== false) {
    run.lines.push(eventLine(space, label, 'error' in observation ? undefined : observation.value.json));
    const message = `the implementation accepted ${label.key}, which the specification does not allow here`;
    return { kind: 'not-allowed', ...failed, message };
  }
  const what = `rejecting ${label.key}`;
  if ('error' in observation)
    return { kind: 'threw', ...failed, ...describeThrow(`observe after ${what}`, observation.error) };
  const before = run.observation;
  if (observation.value !== before && observation.value.text() !== before.text()) {
    run.lines.push(JSON.stringify({ state: observation.value.json }));
    const message = `the implementation correctly rejected ${label.key}, but its state changed: ${changeText(before, observation.value)}`;
    return { kind: 'changed', ...failed, message };
  }
  run.refusals += 1;
  return undefined;
}

function changeText(before: Observation, after: Observation): string {
  const names = [...new Set([...Object.keys(before.json), ...Object.keys(after.json)])];
  const changed = names.filter((name) => text(before.json[name]) !== text(after.json[name]));
  return changed
    .map((name) => `${name} changed from ${text(before.json[name])} to ${text(after.json[name])}`)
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
      message: `the implementation rejected ${label.key}, which the specification allows here`,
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
    const message = `after ${label.key}, the implementation's state does not match the specification: ${differenceText(run.observation.checks, states)}`;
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
