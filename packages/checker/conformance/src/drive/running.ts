import type { Label } from '@synod/spec';
import { InputError } from '@synod/tla';
import type { StepsOf } from '../behaviour/behaviour-of.js';
import { type JsonValues, paramsJson } from '../behaviour/behaviour-trace.js';
import type { Reached, SpaceBehaviour } from '../behaviour/reached.js';
import type { Model } from '../model/model.js';
import type { SpaceStep } from '../trace/space.js';
import type { Adapter } from './adapter.js';
import type { DriveFailure } from './drive-report.js';
import type { Observer, Seen } from './observed.js';

/** The data for running behaviours. */
export interface DriveContext {
  readonly model: Model;
  readonly adapter: Adapter;
  readonly labels: readonly Label[];
  readonly stepsOf: StepsOf;
  readonly observer: Observer;
  /** Called with each step that was surely taken, and the state that it was taken from. */
  readonly onStep?: (from: number, step: SpaceStep) => void;
}

/** The steps of a run. */
export interface Plan {
  readonly behaviour: SpaceBehaviour;
  /** A step that is asked for at the end, if it is not allowed there. */
  readonly last?: Label;
}

/** The failure of a run. */
export interface Failed {
  readonly kind: DriveFailure['kind'];
  readonly message: string;
  /** The step that was asked for; undefined if it was `reset`. */
  readonly label?: Label;
  readonly thrown?: string;
  /** The run up to there: how it may be had again. */
  readonly plan: Plan;
}

/** The result of a run. */
export interface RunOutcome {
  readonly failed?: Failed;
  /** Whether it did not come to its end, which is not a failure. */
  readonly left: boolean;
  readonly steps: number;
  readonly refusals: number;
  /** The events of the run, as lines of a trace. */
  readonly trace: readonly string[];
}

/** A run as it goes on. */
export interface Running {
  readonly context: DriveContext;
  /** The states that are possible by what was observed so far. */
  reached: readonly Reached[];
  seen: Seen;
  init: JsonValues;
  readonly lines: string[];
  steps: number;
  refusals: number;
}

/** Why a run does not go on. */
export type Stop = Failed | 'left' | undefined;

/** Whether a step with a label is possible in a state. */
export function isPossible({ context }: Running, state: number, label: Label): boolean {
  return context.stepsOf(state, label).length > 0;
}

/** The value that a function of the adapter returned, or the error that it threw. */
export type Attempt<T> = { readonly value: T } | { readonly error: unknown };

/** Asks the implementation for a step; `expected` is undefined where it must refuse. */
export function askFor(
  { context }: Running,
  label: Label,
  expected: JsonValues | undefined,
): Promise<Attempt<boolean | void>> {
  const params = paramsJson(context.model.space, label) as JsonValues;
  return attempt(() => context.adapter.step(label.action, params, expected));
}

/** Observes the implementation now. */
export async function observe({ context }: Running): Promise<Attempt<Seen>> {
  const shown = await attempt(() => context.adapter.observe());
  return 'error' in shown ? shown : { value: context.observer.read(shown.value) };
}

/** Calls a function of the adapter. A wrong adapter is not a wrong implementation: that goes on. */
export async function attempt<T>(work: () => T | Promise<T>): Promise<Attempt<T>> {
  try {
    return { value: await work() };
  } catch (error) {
    if (error instanceof InputError) throw error;
    return { error };
  }
}

/** The part of a failure that describes a thrown error. */
export function threw(what: string, error: unknown): { readonly message: string; readonly thrown: string } {
  const isError = error instanceof Error;
  const [first = ''] = String(isError ? error.message : error).split('\n');
  return {
    message: `the implementation threw at ${what}: ${first}`,
    thrown: isError ? (error.stack ?? error.message) : String(error),
  };
}
