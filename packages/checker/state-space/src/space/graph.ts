import type { StateGraph } from '@synod/spec';
import type { TlaValue } from '@synod/tla';
import { matchesQuery } from './query.js';
import type { ActionSignature, CoarseLabels, SpaceStep, StateSpace, StepQuery } from './state-space.js';

/** Information about a graph in addition to its states and transitions. */
export interface GraphSpaceOptions extends Pick<StateSpace, 'invariants'> {
  /** Whether its labels include the actions' arguments. */
  readonly parameters: boolean;
  /** The parameter names of each action, where known. */
  readonly formals?: ReadonlyMap<string, readonly string[]>;
  /** Labels that do not identify an action, such as the empty label or the name of an enclosing formula. */
  readonly coarse?: ReadonlySet<string>;
  /** The parameterless operators, as functions of a state. */
  readonly operators?: ReadonlyMap<string, (state: number) => TlaValue>;
}

/** The state space of an explicit graph, whether exported by TLC or found by exploration. */
export function graphSpace(graph: StateGraph, options: GraphSpaceOptions): StateSpace {
  const cache = new WeakMap<StepQuery, Uint8Array>();
  const selectLabels = (query: StepQuery): Uint8Array =>
    cache.getOrInsertComputed(query, () => matchingLabelMask(graph, query));
  return {
    name: graph.name,
    variables: graph.variables,
    actions: actionSignatures(graph, options),
    coarse: coarseLabels(graph, options.coarse),
    initial: graph.initial,
    values: (state) => graph.values(state),
    *steps(state, query): Iterable<SpaceStep> {
      const mask = selectLabels(query);
      const end = graph.offsets[state + 1] as number;
      for (let step = graph.offsets[state] as number; step < end; step++) {
        const label = graph.stepLabels[step] as number;
        if (mask[label] !== 1) continue;
        yield { label: graph.labels[label] as SpaceStep['label'], to: graph.targets[step] as number };
      }
    },
    parameters: (query) => {
      const mask = selectLabels(query);
      return graph.labels.flatMap((label, i) => (mask[i] === 1 ? [label.parameters] : []));
    },
    operator: (name) => options.operators?.get(name),
    operators: options.operators && [...options.operators.keys()],
    invariants: options.invariants,
  };
}

/** For each label of a graph, 1 if it matches a query. */
export function matchingLabelMask({ labels }: Pick<StateGraph, 'labels'>, query: StepQuery): Uint8Array {
  return Uint8Array.from(labels, (label) => (matchesQuery(label, query) ? 1 : 0));
}

function coarseLabels(
  { labels, stepLabels }: StateGraph,
  coarse: ReadonlySet<string> | undefined,
): CoarseLabels | undefined {
  if (coarse === undefined || stepLabels.length === 0) return undefined;
  const coarseActions = new Set(labels.map(({ action }) => action).filter((action) => coarse.has(action)));
  return coarseActions.size === 0
    ? undefined
    : { labels: coarseActions, all: labels.every(({ action }) => coarse.has(action)) };
}

/** The actions that label transitions, plus those whose parameter names are known. */
function actionSignatures(
  graph: StateGraph,
  { parameters, formals }: GraphSpaceOptions,
): ReadonlyMap<string, ActionSignature> {
  const actions = new Map<string, ActionSignature>();
  for (const [name, names] of formals ?? []) {
    actions.set(name, { formals: names, arity: parameters ? names.length : undefined });
  }
  for (const label of graph.labels) {
    if (label.action === '') continue;
    const names = formals?.get(label.action);
    const arity = label.parameters.length;
    // Parameter names that do not fit the label's arity belong to another definition.
    const hasSameArity = !parameters || names?.length === arity;
    actions.set(label.action, {
      formals: hasSameArity ? names : undefined,
      arity: parameters ? arity : undefined,
    });
  }
  return actions;
}
