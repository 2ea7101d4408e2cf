// Tries steps on an adapter under other names than the model's, so that a failure can suggest the option `events`.
import {
  type Deadline,
  deadlineAt,
  matches,
  type StateSpace,
  type StateValues,
  type Trial,
  type TrialStep,
  trialEvent,
  ValueLayout,
} from '@synod/state-space/internal';
import { InputError, type TlaValue, toJson } from '@synod/tla';
import { encodeObservation } from '@synod/tla/internal';
import type { Awaitable, UntypedAdapter } from './adapter.js';
import { createObserver } from './observer.js';
import { callInTime } from './time-limit.js';

/** An adapter may never answer a name that it does not know, and the report of a failure must not wait for it. */
const minTrialMs = 2000;

/** How much longer than the slowest ordinary call each call of a trial may take. */
const slowdown = 2;

export interface Trials {
  readonly trial: Trial;
  /** After a timeout, the adapter may still be busy, so every later trial fails without calling it. */
  readonly hasTimedOut: () => boolean;
}

/** @param slowestMs the longest time that an ordinary call of the adapter has taken */
export function adapterTrials(
  adapter: UntypedAdapter,
  space: StateSpace,
  slowestMs: number,
  expired: Deadline | undefined,
): Trials {
  const observer = createObserver(space);
  const stateOf = (state: StateValues): unknown => {
    if (adapter.nativeValues !== true)
      return Object.fromEntries(Object.entries(state).map(([name, value]) => [name, toJson(value)]));
    const layout = new ValueLayout();
    layout.add(state);
    return layout.toNative(state);
  };
  const paramsOf = (step: TrialStep): object => {
    const { type: _, ...params } = trialEvent(step);
    if (adapter.nativeValues === true) return params;
    return Object.fromEntries(step.formals.map((name, i) => [name, toJson(step.parameters[i] as TlaValue)]));
  };
  const follows = async (initial: StateValues, steps: readonly TrialStep[]): Promise<boolean> => {
    const limitMs = Math.max(minTrialMs, slowdown * slowestMs * (steps.length + 2));
    const deadline = deadlineAt(Math.min(performance.now() + limitMs, expired?.at ?? Infinity));
    // Each call is limited, not the whole trial, so that a late answer leads to no further call.
    const inTime = <T>(call: () => Awaitable<T>): Promise<T> => callInTime(deadline, 'a trial', call);
    await inTime(() => adapter.reset(stateOf(initial)));
    const unsetAtFirst = countUnset(await inTime(() => adapter.observe()));
    for (const step of steps)
      if ((await inTime(() => adapter.step(step.action, paramsOf(step), stateOf(step.after)))) === false)
        return false;
    const { after } = steps.at(-1) as TrialStep;
    const observed = await inTime(() => adapter.observe());
    // A program that stores a parameter which it was not sent has `undefined`, and that would match anything.
    if (countUnset(observed) > unsetAtFirst) return false;
    return observer
      .read(observed)
      .checks.every(({ name, pattern }) => matches(pattern, after[name] as TlaValue));
  };
  let hasTimedOut = false;
  const trial: Trial = (initial, steps) =>
    !hasTimedOut &&
    // An adapter may throw for a name that it does not know.
    follows(initial, steps).catch((error: unknown) => {
      hasTimedOut = error instanceof InputError && error.code === 'inconclusive';
      return false;
    });
  return { trial, hasTimedOut: () => hasTimedOut };
}

function countUnset(observed: unknown): number {
  return encodeObservation(observed, 'observe()', { dropsInstances: true }).dropped.length;
}
