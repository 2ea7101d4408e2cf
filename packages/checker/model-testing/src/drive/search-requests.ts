// The requests that a search of the program's states makes, one at a time.
import type { Label } from '@synod/spec';
import type { SpaceStep } from '@synod/state-space/internal';
import {
  attemptDisabledStep,
  isDisabled,
  isUnsafeExit,
  observeRejection,
  type RunState,
  type StopReason,
  takeStep,
} from './run.js';

export interface Request {
  readonly label: Label;
  /** The intended transition. Undefined for a step that the graph lacks. */
  readonly step?: SpaceStep;
}

/** Every request at this point of a run. A label has one for each target, because `expected` may choose among them. */
export function requestsAt(run: RunState, refusals: boolean): readonly Request[] {
  const { labels, stepsOf } = run.context;
  return labels.flatMap((label): readonly Request[] => {
    if (isDisabled(run, label)) return refusals ? [{ label }] : [];
    if (isUnsafeExit(run, label)) return [{ label }];
    const steps = run.candidates.flatMap(({ state }) => stepsOf(state, label));
    return [...new Map(steps.map((step) => [step.to, { label, step }])).values()];
  });
}

/** Makes a request, and judges the response. */
export async function perform(run: RunState, { label, step }: Request): Promise<StopReason> {
  if (step === undefined) return attemptDisabledStep(run, label);
  const { steps } = run;
  const stop = await takeStep(run, step);
  // Only some of the possible states enable the step. A behaviour ends at such a rejection, but a search can continue.
  return stop === 'abandoned' && run.steps === steps ? observeRejection(run, label) : stop;
}
