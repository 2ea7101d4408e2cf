import {
  eventRanges,
  lower,
  maxTuples,
  type Naming,
  type ParameterRange,
  withEventLabels,
} from '@synod/compiler/internal';
import type { Action, Label } from '@synod/spec';
import { labelKey } from '@synod/spec/internal';
import { EvaluationError, InputError, product } from '@synod/tla';
import { stepGraphOf } from '../engine/state-graph.js';
import type { LabelledStates, NextLabels } from '../space/state-space.js';
import { compiledEngine, type OpenedModule } from './module.js';
import { outsideLabels } from './outside-labels.js';

/**
 * Lists the labels of a graph, in their order, and then every other label that Next ranges over if its guards are
 * ignored. A range that depends on the state, such as `\E m \in msgs`, is the union over the graph's states.
 */
export function labelsOfNext(spec: OpenedModule, graph: LabelledStates): NextLabels {
  return labelsNamedBy(spec, graph, 'innermost');
}

/** Like `labelsOfNext`, with the labels of `withEventLabels`. The graph may have those or the default ones. */
export function eventLabelsOfNext(spec: OpenedModule, graph: LabelledStates): NextLabels {
  return labelsNamedBy(spec, graph, 'no-helpers');
}

/** Like `labelsOfNext`, for a TypeScript specification, whose actions declare their ranges. */
export function labelsOfActions(actions: readonly Action[], graph: LabelledStates): NextLabels {
  const ranges = actions.map(({ name: action, formals }): ParameterRange => {
    const domains = formals.map(({ domain }) => domain);
    return domains.reduce((count, { length }) => count * length, 1) > maxTuples
      ? { action, tuples: [], problem: `it has more than ${maxTuples} combinations of parameters` }
      : { action, tuples: [...product(domains)], problem: undefined };
  });
  return withRanges(graph, ranges);
}

/**
 * Like `labelsOfNext`, for a graph from TLC. TLC may name a step after an enclosing definition, so a label that
 * the graph lacks may still be enabled. Labels are added only to the actions on which the graph and the module agree.
 */
export function labelsOfExport(spec: OpenedModule, file: string, graph: LabelledStates): NextLabels {
  const all = labelsOfNext(spec, graph);
  const added = without(all.labels, graph.labels);
  if (added.length === 0) return all;
  const enabled = enabledLabels(spec, file, graph.size);
  const doubtful = enabled ? [...without(graph.labels, enabled), ...without(enabled, graph.labels)] : added;
  const actions = new Set(doubtful.map(({ action }) => action));
  const reason = enabled
    ? 'the graph and the module label its steps differently'
    : 'the module cannot be explored';
  return {
    outside: () => all.outside?.().filter(({ action }) => !actions.has(action)) ?? [],
    labels: [...graph.labels, ...added.filter(({ action }) => !actions.has(action))],
    unenumerated: [...all.unenumerated, ...Array.from(actions, (action) => ({ action, reason }))],
  };
}

function without(labels: readonly Label[], others: readonly Label[]): readonly Label[] {
  const keys = new Set(others.map(({ key }) => key));
  return labels.filter(({ key }) => !keys.has(key));
}

function enabledLabels(spec: OpenedModule, file: string, limit: number): readonly Label[] | undefined {
  try {
    return stepGraphOf(compiledEngine(spec, file, false).engine, { limit }).graph.labels;
  } catch (error) {
    if (error instanceof InputError || error instanceof EvaluationError) return undefined;
    throw error;
  }
}

function withRanges(graph: LabelledStates, ranges: readonly ParameterRange[]): NextLabels {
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

function labelsNamedBy(spec: OpenedModule, graph: LabelledStates, naming: Naming): NextLabels {
  const { modules, root, config, formulas } = spec;
  const unknown = (problem: string): NextLabels => {
    const ranges = [...formulas.actions.keys()]
      .filter((action) => action !== formulas.nextName && !graph.labels.some(({ key }) => key === action))
      .map((action) => ({ action, tuples: [], problem }));
    return withRanges(graph, ranges);
  };
  if (config === undefined) return unknown('the module has no cfg file');
  try {
    const lowered = withEventLabels(lower(modules, root, config), config.events ?? naming);
    const isEvent = ({ action }: Label): boolean =>
      naming === 'innermost' || lowered.actions.some(({ name }) => name === action);
    const next = withRanges({ ...graph, labels: graph.labels.filter(isEvent) }, eventRanges(lowered, graph));
    return { ...next, outside: () => outsideLabels({ ...spec, config }, lowered, graph, next) };
  } catch (error) {
    // TLC can export the graph of a module that the compiler rejects.
    if (error instanceof InputError) return unknown(error.message);
    throw error;
  }
}
