import { type Label, type StateGraph, shortestPaths } from '@synod/spec';
import { oneOf, type SpaceStep } from '@synod/state-space/internal';
import { InputError } from '@synod/tla';
import { checkOptions, type OptionKinds } from '@synod/tla/internal';
import type { SpaceBehaviour } from '../behaviour/behaviour.js';
import { coverActions } from './cover-actions.js';
import { coverStates, coverSteps } from './cover-by-flow.js';
import {
  type CoverageCriterion,
  countPath,
  countSteps,
  coverageCriteria,
  createGoals,
  type Goals,
  timesCovered,
  type UncoveredGoal,
} from './goals.js';
import {
  type CoveragePlan,
  type CoverageProblem,
  createNearestTargetSearch,
  createProblem,
  type TestPath,
  totalSteps,
} from './test-paths.js';

/**
 * Generates behaviours that together cover every action, transition or state of a graph. The total number of steps
 * ("events") is minimal where an exact solution is feasible, and is reduced heuristically otherwise. The result is
 * deterministic.
 *
 * @throws InputError if no step can be taken, or `maxLength` is not a positive integer
 */
export function generateBehaviours(graph: StateGraph, options: GenerateOptions): GeneratedSuite {
  checkOptions(options, optionKinds, 'generateBehaviours');
  const { cover, maxLength = Infinity } = options;
  if (!(maxLength >= 1) || (maxLength !== Infinity && !Number.isSafeInteger(maxLength))) {
    throw new InputError('max-length', `the maximum length must be a positive integer, got ${maxLength}`);
  }
  assertHasSteps(graph);
  const problem = createProblem(graph, shortestPaths(graph), maxLength);
  const goals = createGoals(cover, problem);
  const { testPaths, lowerBound } = planFor(cover, problem, goals);
  const pruned = pruneRedundant(
    maxLength === Infinity ? testPaths : limitLength(testPaths, goals, problem),
    goals,
  );
  const events = totalSteps(pruned);
  const uncovered = Array.from(timesCovered(goals, pruned), (count, goalId) => ({ count, goalId }))
    .filter(({ count }) => count === 0)
    .map(({ goalId }) => goals.describeUncovered(goalId));
  return {
    behaviours: toBehaviours(orderByGain(pruned, goals), graph),
    events,
    total: goals.size,
    covered: goals.size - uncovered.length,
    bound: { ...lowerBound, exact: events === lowerBound.events },
    uncovered,
  };
}

const optionKinds: OptionKinds<GenerateOptions> = {
  cover: oneOf(coverageCriteria),
  // The range has its own error code.
  maxLength: ['a positive integer', (value) => typeof value === 'number'],
};

function assertHasSteps({ initial, offsets, targets }: StateGraph): void {
  if (targets.length === 0) fail('the graph has no transitions');
  if (initial.length === 0) fail('the graph has no initial states');
  if (initial.every((state) => offsets[state] === offsets[state + 1])) {
    fail('no initial state of the graph has an outgoing transition');
  }
}

function fail(reason: string): never {
  throw new InputError('no-steps', `cannot generate behaviours: ${reason}`);
}

function planFor(cover: CoverageCriterion, problem: CoverageProblem, goals: Goals): CoveragePlan {
  switch (cover) {
    case 'actions':
      return coverActions(problem, goals.goalOfStep, goals.size);
    case 'states':
      return coverStates(problem);
    case 'steps':
      return coverSteps(problem);
  }
}

/** Converts paths to behaviours, sharing one object per transition. */
function toBehaviours(testPaths: readonly TestPath[], graph: StateGraph): readonly SpaceBehaviour[] {
  const cache: SpaceStep[] = [];
  const stepOf = (step: number): SpaceStep => {
    cache[step] ??= {
      label: graph.labels[graph.stepLabels[step] as number] as Label,
      to: graph.targets[step] as number,
    };
    return cache[step];
  };
  return testPaths.map(({ start, steps }) => ({ start, steps: steps.map(stepOf) }));
}

/**
 * Enforces the length limit without losing coverage. Long paths are truncated, and each lost goal is covered by a new
 * path: a shortest path to it, extended greedily to nearby uncovered goals.
 */
function limitLength(
  testPaths: readonly TestPath[],
  goals: Goals,
  problem: CoverageProblem,
): readonly TestPath[] {
  const { graph, paths, sources, maxLength } = problem;
  const truncated = testPaths.map(({ start, steps }) => ({ start, steps: steps.slice(0, maxLength) }));
  const counts = timesCovered(goals, truncated);
  const search = createNearestTargetSearch(problem, (step) => counts[goals.goalOfStep[step] as number] === 0);
  const extra: TestPath[] = [];
  for (const { steps } of testPaths) {
    for (const step of steps.slice(maxLength)) {
      if (counts[goals.goalOfStep[step] as number] !== 0) continue;
      const from = sources[step] as number;
      const pathSteps = [...paths.to(from), step];
      const testPath = { start: paths.start(from), steps: pathSteps };
      countPath(goals, testPath, counts, 1);
      for (;;) {
        const extension = search(
          graph.targets[pathSteps.at(-1) as number] as number,
          maxLength - pathSteps.length,
        );
        if (extension === undefined) break;
        pathSteps.push(...extension);
        countSteps(goals, extension, counts, 1);
      }
      extra.push(testPath);
    }
  }
  return [...truncated, ...extra];
}

/** Removes paths, and path suffixes, that cover only goals that are also covered elsewhere. */
function pruneRedundant(testPaths: readonly TestPath[], goals: Goals): readonly TestPath[] {
  const counts = timesCovered(goals, testPaths);
  const isRedundant = (goalId: number): boolean => goalId < 0 || (counts[goalId] as number) > 1;
  const pruned: TestPath[] = [];
  for (const testPath of testPaths) {
    countPath(goals, testPath, counts, -1);
    const isNeeded = coversNewGoal(testPath, goals, counts);
    countPath(goals, testPath, counts, 1);
    if (!isNeeded) {
      countPath(goals, testPath, counts, -1);
      continue;
    }
    const steps = [...testPath.steps];
    for (let last = steps.at(-1); last !== undefined; last = steps.at(-1)) {
      const goalId = goals.goalOfStep[last] as number;
      if (!isRedundant(goalId)) break;
      counts[goalId] = (counts[goalId] as number) - 1;
      steps.pop();
    }
    pruned.push({ start: testPath.start, steps });
  }
  return pruned;
}

/** Whether a path covers a goal that is still uncovered according to `counts`. */
function coversNewGoal(
  { start, steps }: TestPath,
  { goalOfStart, goalOfStep }: Goals,
  counts: Int32Array,
): boolean {
  const startGoal = goalOfStart(start);
  return (
    (startGoal >= 0 && counts[startGoal] === 0) ||
    steps.some((step) => counts[goalOfStep[step] as number] === 0)
  );
}

/**
 * Orders paths greedily by the number of newly covered goals. A path's gain only decreases as others are chosen, so it
 * is recomputed only when the path is the best remaining candidate (lazy greedy).
 */
function orderByGain(testPaths: readonly TestPath[], goals: Goals): readonly TestPath[] {
  const counts = new Int32Array(goals.size);
  const stamps = new Int32Array(goals.size).fill(-1);
  let stamp = 0;
  const gainOf = ({ start, steps }: TestPath): number => {
    stamp++;
    let gain = 0;
    const count = (goalId: number): void => {
      if (goalId < 0 || counts[goalId] !== 0 || stamps[goalId] === stamp) return;
      stamps[goalId] = stamp;
      gain++;
    };
    count(goals.goalOfStart(start));
    for (const step of steps) count(goals.goalOfStep[step] as number);
    return gain;
  };
  /** Paths bucketed by an upper bound on their gain. */
  const buckets: TestPath[][] = [];
  for (const testPath of testPaths.toReversed()) (buckets[gainOf(testPath)] ??= []).push(testPath);
  const ordered: TestPath[] = [];
  for (let maxGain = buckets.length - 1; maxGain >= 0; maxGain--) {
    const bucket = buckets[maxGain] ?? [];
    const demoted: TestPath[][] = [];
    for (let testPath = bucket.pop(); testPath !== undefined; testPath = bucket.pop()) {
      const gain = gainOf(testPath);
      if (gain === maxGain) {
        ordered.push(testPath);
        countPath(goals, testPath, counts, 1);
      } else (demoted[gain] ??= []).push(testPath);
    }
    demoted.forEach((moved, gain) => {
      buckets[gain] = [...moved.toReversed(), ...(buckets[gain] ?? [])];
    });
  }
  return ordered;
}

/** Options for `generateBehaviours`. */
export interface GenerateOptions {
  readonly cover: CoverageCriterion;
  /** The maximum number of steps in one behaviour. */
  readonly maxLength?: number | undefined;
}

/** Behaviours that together cover a graph, ordered by decreasing new coverage. */
export interface GeneratedSuite {
  readonly behaviours: readonly SpaceBehaviour[];
  /** The total number of steps in all behaviours. */
  readonly events: number;
  /** The number of actions, states or transitions to cover, and the number covered. */
  readonly total: number;
  readonly covered: number;
  readonly bound: GeneratedBound;
  /** The goals that are unreachable, or not reachable within `maxLength`. */
  readonly uncovered: readonly UncoveredGoal[];
}

/** A lower bound on the size of any test suite with the same coverage. */
export interface GeneratedBound {
  /** A lower bound on the total number of steps needed to cover the same goals, even without a length limit. */
  readonly events: number;
  /** The minimum number of behaviours in a suite that attains the `events` bound, if known. */
  readonly behaviours?: number;
  /** Whether the generated behaviours attain the bound on events, and so are optimal. */
  readonly exact: boolean;
}
