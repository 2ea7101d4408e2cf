// A graph gives each transition one label, but an event may name any definition on the step's call path.
import type { Engine } from '@synod/compiler';
import {
  type CallPath,
  type EngineStates,
  forEachSuccessor,
  withSuccessorQuery,
} from '@synod/compiler/internal';
import { once } from '../memoize.js';
import { matchesQuery } from './query.js';
import type { ExtendedSpace, SpaceStep, StateSpace } from './state-space.js';

/**
 * Lets the complete graph of a goal-directed engine answer to the definitions around its labels.
 *
 * @param states the graph's states
 */
export function withEnclosingActions(
  space: StateSpace,
  engine: Engine,
  states: EngineStates,
  paths: () => readonly CallPath[],
): ExtendedSpace {
  const inner = once(() => innerActionsOf(paths()));
  const cache = new Map<string, readonly SpaceStep[]>();
  const generate = (state: number, action: string): readonly SpaceStep[] => {
    const steps = new Map<string, SpaceStep>();
    const query = {
      action: engine.actions.findIndex(({ name }) => name === action),
      parameters: [],
      after: [],
    };
    withSuccessorQuery(query, () =>
      forEachSuccessor(engine, states.words(state).slice(0, engine.width), (id, excludedBy) => {
        const step = { label: engine.label(id), to: states.find() };
        if (excludedBy === undefined) steps.set(`${step.label.key} ${step.to}`, step);
      }),
    );
    return [...steps.values()];
  };
  return {
    ...space,
    innerActions: (action) => inner().get(action),
    steps(state, query) {
      const { action = '', after } = query;
      const labels = inner().get(action);
      // Only the query of an event has `after`. A test that requests a label means just the steps with that label.
      if (labels === undefined || (after === undefined && labels.has(action)))
        return space.steps(state, query);
      const steps = cache.getOrInsertComputed(`${state} ${action}`, () => generate(state, action));
      return steps.filter(({ label }) => matchesQuery(label, query));
    },
  };
}

/** For each definition that encloses another one, the actions that label its steps. */
function innerActionsOf(paths: readonly CallPath[]): ReadonlyMap<string, ReadonlySet<string>> {
  const inner = new Map<string, Set<string>>();
  for (const { calls, event } of paths)
    for (const { action } of calls.slice(0, -1))
      inner.getOrInsertComputed(action, () => new Set()).add(event.action);
  return new Map([...inner].filter(([action, labels]) => labels.size > 1 || !labels.has(action)));
}
