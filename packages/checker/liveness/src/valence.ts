import { type Label, type Paths, type StateGraph, shortestPaths } from '@synod/spec';
import { createSccFinder } from '@synod/spec/internal';
import { statesReachingGoal } from './dead-ends.js';
import { SearchTree, shortestPath } from './search-tree.js';

/** The maximum number of decisions, because a set of decisions is stored in the bits of an integer. */
export const maxDecisions = 30;

/** The state graph of a consensus algorithm, for valence analysis. */
export interface ValenceProblem {
  readonly graph: StateGraph;
  /** The decisions made so far in a state, as a bit set: bit i represents decision i. */
  readonly decided: (state: number) => number;
  /** The number of possible decisions. */
  readonly decisions: number;
  /** Whether a step is a crash. Valence is computed on the graph without crashes. */
  readonly isCrash?: ((label: Label) => boolean) | undefined;
}

/** The valence of each state, in the sense of Fischer, Lynch and Paterson: the decisions that are still possible. */
export interface Valence {
  /** For each state, the bit set of the decisions that have been made or are reachable without a further crash. */
  readonly possible: Int32Array;
  /** Shortest paths to the states that are reachable without crashes. */
  readonly paths: Paths;
  /** The number of states that are reachable without crashes. */
  readonly states: number;
  /** The multivalent states, which have several possible decisions, in breadth-first order. */
  readonly open: readonly number[];
  /**
   * The multivalent states from which every non-stuttering step leads to a state with at most one possible decision.
   */
  readonly critical: readonly number[];
  /** The multivalent states in which a value is already decided, so that agreement can be violated. */
  readonly answered: readonly number[];
  /** A lasso whose cycle consists of multivalent states, if there is one. */
  readonly loop:
    | { readonly start: number; readonly prefix: readonly number[]; readonly cycle: readonly number[] }
    | undefined;
}

/** Computes the decisions that are possible from each state of a finite graph, in time linear in its size. */
export function valenceOf({ graph, decided, decisions, isCrash = () => false }: ValenceProblem): Valence {
  const crashes = Uint8Array.from(graph.labels, (label) => (isCrash(label) ? 1 : 0));
  const allowed = (step: number): boolean => crashes[graph.stepLabels[step] as number] === 0;
  const possible = new Int32Array(graph.size);
  for (let decision = 0; decision < decisions; decision++) {
    const bit = 1 << decision;
    const canReach = statesReachingGoal({ graph, goal: (state) => (decided(state) & bit) !== 0, allowed });
    for (let state = 0; state < graph.size; state++) {
      if (canReach[state] === 1) possible[state] = (possible[state] as number) | bit;
    }
  }
  const paths = shortestPaths(withoutCrashes(graph, allowed));
  const isMultivalent = (state: number): boolean => hasMultipleBits(possible[state] as number);
  const multivalent = Array.from(paths.order.filter(isMultivalent));
  const critical = multivalent.filter((state) => {
    const targets = successorsOf(graph, state, allowed);
    return targets.length > 0 && !targets.some(isMultivalent);
  });
  const decidedMultivalent = multivalent.filter((state) => decided(state) !== 0);
  const loop = findMultivalentCycle(graph, multivalent, isMultivalent, allowed);
  const stem =
    loop === undefined ? undefined : { start: paths.start(loop.entry), prefix: paths.to(loop.entry) };
  return {
    possible,
    paths,
    states: paths.order.length,
    open: multivalent,
    critical,
    answered: decidedMultivalent,
    loop: loop === undefined || stem === undefined ? undefined : { ...stem, cycle: loop.cycle },
  };
}

function hasMultipleBits(bits: number): boolean {
  return (bits & (bits - 1)) !== 0;
}

/** The same graph with the same numbering, in which crashes are stuttering steps. */
function withoutCrashes(graph: StateGraph, allowed: (step: number) => boolean): StateGraph {
  const targets = graph.targets.slice();
  for (let from = 0; from < graph.size; from++) {
    for (let step = graph.offsets[from] as number; step < (graph.offsets[from + 1] as number); step++) {
      if (!allowed(step)) targets[step] = from;
    }
  }
  return { ...graph, targets };
}

/** The successors of a state by allowed, non-stuttering steps. */
function successorsOf(
  graph: StateGraph,
  state: number,
  allowed: (step: number) => boolean,
): readonly number[] {
  const successors: number[] = [];
  for (let step = graph.offsets[state] as number; step < (graph.offsets[state + 1] as number); step++) {
    const to = graph.targets[step] as number;
    if (to !== state && allowed(step)) successors.push(to);
  }
  return successors;
}

/** A cycle of multivalent states, starting at the one that is closest to an initial state. */
function findMultivalentCycle(
  graph: StateGraph,
  multivalent: readonly number[],
  isMultivalent: (state: number) => boolean,
  allowed: (step: number) => boolean,
): { readonly entry: number; readonly cycle: readonly number[] } | undefined {
  const { states, ends } = createSccFinder(graph, allowed)(Int32Array.from(multivalent), isMultivalent);
  const component = new Int32Array(graph.size).fill(-1);
  const size = new Int32Array(ends.length);
  let first = 0;
  for (const [number, end] of ends.entries()) {
    for (const state of states.subarray(first, end)) component[state] = number;
    size[number] = end - first;
    first = end;
  }
  // An SCC of one state has no non-stuttering cycle.
  const entry = multivalent.find((state) => (size[component[state] as number] as number) > 1);
  if (entry === undefined) return undefined;
  const isAllowed = (step: number): boolean =>
    allowed(step) && component[graph.targets[step] as number] === component[entry];
  const cycle = shortestPath(graph, new SearchTree(graph.size), entry, isAllowed, (_, to) => to === entry);
  return cycle === undefined ? undefined : { entry, cycle };
}
