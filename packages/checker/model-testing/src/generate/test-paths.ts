import type { Paths, StateGraph } from '@synod/spec';

/** A path in a graph: an initial state and transition indices. */
export interface TestPath {
  readonly start: number;
  readonly steps: readonly number[];
}

/** The total number of steps in the paths. */
export function totalSteps(testPaths: readonly TestPath[]): number {
  return testPaths.reduce((sum, { steps }) => sum + steps.length, 0);
}

/** A graph prepared for test generation. */
export interface CoverageProblem {
  readonly graph: StateGraph;
  /** The shortest paths from the initial states. */
  readonly paths: Paths;
  /** The source state of each transition. */
  readonly sources: Int32Array;
  /** 1 for each transition that is reachable within `maxLength`. */
  readonly usable: Uint8Array;
  /** The maximum length of a behaviour; Infinity if there is no limit. */
  readonly maxLength: number;
}

/** Marks the transitions that are usable within `maxLength`: those whose source state has a depth below it. */
export function createProblem(graph: StateGraph, paths: Paths, maxLength: number): CoverageProblem {
  const { offsets, targets, size } = graph;
  const sources = new Int32Array(targets.length);
  const usable = new Uint8Array(targets.length);
  for (let state = 0; state < size; state++) {
    const distance = paths.distances[state] as number;
    const [begin, end] = [offsets[state] as number, offsets[state + 1] as number];
    sources.fill(state, begin, end);
    if (distance >= 0 && distance < maxLength) usable.fill(1, begin, end);
  }
  return { graph, paths, sources, usable, maxLength };
}

/** The maximum number of states expanded in a search for a nearby target transition. */
const maxExpanded = 2000;

/**
 * Returns a breadth-first search for a shortest path that starts in a given state and ends with a target transition.
 * The search returns undefined if it finds none within the given length and the `maxExpanded` budget.
 */
export function createNearestTargetSearch(
  { graph, usable }: CoverageProblem,
  isTarget: (step: number) => boolean,
): (from: number, maxLength: number) => readonly number[] | undefined {
  const { offsets, targets, size } = graph;
  const seen = new Int32Array(size);
  const parentSteps = new Int32Array(size);
  const parents = new Int32Array(size);
  let round = 0;
  return (from, maxLength) => {
    round++;
    seen[from] = round;
    parentSteps[from] = -1;
    let level = [from];
    let expanded = 0;
    for (let length = 1; length <= maxLength && level.length > 0 && expanded < maxExpanded; length++) {
      const next: number[] = [];
      for (const state of level) {
        expanded++;
        for (let step = offsets[state] as number; step < (offsets[state + 1] as number); step++) {
          if (usable[step] === 0) continue;
          if (isTarget(step)) return [...stepsTo(state), step];
          const to = targets[step] as number;
          if (seen[to] === round) continue;
          seen[to] = round;
          parentSteps[to] = step;
          parents[to] = state;
          next.push(to);
        }
      }
      level = next;
    }
    return undefined;
  };

  function stepsTo(state: number): readonly number[] {
    const steps: number[] = [];
    for (let current = state; (parentSteps[current] as number) >= 0; current = parents[current] as number) {
      steps.push(parentSteps[current] as number);
    }
    return steps.toReversed();
  }
}

/** Test paths, and a lower bound on their size. */
export interface CoveragePlan {
  readonly testPaths: readonly TestPath[];
  /** The minimum number of events (steps in all paths) and, if known, the minimum number of paths with that many events. */
  readonly lowerBound: { readonly events: number; readonly behaviours?: number };
}
