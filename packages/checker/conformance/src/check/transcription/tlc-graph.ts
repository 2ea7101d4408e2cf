import { depth, type StateGraph } from '@synod/spec';
import { InputError, type TlaValue } from '@synod/tla';
import type { Divergence } from '../../divergence.js';
import { compareGraphs } from '../sides/compare-sides.js';

/** The result of comparing TLC's state graph with that of the compiled module. */
export interface TlcComparison {
  readonly divergences: readonly Divergence[];
  /** Actions that are compared without parameters, because TLC's labels have none. */
  readonly bare: readonly string[];
  readonly depth: number;
}

/**
 * Compares the states and transitions of a compiled module with those that TLC exported for it.
 *
 * @throws InputError if the graphs have different variables
 */
export function compareWithTlc(
  exported: StateGraph,
  { graph, expanded }: { readonly graph: StateGraph; readonly expanded: number },
): TlcComparison {
  if (exported.variables.toSorted().join() !== graph.variables.toSorted().join()) {
    const message = `the export has the variables ${exported.variables.join(', ')}, and the compiled text ${graph.variables.join(', ')}`;
    throw new InputError('other-variables', message);
  }
  const bare = withoutParameters(exported, graph);
  const isSameShape = bare.size === 0 && exported.variables.join() === graph.variables.join();
  const compiled = isSameShape ? graph : adaptToTlc(graph, exported.variables, bare);
  const { divergences, paths } = compareGraphs(exported, compiled, expanded);
  return { divergences, bare: [...bare], depth: depth(paths) };
}

/** The actions that TLC labelled by name only. */
function withoutParameters(exported: StateGraph, { labels }: StateGraph): ReadonlySet<string> {
  const withParameters = new Set(
    exported.labels.flatMap(({ action, parameters }) => (parameters.length > 0 ? [action] : [])),
  );
  const named = new Set(exported.labels.map(({ action }) => action));
  const bare = labels.filter(
    ({ action, parameters }) => parameters.length > 0 && named.has(action) && !withParameters.has(action),
  );
  return new Set(bare.map(({ action }) => action));
}

/** Adapts a graph to TLC's: reorders its variables and drops the parameters of the given actions. */
function adaptToTlc(graph: StateGraph, variables: readonly string[], bare: ReadonlySet<string>): StateGraph {
  return {
    ...graph,
    variables,
    labels: graph.labels.map((label) =>
      bare.has(label.action) ? { ...label, parameters: [], key: label.action } : label,
    ),
    values: (state) => reorder(graph.values(state), graph.variables, variables),
    find: (values) => graph.find(reorder(values, variables, graph.variables)),
  };
}

/** Permutes values from one variable order to another. */
function reorder(
  values: readonly TlaValue[],
  from: readonly string[],
  to: readonly string[],
): readonly TlaValue[] {
  return to.map((name) => values[from.indexOf(name)] as TlaValue);
}
