import { depth, type StateGraph, type TransitionSystem } from '@synod/spec';
import { InputError, type TlaValue } from '@synod/tla';
import { compareGraphs, compareSides } from './compare-graphs.js';
import { compareValues } from './compare-operators.js';
import type { Divergence, Side } from './divergence.js';
import type { RefinementCheck } from './refinement.js';
import type { FoundInCode, FoundInText } from './sides/result.js';
import type { TlcExport } from './sides/tlc-export.js';
import { lookAtCode } from './sides/typescript.js';

/** The extent of the comparison, and every difference found. */
export interface Verdict {
  readonly module: string;
  readonly conforms: boolean;
  /** The sides that were compared. */
  readonly sides: readonly Side[];
  /** The expected graph's states and labelled transitions, and its depth in BFS levels. */
  readonly states: number;
  readonly steps: number;
  readonly depth: number;
  /** The number of operators compared, and of values: one per state and argument tuple. */
  readonly operators: { readonly count: number; readonly values: number };
  readonly invariants: readonly string[];
  readonly refinements: readonly Omit<RefinementCheck, 'divergence'>[];
  readonly divergences: readonly Divergence[];
}

/** Options for `check`. */
export interface CheckOptions {
  /** Called periodically with a description of the current phase. */
  readonly onProgress?: (doing: string) => void;
  /** Do not require initial states to map to abstract initial states. */
  readonly startsAnywhere?: boolean;
  /** The results for the compiled specification. If given, all three sides are compared. */
  readonly text?: FoundInText;
}

/**
 * Checks a TypeScript specification against TLC's export of the same model. Both must have the same initial states,
 * states, labelled transitions and operator values. All invariants must hold, and every transition must be a transition
 * or a stuttering step of each abstract specification. See "What conforms means" in ARCHITECTURE.md.
 */
export function check<S>(
  system: TransitionSystem<S>,
  expected: TlcExport,
  { onProgress, startsAnywhere = false, text }: CheckOptions = {},
): Verdict {
  const code = lookAtCode(system, { expected: expected.graph.size, startsAnywhere, onProgress });
  onProgress?.('comparing');
  return compareFound(system, expected, code, text);
}

/** Compares the results for the TypeScript and the compiled specification with TLC's export and with each other. */
export function compareFound(
  { name, invariants }: Pick<TransitionSystem, 'name' | 'invariants'>,
  expected: TlcExport,
  code: FoundInCode,
  text?: FoundInText,
): Verdict {
  const otherSides = [
    ...(text === undefined ? [] : [{ side: 'compiled' as const, ...text }]),
    { side: 'actual' as const, ...code },
  ];
  const { divergences: differing, same, paths } = compareSides(expected.graph, otherSides);
  const values = compareValues(
    expected.graph,
    paths,
    expected.operators,
    otherSides.map((other, i) => ({ ...other, same: same[i] as Int32Array })),
  );
  const divergences: readonly Divergence[] = [
    ...differing,
    ...values,
    ...code.invariants,
    ...code.refinements.flatMap(({ divergence }) => (divergence ? [divergence] : [])),
    ...(text?.broken ?? []),
  ];
  const { operators } = code;
  return {
    module: name,
    conforms: divergences.length === 0,
    sides: text === undefined ? ['expected', 'actual'] : ['expected', 'compiled', 'actual'],
    states: expected.graph.size,
    steps: expected.graph.targets.length,
    depth: depth(paths),
    operators: {
      count: operators.signatures.length,
      values: operators.arguments.reduce((sum, count) => sum + count, 0) * expected.graph.size,
    },
    invariants,
    refinements: code.refinements.map(({ divergence: _, ...counts }) => counts),
    divergences,
  };
}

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
    const message = `the export has the variables ${exported.variables.join(', ')}, but the compiled specification has ${graph.variables.join(', ')}`;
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
  const exportedActions = new Set(exported.labels.map(({ action }) => action));
  const bare = labels.filter(
    ({ action, parameters }) =>
      parameters.length > 0 && exportedActions.has(action) && !withParameters.has(action),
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
