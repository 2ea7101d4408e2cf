import { lower } from '@synod/compiler';
import { type ParameterRange, parameterRanges } from '@synod/compiler/internal';
import { type Label, labelKey, type StateGraph } from '@synod/spec';
import { InputError } from '@synod/tla';
import type { OpenedModule } from './module.js';

/** The steps that the next-state relation ranges over, enabled or not. */
export interface NextLabels {
  readonly labels: readonly Label[];
  /** The actions that may have other labels too. */
  readonly unenumerated: readonly { readonly action: string; readonly reason: string }[];
}

type Graph = Pick<StateGraph, 'size' | 'variables' | 'values' | 'labels'>;

/**
 * Lists the labels of a graph, in their order, and then every other label that Next ranges over if its guards are
 * ignored. A range that depends on the state, such as `\E m \in msgs`, is the union over the graph's states.
 */
export function labelsOfNext(spec: OpenedModule, graph: Graph): NextLabels {
  const ranges = rangesOf(spec, graph);
  const labels = new Map(graph.labels.map((label) => [label.key, label]));
  for (const { action, tuples } of ranges) {
    for (const parameters of tuples) {
      const key = labelKey(action, parameters);
      if (!labels.has(key)) labels.set(key, { action, parameters, key });
    }
  }
  return {
    labels: [...labels.values()],
    unenumerated: ranges.flatMap(({ action, problem }) =>
      problem === undefined ? [] : [{ action, reason: problem }],
    ),
  };
}

function rangesOf(
  { modules, root, config, formulas }: OpenedModule,
  graph: Graph,
): readonly ParameterRange[] {
  const unknown = (problem: string): readonly ParameterRange[] =>
    [...formulas.actions.keys()]
      .filter((action) => action !== formulas.nextName && !graph.labels.some(({ key }) => key === action))
      .map((action) => ({ action, tuples: [], problem }));
  if (config === undefined) return unknown('the module has no cfg file');
  try {
    return parameterRanges(lower(modules, root, config), graph);
  } catch (error) {
    // TLC can export the graph of a module that the compiler rejects.
    if (error instanceof InputError) return unknown(error.message);
    throw error;
  }
}
