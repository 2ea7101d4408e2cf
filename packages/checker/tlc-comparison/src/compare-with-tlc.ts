import { depth, type StateGraph, type TransitionSystem } from '@synod/spec';
import { InputError, type TlaValue } from '@synod/tla';
import { compareGraphs, compareSides } from './compare-graphs.js';
import { compareValues } from './compare-operators.js';
import type { Divergence, Side } from './divergence.js';
import type { RefinementCheck } from './refinement.js';
import type { CompiledResult, TypeScriptResult } from './sides/result.js';
import type { TlcExport } from './sides/tlc-export.js';
import { exploreTypeScript } from './sides/typescript.js';

/** The result of a comparison: how much was compared, and every difference found. */
export interface Verdict {
  readonly module: string;
  readonly conforms: boolean;
  /** What was compared: TLC's export (`expected`), the `compiled` TLA+ and the TypeScript specification (`actual`). */
  readonly sides: readonly Side[];
  /** The numbers of states and labelled transitions in TLC's graph, and its depth in BFS levels. */
  readonly states: number;
  readonly steps: number;
  readonly depth: number;
  /**
   * `count` is the number of operators compared, and `values` the number of evaluations: one per state and argument
   * tuple.
   */
  readonly operators: { readonly count: number; readonly values: number };
  readonly invariants: readonly string[];
  readonly refinements: readonly Omit<RefinementCheck, 'divergence'>[];
  readonly divergences: readonly Divergence[];
}

/** Options for `check`. */
export interface CheckOptions {
  /** Do not require initial states to map to abstract initial states. */
  readonly startsAnywhere?: boolean;
}

/**
 * Checks a TypeScript specification against TLC's export of the same model. Both must have the same initial states,
 * states, labelled transitions and operator values. All invariants must hold, and every transition must be a transition
 * or a stuttering step of each abstract specification. See "What conforms means" in ARCHITECTURE.md.
 */
export function check<S>(
  system: TransitionSystem<S>,
  expected: TlcExport,
  options: CheckOptions = {},
): Verdict {
  const { startsAnywhere = false } = options;
  const typescript = exploreTypeScript(system, { expected: expected.graph.size, startsAnywhere });
  return compareResults(system, expected, typescript);
}

/** Compares the results of the TypeScript and compiled specifications with TLC's export and with each other. */
export function compareResults(
  { name, invariants }: Pick<TransitionSystem, 'name' | 'invariants'>,
  expected: TlcExport,
  typescript: TypeScriptResult,
  compiled?: CompiledResult,
): Verdict {
  const otherSides = [
    ...(compiled === undefined ? [] : [{ side: 'compiled' as const, ...compiled }]),
    { side: 'actual' as const, ...typescript },
  ];
  const { divergences: graphDivergences, localIds, paths } = compareSides(expected.graph, otherSides);
  const operatorDivergences = compareValues(
    expected.graph,
    paths,
    expected.operators,
    otherSides.map((other, i) => ({ ...other, localIds: localIds[i] as Int32Array })),
  );
  const divergences: readonly Divergence[] = [
    ...graphDivergences,
    ...operatorDivergences,
    ...typescript.invariants,
    ...typescript.refinements.flatMap(({ divergence }) => (divergence ? [divergence] : [])),
    ...(compiled?.broken ?? []),
  ];
  const { operators } = typescript;
  return {
    module: name,
    conforms: divergences.length === 0,
    sides: compiled === undefined ? ['expected', 'actual'] : ['expected', 'compiled', 'actual'],
    states: expected.graph.size,
    steps: expected.graph.targets.length,
    depth: depth(paths),
    operators: {
      count: operators.signatures.length,
      values: operators.arguments.reduce((sum, count) => sum + count, 0) * expected.graph.size,
    },
    invariants,
    refinements: typescript.refinements.map(({ divergence: _, ...counts }) => counts),
    divergences,
  };
}

/** The result of comparing TLC's state graph with that of the compiled module. */
export interface TlcComparison {
  readonly divergences: readonly Divergence[];
  /** Actions that are compared without parameters, because TLC's labels have none. */
  readonly unparameterizedActions: readonly string[];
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
    const message = `the export has the variables ${exported.variables.join(', ')}, but the compiled specification has ${graph.variables.join(', ')}`;
    throw new InputError('other-variables', message);
  }
  const unparameterizedActions = withoutParameters(exported, graph);
  const isSameShape =
    unparameterizedActions.size === 0 && exported.variables.join() === graph.variables.join();
  const compiled = isSameShape ? graph : adaptToTlc(graph, exported.variables, unparameterizedActions);
  const { divergences, paths } = compareGraphs(exported, compiled, expanded);
  return { divergences, unparameterizedActions: [...unparameterizedActions], depth: depth(paths) };
}

/** The actions that have parameters, but that TLC labelled by name only. */
function withoutParameters(exported: StateGraph, { labels }: StateGraph): ReadonlySet<string> {
  const withParameters = new Set(
    exported.labels.flatMap(({ action, parameters }) => (parameters.length > 0 ? [action] : [])),
  );
  const exportedActions = new Set(exported.labels.map(({ action }) => action));
  const unparameterizedActions = labels.filter(
    ({ action, parameters }) =>
      parameters.length > 0 && exportedActions.has(action) && !withParameters.has(action),
  );
  return new Set(unparameterizedActions.map(({ action }) => action));
}

/** Adapts a graph to TLC's: reorders its variables and drops the parameters of the given actions. */
function adaptToTlc(
  graph: StateGraph,
  variables: readonly string[],
  unparameterizedActions: ReadonlySet<string>,
): StateGraph {
  return {
    ...graph,
    variables,
    labels: graph.labels.map((label) =>
      unparameterizedActions.has(label.action) ? { ...label, parameters: [], key: label.action } : label,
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
