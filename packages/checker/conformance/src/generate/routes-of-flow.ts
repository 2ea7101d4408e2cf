import type { Paths, StateGraph } from '@synod/spec';

/**
 * Decomposes a flow into one path per start. Each path is extended until no transition is left, and then the cycles
 * that it touches are spliced in (Hierholzer's algorithm, 1873). A cycle that no path touches gets its own path, with a
 * shortest prefix.
 *
 * @param times how often each transition must be taken
 * @param starts how many paths start in each state
 */
export function decomposeFlow(
  { graph, paths }: GenerationGraph,
  times: Int32Array,
  starts: Int32Array,
): readonly TestPath[] {
  const { offsets, targets, initial } = graph;
  const remaining = times.slice();
  const cursors = offsets.slice(0, -1);
  const nextStep = (state: number): number => {
    const end = offsets[state + 1] as number;
    let step = cursors[state] as number;
    while (step < end && remaining[step] === 0) step++;
    cursors[state] = step;
    if (step === end) return -1;
    remaining[step] = (remaining[step] as number) - 1;
    return step;
  };
  const walk = (from: number, steps: number[]): void => {
    let state = from;
    for (let step = nextStep(state); step >= 0; step = nextStep(state)) {
      steps.push(step);
      state = targets[step] as number;
    }
  };
  const withCycles = ({ start, steps }: TestPath): TestPath => {
    const stack = [...steps];
    const reversed: number[] = [];
    for (;;) {
      walk(targets[stack.at(-1) ?? -1] ?? start, stack);
      const step = stack.pop();
      if (step === undefined) break;
      reversed.push(step);
    }
    return { start, steps: reversed.toReversed() };
  };
  const plain: TestPath[] = [];
  for (const start of initial) {
    for (let i = 0; i < (starts[start] as number); i++) {
      const steps: number[] = [];
      walk(start, steps);
      plain.push({ start, steps });
    }
  }
  const testPaths = plain.map(withCycles);
  for (const state of paths.order) {
    const { steps } = withCycles({ start: state, steps: [] });
    if (steps.length > 0)
      testPaths.push({ start: paths.start(state), steps: [...paths.to(state), ...steps] });
  }
  return testPaths;
}

/** A path in a graph: an initial state and transition indices. */
export interface TestPath {
  readonly start: number;
  readonly steps: readonly number[];
}

/** The total number of steps in the paths. */
export function countEvents(testPaths: readonly TestPath[]): number {
  return testPaths.reduce((sum, { steps }) => sum + steps.length, 0);
}

/** A graph prepared for test generation. */
export interface GenerationGraph {
  readonly graph: StateGraph;
  readonly paths: Paths;
  /** The source state of each transition. */
  readonly sources: Int32Array;
  /** 1 for each transition that is reachable within `maxLength`. */
  readonly usable: Uint8Array;
  /** The maximum length of a behaviour; Infinity if there is no limit. */
  readonly maxLength: number;
}

/** Marks the transitions that are usable within `maxLength`: those whose source state is closer than that. */
export function prepareGraph(graph: StateGraph, paths: Paths, maxLength: number): GenerationGraph {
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

/** The maximum number of states expanded in a search for a nearby uncovered goal. */
const maxExpanded = 2000;

/**
 * Returns a breadth-first search for a shortest path from a state through a target transition. It gives undefined if
 * the path would exceed the given length or the search budget.
 */
export function createNearestSearch(
  { graph, usable }: GenerationGraph,
  isTarget: (step: number) => boolean,
): (from: number, maxLength: number) => readonly number[] | undefined {
  const { offsets, targets, size } = graph;
  const seen = new Int32Array(size);
  const arrivals = new Int32Array(size);
  const parents = new Int32Array(size);
  let round = 0;
  return (from, maxLength) => {
    round++;
    seen[from] = round;
    arrivals[from] = -1;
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
          arrivals[to] = step;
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
    for (let current = state; (arrivals[current] as number) >= 0; current = parents[current] as number) {
      steps.push(arrivals[current] as number);
    }
    return steps.toReversed();
  }
}
