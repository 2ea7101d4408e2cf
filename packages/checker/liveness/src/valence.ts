import { type Label, type Paths, type StateGraph, shortestPaths, splitter } from '@synod/spec';
import { withinReach } from './always-possible.js';
import { searchTree, shortestWay } from './search-tree.js';

/** More decisions than this are more than the bits of a number. */
export const mostDecisions = 30;

/** An algorithm that should decide one value. */
export interface ValenceProblem {
  readonly graph: StateGraph;
  /** The decisions made so far in a state, as bits: `1 << i` for the i-th. */
  readonly decided: (state: number) => number;
  /** How many decisions there are. */
  readonly decisions: number;
  /** Whether a step is a crash. Valence is a matter of the graph without them. */
  readonly isCrash?: ((label: Label) => boolean) | undefined;
}

/** The outcomes that an algorithm has open, and how long. */
export interface Valence {
  /** By state, the decisions that can still be made without a further crash, or have been, as bits. */
  readonly possible: Int32Array;
  /** The shortest ways to the states that are reached without crashes. */
  readonly paths: Paths;
  /** How many states there are without crashes. */
  readonly states: number;
  /** The states with several possible decisions, nearest to the start first. */
  readonly open: readonly number[];
  /** Of these, the states from which each step that changes something leaves at most one decision. */
  readonly critical: readonly number[];
  /** Of these, the states in which a decision has been made: another one may follow. */
  readonly answered: readonly number[];
  /** A way to an open state, and round from there through open states only. */
  readonly loop:
    | { readonly start: number; readonly prefix: readonly number[]; readonly cycle: readonly number[] }
    | undefined;
}

/** Marks the states of a finite graph with the decisions that are possible from them. Linear in the size of the graph. */
export function valenceOf({ graph, decided, decisions, isCrash = () => false }: ValenceProblem): Valence {
  const crashes = Uint8Array.from(graph.labels, (label) => (isCrash(label) ? 1 : 0));
  const allowed = (step: number): boolean => crashes[graph.stepLabels[step] as number] === 0;
  const possible = new Int32Array(graph.size);
  for (let decision = 0; decision < decisions; decision++) {
    const bit = 1 << decision;
    const within = withinReach({ graph, goal: (state) => (decided(state) & bit) !== 0, allowed });
    for (let state = 0; state < graph.size; state++) {
      if (within[state] === 1) possible[state] = (possible[state] as number) | bit;
    }
  }
  const paths = shortestPaths(withoutCrashes(graph, allowed));
  const isOpen = (state: number): boolean => severalBits(possible[state] as number);
  const open = Array.from(paths.order.filter(isOpen));
  const critical = open.filter((state) => {
    const targets = changed(graph, state, allowed);
    return targets.length > 0 && !targets.some(isOpen);
  });
  const answered = open.filter((state) => decided(state) !== 0);
  const loop = loopThrough(graph, open, isOpen, allowed);
  const way = loop === undefined ? undefined : { start: paths.start(loop.at), prefix: paths.to(loop.at) };
  return {
    possible,
    paths,
    states: paths.order.length,
    open,
    critical,
    answered,
    loop: loop === undefined || way === undefined ? undefined : { ...way, cycle: loop.cycle },
  };
}

function severalBits(bits: number): boolean {
  return (bits & (bits - 1)) !== 0;
}

/** The same states and steps by the same numbers, where crashes stay in their state. */
function withoutCrashes(graph: StateGraph, allowed: (step: number) => boolean): StateGraph {
  const targets = graph.targets.slice();
  for (let from = 0; from < graph.size; from++) {
    for (let step = graph.offsets[from] as number; step < (graph.offsets[from + 1] as number); step++) {
      if (!allowed(step)) targets[step] = from;
    }
  }
  return { ...graph, targets };
}

/** The other states that a state's steps lead to. */
function changed(graph: StateGraph, state: number, allowed: (step: number) => boolean): readonly number[] {
  const found: number[] = [];
  for (let step = graph.offsets[state] as number; step < (graph.offsets[state + 1] as number); step++) {
    const to = graph.targets[step] as number;
    if (to !== state && allowed(step)) found.push(to);
  }
  return found;
}

/** A cycle of open states, from the one that is nearest to the start. */
function loopThrough(
  graph: StateGraph,
  open: readonly number[],
  isOpen: (state: number) => boolean,
  allowed: (step: number) => boolean,
): { readonly at: number; readonly cycle: readonly number[] } | undefined {
  const { states, ends } = splitter(graph, allowed)(Int32Array.from(open), isOpen);
  const component = new Int32Array(graph.size).fill(-1);
  const size = new Int32Array(ends.length);
  let first = 0;
  for (const [number, end] of ends.entries()) {
    for (const state of states.subarray(first, end)) component[state] = number;
    size[number] = end - first;
    first = end;
  }
  // A component of one state has no step that changes something and comes back.
  const at = open.find((state) => (size[component[state] as number] as number) > 1);
  if (at === undefined) return undefined;
  const mayTake = (step: number): boolean =>
    allowed(step) && component[graph.targets[step] as number] === component[at];
  const cycle = shortestWay(graph, searchTree(graph.size), at, mayTake, (_, to) => to === at);
  return cycle === undefined ? undefined : { at, cycle };
}
