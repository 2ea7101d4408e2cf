import { stateNetwork, transitionNetwork } from './flow-network.js';
import { minCostFlow } from './min-cost-flow.js';
import { type CoveragePlan, type CoverageProblem, type TestPath, totalSteps } from './test-paths.js';

/** Covers every reachable transition with the fewest events (total steps), breaking ties by the fewest behaviours. */
export function coverSteps(problem: CoverageProblem): CoveragePlan {
  const network = transitionNetwork(problem);
  const { amounts, entryFlow } = minCostFlow(network);
  const multiplicities = Int32Array.from(problem.usable);
  network.steps.forEach((step, arc) => {
    multiplicities[step] = (multiplicities[step] as number) + (amounts[arc] as number);
  });
  const testPaths = decomposeFlow(problem, multiplicities, entryFlow);
  return { testPaths, lowerBound: { events: totalSteps(testPaths), behaviours: testPaths.length } };
}

/**
 * Covers every reachable state with few events, though not always the fewest. The minimum-cost flow gives only a lower
 * bound, because it may contain disconnected cycles, each of which needs an extra path from an initial state.
 */
export function coverStates(problem: CoverageProblem): CoveragePlan {
  const network = stateNetwork(problem);
  const { amounts, entryFlow } = minCostFlow(network);
  const multiplicities = new Int32Array(problem.usable.length);
  let [cost, startCount] = [0, 0];
  network.steps.forEach((step, arc) => {
    if (step < 0) return;
    multiplicities[step] = amounts[arc] as number;
    cost += amounts[arc] as number;
  });
  const starts = new Int32Array(problem.graph.size);
  for (const state of problem.graph.initial) startCount += starts[state] = entryFlow[2 * state] as number;
  const testPaths = decomposeFlow(problem, multiplicities, starts);
  return {
    testPaths,
    lowerBound: { events: cost, ...(testPaths.length === startCount ? { behaviours: startCount } : {}) },
  };
}

/**
 * Decomposes a flow into paths from the initial states. Each path is extended until no transition is left, and then
 * the cycles that it touches are spliced in (Hierholzer's algorithm, 1873). A cycle that no path touches gets its own
 * path, prefixed with a shortest path from an initial state.
 *
 * @param multiplicities how many times each transition must be taken
 * @param starts how many paths start in each state
 */
function decomposeFlow(
  { graph, paths }: CoverageProblem,
  multiplicities: Int32Array,
  starts: Int32Array,
): readonly TestPath[] {
  const { offsets, targets, initial } = graph;
  const remaining = multiplicities.slice();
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
  const basePaths: TestPath[] = [];
  for (const start of initial) {
    for (let i = 0; i < (starts[start] as number); i++) {
      const steps: number[] = [];
      walk(start, steps);
      basePaths.push({ start, steps });
    }
  }
  const testPaths = basePaths.map(withCycles);
  for (const state of paths.order) {
    const { steps } = withCycles({ start: state, steps: [] });
    if (steps.length > 0)
      testPaths.push({ start: paths.start(state), steps: [...paths.to(state), ...steps] });
  }
  return testPaths;
}
