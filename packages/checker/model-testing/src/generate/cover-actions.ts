import {
  type CoveragePlan,
  type CoverageProblem,
  createNearestTargetSearch,
  type TestPath,
  totalSteps,
} from './test-paths.js';

/** Limits for the exact search: the number of actions, and the number of (state, action set) pairs. */
const maxExactActions = 12;
const maxExactPairs = 2 ** 23;

/**
 * Covers every reachable action with the fewest events (steps in total), breaking ties by the fewest behaviours. Falls
 * back to a greedy heuristic if there are too many states or actions.
 *
 * @param actionOfStep the action ID of each transition
 * @param actionCount the number of actions
 */
export function coverActions(
  problem: CoverageProblem,
  actionOfStep: Int32Array,
  actionCount: number,
): CoveragePlan {
  const nearest = nearestSteps(problem, actionOfStep, actionCount);
  const bits = assignBits(nearest);
  const count = bits.filter((bit) => bit >= 0).length;
  if (count <= maxExactActions && problem.graph.size * 2 ** count <= maxExactPairs) {
    const testPaths = cheapestPartition(shortestPathsByActionSet(problem, actionOfStep, bits, count), count);
    return { testPaths, lowerBound: { events: totalSteps(testPaths), behaviours: testPaths.length } };
  }
  const targetSteps = nearest.filter((step) => step >= 0);
  const farthest = Math.max(...targetSteps.map((step) => distanceTo(problem, step)));
  return {
    testPaths: coverGreedily(problem, actionOfStep, targetSteps),
    lowerBound: { events: Math.max(count, farthest) },
  };
}

/** Extends the current path to the nearest uncovered action, or starts a new path if that is shorter. */
function coverGreedily(
  problem: CoverageProblem,
  actionOfStep: Int32Array,
  targetSteps: readonly number[],
): readonly TestPath[] {
  const { graph, paths, sources, maxLength } = problem;
  const uncovered = new Set(targetSteps.map((step) => actionOfStep[step] as number));
  const search = createNearestTargetSearch(problem, (step) => uncovered.has(actionOfStep[step] as number));
  const testPaths: { start: number; steps: number[] }[] = [];
  for (const step of targetSteps.toSorted((a, b) => distanceTo(problem, a) - distanceTo(problem, b))) {
    while (uncovered.has(actionOfStep[step] as number)) {
      const last = testPaths.at(-1)?.steps;
      const budget = last && Math.min(distanceTo(problem, step), maxLength - last.length);
      const extension = last && search(graph.targets[last.at(-1) as number] as number, budget ?? 0);
      const from = sources[step] as number;
      const segment = extension ?? [...paths.to(from), step];
      if (last === undefined || extension === undefined)
        testPaths.push({ start: paths.start(from), steps: [...segment] });
      else last.push(...segment);
      for (const segmentStep of segment) uncovered.delete(actionOfStep[segmentStep] as number);
    }
  }
  return testPaths;
}

function distanceTo({ paths, sources }: CoverageProblem, step: number): number {
  return (paths.distances[sources[step] as number] as number) + 1;
}

/** For each action, its transition nearest to an initial state, or -1 if it is unreachable. */
function nearestSteps(
  { graph, paths, usable }: CoverageProblem,
  actionOfStep: Int32Array,
  actionCount: number,
): number[] {
  const nearest = new Array<number>(actionCount).fill(-1);
  for (const state of paths.order) {
    for (let step = graph.offsets[state] as number; step < (graph.offsets[state + 1] as number); step++) {
      const action = actionOfStep[step] as number;
      if (usable[step] === 1 && nearest[action] === -1) nearest[action] = step;
    }
  }
  return nearest;
}

/** Assigns a bit to each reachable action, and -1 to the others. */
function assignBits(nearest: readonly number[]): readonly number[] {
  let next = 0;
  return nearest.map((step) => (step < 0 ? -1 : next++));
}

/**
 * For each set of actions, finds a shortest path that takes all of them, if there is one, by breadth-first search over
 * (state, actions taken) pairs.
 */
function shortestPathsByActionSet(
  { graph, usable, maxLength }: CoverageProblem,
  actionOfStep: Int32Array,
  bits: readonly number[],
  count: number,
): readonly (TestPath | undefined)[] {
  const { offsets, targets, initial, size } = graph;
  const setCount = 2 ** count;
  const parentSteps = new Int32Array(size * setCount).fill(-2);
  const parents = new Int32Array(size * setCount);
  const pathBySet = new Array<TestPath | undefined>(setCount).fill(undefined);
  let missingCount = setCount;
  const pathTo = (pair: number): TestPath => {
    const steps: number[] = [];
    let current = pair;
    for (; (parentSteps[current] as number) >= 0; current = parents[current] as number)
      steps.push(parentSteps[current] as number);
    return { start: Math.floor(current / setCount), steps: steps.toReversed() };
  };
  /** Records this path for every subset of its actions that has no shorter one yet. */
  const record = (pair: number): void => {
    const all = pair % setCount;
    if (pathBySet[all] !== undefined) return;
    const testPath = pathTo(pair);
    for (let set = all; set >= 0; set = set === 0 ? -1 : (set - 1) & all) {
      if (pathBySet[set] !== undefined) continue;
      pathBySet[set] = testPath;
      missingCount--;
    }
  };
  let level = initial.map((state) => state * setCount);
  for (const pair of level) parentSteps[pair] = -1;
  for (let length = 0; level.length > 0; length++) {
    level.forEach(record);
    if (missingCount === 0 || length >= maxLength) break;
    const next: number[] = [];
    for (const pair of level) {
      const [state, set] = [Math.floor(pair / setCount), pair % setCount];
      for (let step = offsets[state] as number; step < (offsets[state + 1] as number); step++) {
        if (usable[step] === 0) continue;
        const bit = bits[actionOfStep[step] as number] as number;
        const to = (targets[step] as number) * setCount + (set | (1 << bit));
        if (parentSteps[to] !== -2) continue;
        parentSteps[to] = step;
        parents[to] = pair;
        next.push(to);
      }
    }
    level = next;
  }
  return pathBySet;
}

/** Selects paths that together take all actions, minimizing events first and then the number of paths. */
function cheapestPartition(testPaths: readonly (TestPath | undefined)[], count: number): readonly TestPath[] {
  const all = 2 ** count - 1;
  const costs = new Float64Array(all + 1).fill(Infinity);
  const parts = new Int32Array(all + 1);
  costs[0] = 0;
  // A tie-breaker: there is at most one behaviour per action, so the sum of these costs is less than one event.
  const behaviourCost = 1 / (count + 1);
  for (let set = 1; set <= all; set++) {
    const lowest = set & -set;
    for (let part = set; part > 0; part = (part - 1) & set) {
      const testPath = testPaths[part];
      if ((part & lowest) === 0 || testPath === undefined) continue;
      const cost = (costs[set ^ part] as number) + testPath.steps.length + behaviourCost;
      if (cost >= (costs[set] as number) - behaviourCost / 2) continue;
      costs[set] = cost;
      parts[set] = part;
    }
  }
  const chosen: TestPath[] = [];
  for (let set = all; set > 0; set ^= parts[set] as number)
    chosen.push(testPaths[parts[set] as number] as TestPath);
  return chosen;
}
