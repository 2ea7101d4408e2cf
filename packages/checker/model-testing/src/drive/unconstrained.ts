// A constraint only bounds the search: the specification still allows the steps that the state graph omits.

import type { Label } from '@synod/spec';
import { type ExtendedSpace, matches, type StateSpace } from '@synod/state-space/internal';
import { InputError, key, type TlaValue } from '@synod/tla';
import { stepLookup } from '../behaviour/by-labels.js';
import type { Steps } from '../safety.js';
import { omissions, type Path } from './hidden-variables.js';
import type { Observation } from './observer.js';

/** The states of the specification without its constraints that are consistent with a run so far. */
export interface UnconstrainedStates {
  readonly space: StateSpace;
  readonly size: number;
  readonly states: readonly number[];
  /** Whether a step is enabled in some of the states. Also true if that cannot be evaluated. */
  mayAccept(label: Label): boolean;
  /** Whether a step is disabled in some of the states. Also true if that cannot be evaluated. */
  mayReject(label: Label): boolean;
  /** The steps with a label from any of the states. Empty if they cannot be evaluated. */
  steps(label: Label): Steps;
  /** The states after a step that match an observation. Undefined if they cannot be evaluated. */
  after(label: Label, observation: Observation, hidden: readonly Path[]): UnconstrainedStates | undefined;
}

/**
 * Compiles the specification of a state graph without its constraints.
 *
 * @param labels the labels of the graph
 * @returns a function from initial states of the graph to the start of a run; undefined if the module is not known,
 * cannot be compiled or does not fit the graph
 */
export function openUnconstrained(
  graph: ExtendedSpace,
  labels: readonly Label[],
): ((starts: readonly number[]) => UnconstrainedStates) | undefined {
  const space = unlessInputError(() => graph.unconstrained?.(() => {}));
  if (space === undefined || !labels.every(({ action }) => space.actions.has(action))) return undefined;
  const keyOf = (source: StateSpace, state: number): string =>
    JSON.stringify(space.variables.map((name) => key(valueOf(source, state, name))));
  const initial = new Map(space.initial.map((state) => [keyOf(space, state), state]));
  if (!graph.initial.every((state) => initial.has(keyOf(graph, state)))) return undefined;
  return (starts) =>
    statesOf(
      space,
      starts.map((start) => initial.get(keyOf(graph, start)) as number),
    );
}

function statesOf(space: StateSpace, states: readonly number[]): UnconstrainedStates {
  const stepsOf = stepLookup(space);
  const cache = new Map<string, readonly (readonly number[])[] | undefined>();
  // A specification need not be well defined beyond its constraints.
  const successors = (label: Label): readonly (readonly number[])[] | undefined =>
    cache.getOrInsertComputed(label.key, () =>
      unlessInputError(() => states.map((state) => stepsOf(state, label).map(({ to }) => to)), 'evaluation'),
    );
  return {
    space,
    size: states.length,
    states,
    mayAccept: (label) => successors(label)?.some((targets) => targets.length > 0) ?? true,
    mayReject: (label) => successors(label)?.some((targets) => targets.length === 0) ?? true,
    steps: (label) =>
      states.flatMap((from, index) => successors(label)?.[index]?.map((to) => [from, to] as const) ?? []),
    after(label, { checks }, hidden) {
      const targets = successors(label)?.flat();
      const isMatch = (state: number): boolean =>
        checks.every(({ name, pattern }) => matches(pattern, valueOf(space, state, name))) &&
        omissions(checks, space, state, hidden).length === 0;
      return targets && statesOf(space, [...new Set(targets)].filter(isMatch));
    },
  };
}

function valueOf(space: StateSpace, state: number, variable: string): TlaValue {
  return space.values(state)[space.variables.indexOf(variable)] as TlaValue;
}

function unlessInputError<T>(work: () => T, code?: string): T | undefined {
  try {
    return work();
  } catch (error) {
    if (error instanceof InputError && (code === undefined || error.code === code)) return undefined;
    throw error;
  }
}
