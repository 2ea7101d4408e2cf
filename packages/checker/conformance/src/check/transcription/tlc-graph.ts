import { depth, type StateGraph } from '@synod/spec';
import { InputError, type TlaValue } from '@synod/tla';
import type { Divergence } from '../../divergence.js';
import { compareGraphs } from '../sides/compare-sides.js';

/** The findings of TLC for a module, beside those of its compiled text. */
export interface TlcComparison {
  readonly divergences: readonly Divergence[];
  /** Actions whose steps are compared without their parameters, as TLC has not labelled them with any. */
  readonly bare: readonly string[];
  readonly depth: number;
}

/**
 * Compares the states and steps of a compiled module with those that TLC exported of it.
 *
 * @param text its graph, and how many states of that have all their steps in it
 * @throws InputError if they have other variables
 */
export function compareWithTlc(
  found: StateGraph,
  { graph, expanded }: { readonly graph: StateGraph; readonly expanded: number },
): TlcComparison {
  if (found.variables.toSorted().join() !== graph.variables.toSorted().join()) {
    const message = `the export has the variables ${found.variables.join(', ')}, and the compiled text ${graph.variables.join(', ')}`;
    throw new InputError('other-variables', message);
  }
  const bare = withoutParameters(found, graph);
  const isAlike = bare.size === 0 && found.variables.join() === graph.variables.join();
  const text = isAlike ? graph : likeTlc(graph, found.variables, bare);
  const { divergences, paths } = compareGraphs(found, text, expanded);
  return { divergences, bare: [...bare], depth: depth(paths) };
}

/** The actions whose steps TLC has labelled with their names alone. */
function withoutParameters(found: StateGraph, { labels }: StateGraph): ReadonlySet<string> {
  const told = new Set(
    found.labels.flatMap(({ action, parameters }) => (parameters.length > 0 ? [action] : [])),
  );
  const named = new Set(found.labels.map(({ action }) => action));
  const bare = labels.filter(
    ({ action, parameters }) => parameters.length > 0 && named.has(action) && !told.has(action),
  );
  return new Set(bare.map(({ action }) => action));
}

/** The same graph with its variables in another order, and without the parameters of some actions. */
function likeTlc(graph: StateGraph, variables: readonly string[], bare: ReadonlySet<string>): StateGraph {
  return {
    ...graph,
    variables,
    labels: graph.labels.map((label) =>
      bare.has(label.action) ? { ...label, parameters: [], key: label.action } : label,
    ),
    values: (state) => ordered(graph.values(state), graph.variables, variables),
    find: (values) => graph.find(ordered(values, variables, graph.variables)),
  };
}

/** Values of variables in this order, for the same in another order. */
function ordered(
  values: readonly TlaValue[],
  from: readonly string[],
  to: readonly string[],
): readonly TlaValue[] {
  return to.map((name) => values[from.indexOf(name)] as TlaValue);
}
