import type { TlaRecord, TlaValue } from '@synod/tla';
import { explainMistake } from './mistakes.js';
import { labelKey, type Step } from './specification.js';

/** Sees a disjunct of `Next`, even a disabled one, and returns whether to evaluate it. */
type Watcher = (action: string, parameters: readonly TlaValue[], formals?: readonly string[]) => boolean;

let watcher: Watcher | undefined;

/** Shows `watch` each call of `steps` during some synchronous work. */
export function watchingSteps(watch: Watcher, work: () => void): void {
  const outer = watcher;
  watcher = watch;
  try {
    work();
  } finally {
    watcher = outer;
  }
}

/**
 * Labels the states that an action yields. A transcribed `Next` calls this for each disjunct.
 *
 * @param parameters in the module's order. With `{ b, v }` instead of `[b, v]`, traces and adapters can name them
 */
export function* steps<S>(
  action: string,
  parameters: readonly TlaValue[] | TlaRecord,
  states: Iterable<S>,
): Iterable<Step<S>> {
  const isNamed = !Array.isArray(parameters);
  const values = (isNamed ? Object.values(parameters) : parameters) as readonly TlaValue[];
  if (watcher?.(action, values, isNamed ? Object.keys(parameters) : undefined) === false) return;
  try {
    for (const state of states) yield { action, parameters: values, state };
  } catch (error) {
    throw explainMistake(error, labelKey(action, values));
  }
}
