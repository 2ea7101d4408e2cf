import type { Label } from '@synod/spec';
import { exactPattern, type SpaceStep, type StateSpace, type StepQuery } from '@synod/state-space/internal';
import { type TlaValue, toJson } from '@synod/tla';
import { advance, behaviourReaching, type Candidate, type SpaceBehaviour } from './behaviour.js';
import { enabledSteps } from './enabled.js';

/**
 * Finds a behaviour whose steps have the given labels.
 *
 * @param labels in TLA+ syntax, such as `Phase2a(0, v1)`
 * @returns undefined if there is no such behaviour
 */
export function behaviourOf(space: StateSpace, labels: readonly string[]): SpaceBehaviour | undefined {
  return followLabels(space.initial, labels, (state, label) =>
    enabledSteps(space, state).filter((step) => step.label.key === label),
  );
}

/** Finds a behaviour with the given labels that begins in `start`. */
export function behaviourFrom(
  space: StateSpace,
  start: number,
  labels: readonly Label[],
): SpaceBehaviour | undefined {
  return followLabels([start], labels, stepLookup(space));
}

function followLabels<L>(
  starts: readonly number[],
  labels: readonly L[],
  stepsFrom: (state: number, label: L) => readonly SpaceStep[],
): SpaceBehaviour | undefined {
  let candidates: readonly Candidate[] = starts.map((state) => ({ state }));
  for (const label of labels) candidates = advance(candidates, (state) => stepsFrom(state, label));
  const [end] = candidates;
  return end && behaviourReaching(end);
}

/** Returns the transitions from a state that have a given label. */
export type StepLookup = (state: number, label: Label) => readonly SpaceStep[];

const lookupCache = new WeakMap<StateSpace, StepLookup>();

/**
 * Looks up transitions by label. The query for each label is cached, because state spaces memoize their results by
 * query object.
 *
 * @param after patterns for the variables after the step; the lookup may omit transitions that do not match them
 */
export function stepLookup(space: StateSpace, after?: StepQuery['after']): StepLookup {
  if (after !== undefined) return createStepLookup(space, after);
  const lookup = lookupCache.get(space) ?? createStepLookup(space);
  lookupCache.set(space, lookup);
  return lookup;
}

function createStepLookup(space: StateSpace, after?: StepQuery['after']): StepLookup {
  const queries = new Map<string, StepQuery>();
  return (state, label) => {
    let query = queries.get(label.key);
    if (query === undefined) {
      const { action } = label;
      query = { action, parameters: label.parameters.map(patternOfValue), after };
      queries.set(label.key, query);
    }
    // In a query, a string also matches the model value of the same name, so filter the results by exact label.
    return Array.from(space.steps(state, query)).filter((step) => step.label.key === label.key);
  };
}

function patternOfValue(value: TlaValue): ReturnType<typeof exactPattern> {
  return exactPattern(value, toJson(value));
}
