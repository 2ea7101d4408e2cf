// Action coverage of a model that has no complete state graph.
import type { StateGraph } from '@synod/spec';
import {
  type ExtendedSpace,
  exactPattern,
  infinityIn,
  type SpaceStep,
  type StateSpace,
} from '@synod/state-space/internal';
import { InputError, toJson } from '@synod/tla';
import { satisfiesChecks, type Validation } from '@synod/trace-validation/internal';
import { buildLattice, type EventSteps } from './build-lattice.js';
import { coveredSubset } from './lattice.js';
import { type CoverageLimits, certainlyCovered, namedActionsOf, type TraceCoverage } from './per-trace.js';

/** A graph without states or transitions. It has one label per action, and a step ID is the index of an action. */
export function actionsOnlyGraph(name: string, { variables, unbounded }: ExtendedSpace): StateGraph {
  const actions = unbounded?.actions() ?? [];
  return {
    name,
    variables,
    size: 0,
    initial: [],
    labels: actions.map((action) => ({ action, parameters: [], key: action })),
    generated: 0,
    offsets: new Int32Array(1),
    stepLabels: Int32Array.from(actions.keys()),
    targets: new Int32Array(0),
    values: () => [],
    find: () => -1,
  };
}

/**
 * Like `traceCoverage`, but only for actions.
 *
 * @param graph the result of `actionsOnlyGraph`
 */
export function actionCoverage(
  validation: Validation,
  graph: StateGraph,
  { pairs, expired = () => false }: CoverageLimits = {},
): TraceCoverage {
  const { trace, outcome, search } = validation;
  const events = trace.events.length;
  const result = (
    exact: boolean,
    taken: Iterable<string>,
    possible: Iterable<string> = [],
  ): TraceCoverage => {
    const [certain, none] = [new Set(taken), { taken: [], perhaps: [] }];
    const perhaps = [...possible].filter((action) => !certain.has(action)).toSorted();
    const actions = { taken: [...certain].toSorted(), perhaps };
    return { conforms: outcome.conforms, events, exact, steps: none, states: none, actions };
  };
  if (!outcome.conforms) return result(true, []);
  const actions = graph.labels.map(({ action }) => action);
  const named = new Set([...namedActionsOf(validation)].filter((action) => actions.includes(action)));
  const namesEveryStep =
    trace.header.hidden.every((action) => named.has(action)) &&
    search.binder.kinds.every(({ question, step }) => step === false || named.has(question?.action ?? ''));
  if (namesEveryStep || named.size === actions.length) return result(true, named);
  try {
    // Hidden steps may never end, and each may make the state larger.
    const lattice = buildLattice(
      validation,
      spaceSteps(validation, actions),
      pairs ?? 2000 + 20 * events,
      expired,
    );
    const certain = lattice && certainlyCovered(lattice, graph, named, expired);
    if (lattice === undefined || certain === undefined) return result(false, named);
    return result(true, certain.actions, coveredSubset(graph, lattice.edges.step, new Set()).actions);
  } catch (error) {
    if (infinityIn(error) === undefined && !(error instanceof InputError && error.code === 'limit'))
      throw error;
    return result(false, named);
  }
}

function spaceSteps(
  { space, trace, search: { binder } }: Validation,
  actions: readonly string[],
): EventSteps {
  const hidden = trace.header.hidden.map((name) => binder.action(name, 'hidden', trace.header.place));
  const actionsOf = createActionLookup(space, actions);
  return {
    hidden(state, visit) {
      for (const query of hidden)
        for (const step of space.steps(state, query))
          for (const id of actionsOf(state, step)) visit(id, step.to);
    },
    event(kind, state, visit) {
      const {
        question,
        steps,
        checks,
        repeats,
        step: takesStep,
      } = binder.kinds[kind] as (typeof binder.kinds)[number];
      if ((question === undefined || repeats === true) && satisfiesChecks(checks, state)) visit(-1, state);
      if (takesStep === false) return;
      for (const step of space.steps(state, steps))
        if (satisfiesChecks(checks, step.to)) for (const id of actionsOf(state, step)) visit(id, step.to);
    },
  };
}

/** An event may name a definition that only calls actions. It then covers the action that takes the same step. */
function createActionLookup(
  space: StateSpace,
  actions: readonly string[],
): (from: number, step: SpaceStep) => readonly number[] {
  const cache = new Map<string, readonly number[]>();
  return (from, { label, to }) => {
    if (actions.includes(label.action)) return [actions.indexOf(label.action)];
    return cache.getOrInsertComputed(`${from} ${to}`, () => {
      const after = space.values(to).map((value) => exactPattern(value, toJson(value)));
      const steps = Array.from(space.steps(from, { action: undefined, parameters: [], after }));
      const ids = steps.filter((step) => step.to === to).map((step) => actions.indexOf(step.label.action));
      return ids.length === 0 ? [-1] : [...new Set(ids)];
    });
  };
}
