import type { Label } from '@synod/spec';
import { InputError } from '@synod/tla';
import type { StepsOf } from '../behaviour/behaviour-of.js';
import { type JsonValues, paramsJson } from '../behaviour/behaviour-trace.js';
import type { Candidate, SpaceBehaviour } from '../behaviour/reached.js';
import type { Model } from '../model/model.js';
import type { SpaceStep } from '../trace/space.js';
import type { Adapter } from './adapter.js';
import type { DriveFailure } from './drive-report.js';
import type { Observation, Observer } from './observed.js';

/** Everything needed to drive behaviours. */
export interface DriveContext {
  readonly model: Model;
  readonly adapter: Adapter;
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
  readonly left: boolean;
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

export function isEnabled({ context }: RunState, state: number, label: Label): boolean {
  return context.stepsOf(state, label).length > 0;
}

/** The return value of an adapter method, or the error that it threw. */
export type Attempt<T> = { readonly value: T } | { readonly error: unknown };

/** Requests a step from the implementation. `expected` is undefined if it must reject the step. */
export function requestStep(
  { context }: RunState,
  label: Label,
  expected: JsonValues | undefined,
): Promise<Attempt<boolean | void>> {
  const params = paramsJson(context.model.space, label) as JsonValues;
  return attempt(() => context.adapter.step(label.action, params, expected));
}

export async function observe({ context }: RunState): Promise<Attempt<Observation>> {
  const result = await attempt(() => context.adapter.observe());
  return 'error' in result ? result : { value: context.observer.read(result.value) };
}

/**
 * Calls an adapter method and captures its error. An InputError means that the adapter is misused, not that the
 * implementation diverges, so it propagates.
 */
export async function attempt<T>(work: () => T | Promise<T>): Promise<Attempt<T>> {
  try {
    return { value: await work() };
  } catch (error) {
    if (error instanceof InputError) throw error;
    return { error };
  }
}

/** The part of a failure that describes a thrown error. */
export function describeThrow(
  operation: string,
  error: unknown,
): { readonly message: string; readonly thrown: string } {
  const isError = error instanceof Error;
  const [first = ''] = String(isError ? error.message : error).split('\n');
  return {
    message: `the implementation threw at ${operation}: ${first}`,
    thrown: isError ? (error.stack ?? error.message) : String(error),
  };
}
