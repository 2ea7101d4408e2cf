import type { Label } from '@synod/spec';
import {
  type ExtendedSpace,
  type Model,
  type OutsideLabel,
  outsideRangeText,
  type SpaceStep,
} from '@synod/state-space/internal';
import { InputError, type Json } from '@synod/tla';
import { satisfiesChecks } from '@synod/trace-validation/internal';
import { advance, behaviourReaching, type Candidate, type SpaceBehaviour } from '../behaviour/behaviour.js';
import type { StepLookup } from '../behaviour/by-labels.js';
import { eventLine, headerLine, type JsonValues, stateJson } from '../behaviour/to-trace.js';
import type { Safety, Visit } from '../safety.js';
import type { UntypedAdapter } from './adapter.js';
import type { Connection } from './connection.js';
import { initialStatesLike, omissions, type Path } from './hidden-variables.js';
import { isEverEnabled, type Requests } from './labels.js';
import { mismatchText, type Observation, type Observer } from './observer.js';
import type { DriveFailure } from './report.js';
import type { UnconstrainedStates } from './unconstrained.js';

/** The model, adapter and caches that all runs share. */
export interface DriveContext extends Requests {
  readonly model: Model;
  readonly adapter: UntypedAdapter;
  readonly connection: Connection;
  readonly hidden: readonly Path[];
  readonly safety: Safety;
  /** The action of each requested transition in whose place the implementation took another, by `transitionKey`. */
  readonly avoided: Map<string, string>;
  readonly stepsOf: StepLookup;
  readonly observer: Observer;
  /** The constraints that bound the model, for messages. Empty if it has none. */
  readonly constraints: string;
  /** Starts following a run without the constraints. Undefined if there are none, or the module is not available. */
  readonly unconstrained: ((starts: readonly number[]) => UnconstrainedStates) | undefined;
  /** Called with a step and its source state, if the observations identify both its source and its target uniquely. */
  readonly onStep?: (from: number, step: SpaceStep) => void;
}

/** The steps to perform in a run (one execution of the implementation, from `reset`). */
export interface Plan {
  readonly behaviour: SpaceBehaviour;
  /** A final step that is attempted if it is disabled at the end of the behaviour, or if `isUnsafeExit`. */
  readonly disabledStep?: Label;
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
  /** Why it is not known whether the last step was allowed. */
  readonly undecided?: string;
  /** Whether the run ended early because nondeterminism led it off the planned behaviour. This is not a failure. */
  readonly abandoned: boolean;
  readonly steps: number;
  readonly rejections: number;
  /** The events of the run, as lines of a trace. */
  readonly trace: readonly string[];
  /** Every step that was requested, including the rejected ones. */
  readonly requests: readonly Label[];
}

/** The mutable state of a run in progress. */
export interface RunState {
  readonly context: DriveContext;
  /** The states that are consistent with all observations so far. */
  candidates: readonly Candidate[];
  /** Likewise, without the model's constraints. The implementation may be in any of these. */
  unconstrained: UnconstrainedStates | undefined;
  visit: Visit;
  observation: Observation;
  init: JsonValues;
  readonly lines: string[];
  readonly requests: Label[];
  steps: number;
  rejections: number;
}

/** The reason why a run stops, or undefined if it continues. */
export type StopReason = RunFailure | { readonly undecided: string } | 'abandoned' | undefined;

/** The number of states beyond the constraints that a run follows. Unobserved variables can make it grow without end. */
const maxStatesBeyond = 1000;

/** Without the module, a graph cannot tell a disabled step from one that a constraint excludes. */
export function knowsDisabledSteps({ constraints, unconstrained }: DriveContext): boolean {
  return constraints === '' || unconstrained !== undefined;
}

export function transitionKey(from: number, { label, to }: SpaceStep): string {
  return `${from} ${to} ${label.key}`;
}

function isEnabled({ context }: RunState, state: number, label: Label): boolean {
  return context.stepsOf(state, label).length > 0;
}

function matchesObservation({ context, observation: { checks } }: RunState, state: number): boolean {
  const { model, hidden } = context;
  return satisfiesChecks(checks, state) && omissions(checks, model.space, state, hidden).length === 0;
}

/** Describes why the last observation matches none of the states. */
function describeMismatch({ context, observation: { checks } }: RunState, states: readonly number[]): string {
  return mismatchText(checks, context.model.space, states, context.hidden);
}

/** The return value of an adapter method, or the error that it threw. */
export type Attempt<T> = { readonly value: T } | { readonly error: unknown };

/** Asks the implementation to take a step. `expected` is the target state, or undefined for a disabled step. */
function requestStep(
  { context, requests }: RunState,
  label: Label,
  expected: number | undefined,
): Promise<Attempt<boolean | void>> {
  requests.push(label);
  return attempt(() => context.connection.step(label, expected));
}

/** An observation that cannot be read after a step. A step that lacked a parameter may have left NaN behind. */
export class UnreadableAfterStep extends InputError {
  readonly action: string;

  constructor({ code, message, place }: InputError, { action, key }: Label) {
    super(code, `${message} The last request was ${key}.`, place);
    this.action = action;
  }
}

async function observe({ context, requests }: RunState): Promise<Attempt<Observation>> {
  const result = await attempt(() => context.connection.observe());
  try {
    return 'error' in result ? result : { value: context.observer.read(result.value) };
  } catch (error) {
    const last = requests.at(-1);
    throw error instanceof InputError && last !== undefined ? new UnreadableAfterStep(error, last) : error;
  }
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

/** Builds the `message` and `thrown` fields of a failure from a thrown error. */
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
 * @param probed the states in which all disabled steps have been attempted. The run attempts them in each new state, and
 * adds that state to the set. If undefined, no state is probed
 * @param onState called in each state that the run reaches
 * @throws InputError if the adapter violates its contract
 */
export async function runPlan(
  context: DriveContext,
  plan: Plan,
  probed: Set<number> | undefined,
  onState?: (run: RunState) => void,
): Promise<RunOutcome> {
  const run = startRun(context, plan.behaviour.start);
  return outcomeOf(run, await runSteps(run, plan, probed, onState));
}

/** A run before its `reset`. */
export function startRun(context: DriveContext, start: number): RunState {
  const starts = initialStatesLike(context.model.space, context.hidden, start);
  return {
    context,
    candidates: starts.map((state) => ({ state })),
    unconstrained: context.unconstrained?.(starts),
    visit: { states: [] },
    observation: { json: {}, checks: [], text: () => '' },
    init: stateJson(context.model.space, start),
    lines: [],
    requests: [],
    steps: 0,
    rejections: 0,
  };
}

export function outcomeOf(run: RunState, stop: StopReason): RunOutcome {
  return {
    ...(stop === undefined || stop === 'abandoned' ? {} : 'undecided' in stop ? stop : { failed: stop }),
    abandoned: stop === 'abandoned',
    steps: run.steps,
    rejections: run.rejections,
    trace: [headerLine(run.context.model, run.init), ...run.lines],
    requests: run.requests,
  };
}

async function runSteps(
  run: RunState,
  { behaviour, disabledStep }: Plan,
  probed: Set<number> | undefined,
  onState: ((run: RunState) => void) | undefined,
): Promise<StopReason> {
  const resetFailure = await reset(run, behaviour.start);
  if (resetFailure !== undefined) return resetFailure;
  for (const [index, step] of [...behaviour.steps, undefined].entries()) {
    onState?.(run);
    const stop =
      (probed && (await probeState(run, probed, labelsAt(run.context, behaviour, index)))) ??
      (step && (await takeStep(run, step)));
    if (stop !== undefined) return stop;
  }
  const isDue =
    disabledStep !== undefined && (isDisabled(run, disabledStep) || isUnsafeExit(run, disabledStep));
  return isDue ? attemptDisabledStep(run, disabledStep) : undefined;
}

/** How many steps before and after a state lend it their labels, if the model's labels are only a sample. */
const nearbySteps = 8;

/** The labels to attempt in a state of a behaviour. A sample lacks the parameters that only long behaviours reach. */
function labelsAt(
  { model, labels }: DriveContext,
  { steps }: SpaceBehaviour,
  index: number,
): readonly Label[] {
  const { unbounded }: ExtendedSpace = model.space;
  if (unbounded === undefined) return labels;
  const nearby = steps.slice(Math.max(0, index - nearbySteps), index + nearbySteps).map(({ label }) => label);
  return [...new Map([...labels, ...nearby].map((label) => [label.key, label])).values()];
}

/** Whether the specification itself, and not just a constraint, rules out a step in every possible state. */
export function isDisabled(run: RunState, label: Label): boolean {
  return (
    run.candidates.every(({ state }) => !isEnabled(run, state, label)) &&
    run.unconstrained?.mayAccept(label) !== true
  );
}

/** Whether only a constraint excludes a step that may violate a check. The program must not be found to take it. */
export function isUnsafeExit(run: RunState, label: Label): boolean {
  const { context, candidates, unconstrained } = run;
  return (
    unconstrained?.size === candidates.length &&
    candidates.every(({ state }) => !isEnabled(run, state, label)) &&
    context.safety.failuresBeyond(unconstrained.space, unconstrained.steps(label)).length > 0
  );
}

export async function reset(run: RunState, start: number): Promise<StopReason> {
  const plan: Plan = { behaviour: { start, steps: [] } };
  const result = await attempt(() => run.context.connection.reset(start));
  if ('error' in result) return { kind: 'threw', plan, ...describeThrow('reset', result.error) };
  const observation = await observe(run);
  if ('error' in observation)
    return { kind: 'threw', plan, ...describeThrow('observe after reset', observation.error) };
  run.observation = observation.value;
  run.candidates = run.candidates.filter(({ state }) => matchesObservation(run, state));
  if (run.candidates.length > 0) {
    run.visit = run.context.safety.start(statesOf(run));
    const { violation } = run.visit;
    return violation === undefined
      ? undefined
      : { kind: 'violation', plan, message: `${violation} in the initial state` };
  }
  run.init = run.observation.json;
  run.lines.push(JSON.stringify({ state: run.observation.json }));
  const message = `after reset, the implementation is not in the initial state: ${describeMismatch(run, [start])}`;
  return { kind: 'observation', plan, message };
}

/** Attempts every disabled step, unless the current state has been probed before, or is unknown for want of observations. */
async function probeState(run: RunState, probed: Set<number>, labels: readonly Label[]): Promise<StopReason> {
  const [current] = run.candidates;
  const isKnown = run.candidates.length === 1;
  if (current === undefined || (isKnown ? probed.has(current.state) : run.context.hidden.length === 0))
    return undefined;
  for (const label of labels) {
    if (!isDisabled(run, label)) continue;
    const stop = await attemptDisabledStep(run, label);
    if (stop !== undefined) return stop;
  }
  // If the implementation may also be beyond a constraint, only some of the state's disabled steps were attempted.
  if (isKnown && (run.unconstrained?.size ?? 1) === 1) probed.add(current.state);
  return undefined;
}

/** Attempts a step that the graph lacks. The implementation must reject it, unless only a constraint excludes it. */
export async function attemptDisabledStep(run: RunState, label: Label | OutsideLabel): Promise<StopReason> {
  const { space } = run.context.model;
  const failureFields = disabledStepFields(run, label);
  const exit = isDisabled(run, label) ? undefined : run.unconstrained;
  const name = `the ${exit ? 'excluded' : 'disabled'} step ${label.key}`;
  const response = await requestStep(run, label, undefined);
  const outside = 'range' in label ? label : undefined;
  if ('error' in response && outside === undefined)
    return { kind: 'threw', ...failureFields, ...describeThrow(name, response.error) };
  if ('error' in response || response.value === false) return observeRejection(run, label);
  const observation = await observe(run);
  run.lines.push(eventLine(space, label, 'error' in observation ? undefined : observation.value.json));
  if (exit !== undefined) {
    if ('error' in observation)
      return {
        kind: 'threw',
        ...failureFields,
        ...describeThrow(`observe after ${name}`, observation.error),
      };
    run.unconstrained = exit.after(label, observation.value, run.context.hidden);
    return leaveModel(run, exit, failureFields);
  }
  const advice = isEverEnabled(run.context, label.action)
    ? ''
    : '. The adapter must return false for it, even if the generated types omit it';
  const message = `the implementation accepted ${label.key}, which the specification does not allow here${outside ? `: ${outsideRangeText(outside)}` : advice}`;
  return { kind: 'not-allowed', ...failureFields, message };
}

type StepFields = { readonly label: Label; readonly plan: Plan };

export function disabledStepFields({ candidates }: RunState, label: Label): StepFields {
  return { label, plan: { behaviour: behaviourReaching(candidates[0] as Candidate), disabledStep: label } };
}

/** Checks that a rejected step has not changed the observed state. */
export async function observeRejection(run: RunState, label: Label): Promise<StopReason> {
  const observation = await observe(run);
  const operation = `rejecting ${label.key}`;
  if ('error' in observation)
    return {
      kind: 'threw',
      ...disabledStepFields(run, label),
      ...describeThrow(`observe after ${operation}`, observation.error),
    };
  const before = run.observation;
  if (observation.value !== before && observation.value.text() !== before.text()) {
    run.lines.push(JSON.stringify({ state: observation.value.json }));
    const message = `the implementation correctly rejected ${label.key}, but its state changed: ${changeText(before, observation.value)}`;
    return { kind: 'changed', ...disabledStepFields(run, label), message };
  }
  run.rejections += 1;
  return undefined;
}

function changeText(before: Observation, after: Observation): string {
  const names = [...new Set([...Object.keys(before.json), ...Object.keys(after.json)])];
  const changed = names.filter((name) => valueText(before.json[name]) !== valueText(after.json[name]));
  return changed
    .map((name) => `${name} changed from ${valueText(before.json[name])} to ${valueText(after.json[name])}`)
    .join('; ');
}

function valueText(value: Json | undefined): string {
  return value === undefined ? 'nothing' : JSON.stringify(value);
}

/** Performs a step that the specification allows. */
export async function takeStep(run: RunState, planned: SpaceStep): Promise<StopReason> {
  const { context, candidates } = run;
  const { space } = context.model;
  const { label } = planned;
  const possible = advance(candidates, (state) => context.stepsOf(state, label));
  const intended = possible.find(({ state }) => state === planned.to) ?? possible[0];
  if (intended === undefined) return 'abandoned';
  const failureFields = { label, plan: { behaviour: behaviourReaching(intended) } };
  const response = await requestStep(run, label, intended.state);
  if ('error' in response) {
    run.lines.push(eventLine(space, label, undefined));
    return { kind: 'threw', ...failureFields, ...describeThrow(label.key, response.error) };
  }
  if (response.value === false) {
    // The implementation may be in a candidate state in which the step is disabled.
    if (candidates.some(({ state }) => !isEnabled(run, state, label))) return 'abandoned';
    const { unconstrained } = run;
    if (
      unconstrained !== undefined &&
      unconstrained.size > candidates.length &&
      unconstrained.mayReject(label)
    )
      return 'abandoned';
    run.lines.push(eventLine(space, label, undefined));
    const message = `the implementation rejected ${label.key}, which the specification allows here`;
    const failure = { kind: 'refused', ...failureFields, message } as const;
    // An earlier step may have crossed a constraint unnoticed only if part of the state is hidden.
    return run.steps > 0 && context.hidden.length > 0 ? unlessExcluded(context, failure) : failure;
  }
  const observation = await observe(run);
  run.lines.push(eventLine(space, label, 'error' in observation ? undefined : observation.value.json));
  if ('error' in observation)
    return {
      kind: 'threw',
      ...failureFields,
      ...describeThrow(`observe after ${label.key}`, observation.error),
    };
  run.observation = observation.value;
  run.candidates = possible.filter(({ state }) => matchesObservation(run, state));
  const before = run.unconstrained;
  // After an earlier step may have crossed a constraint, the checks need not hold any more.
  if (hasLeftModel(run, label))
    return leaveModel(run, before?.size === candidates.length ? before : undefined, failureFields);
  if (run.candidates.length === 0) {
    const states = possible.map(({ state }) => state);
    const message = `after ${label.key}, the implementation's state does not match the specification: ${describeMismatch(run, states)}`;
    return unlessExcluded(context, { kind: 'observation', ...failureFields, message });
  }
  const { predecessor } = intended;
  if (candidates.length === 1 && predecessor !== undefined && !run.candidates.includes(intended))
    context.avoided.set(transitionKey(predecessor.candidate.state, predecessor.step), label.action);
  recordStep(run, candidates);
  run.visit = context.safety.after(run.visit, label, statesOf(run));
  return violationAfter(run.visit.violation, failureFields);
}

/** Ends a run with a step across a constraint, and checks that step if it began in the model. */
function leaveModel(run: RunState, before: UnconstrainedStates | undefined, fields: StepFields): StopReason {
  run.steps += 1;
  const targets = new Set(run.unconstrained?.states);
  const steps = before?.steps(fields.label).filter(([, to]) => targets.has(to)) ?? [];
  return violationAfter(before && run.context.safety.beyond(before.space, steps), fields) ?? 'abandoned';
}

function violationAfter(violation: string | undefined, { label, plan }: StepFields): RunFailure | undefined {
  if (violation === undefined) return undefined;
  const message = `${violation} after ${label.key}. The specification allows that step, so it has the bug too`;
  return { kind: 'violation', label, plan, message };
}

function statesOf({ candidates }: RunState): readonly number[] {
  return candidates.map(({ state }) => state);
}

/** Follows a step without the constraints. Returns whether the run cannot continue, because the step may have crossed one. */
function hasLeftModel(run: RunState, label: Label): boolean {
  if (run.unconstrained === undefined) return false;
  run.unconstrained = run.unconstrained.after(label, run.observation, run.context.hidden);
  if (run.unconstrained === undefined) return true;
  const beyond = run.unconstrained.size - run.candidates.length;
  return beyond > (run.candidates.length === 0 ? 0 : maxStatesBeyond);
}

/** A graph that was exported under constraints cannot tell a wrong step from one that they exclude. */
function unlessExcluded(context: DriveContext, failure: RunFailure): StopReason {
  if (knowsDisabledSteps(context)) return failure;
  return {
    undecided: `${failure.message}. However, the graph omits the steps that ${context.constraints} excludes, and the implementation may have taken one. Pass the module and its cfg file to find out`,
  };
}

function recordStep(run: RunState, previous: readonly Candidate[]): void {
  const { context, candidates } = run;
  run.steps += 1;
  const step = candidates[0]?.predecessor;
  const isExact = previous.length === 1 && candidates.length === 1 && (run.unconstrained?.size ?? 1) === 1;
  if (isExact && step !== undefined) context.onStep?.(step.candidate.state, step.step);
}
