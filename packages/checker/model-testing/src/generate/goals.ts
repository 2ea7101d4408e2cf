import type { Label } from '@synod/spec';
import type { CoverageProblem, TestPath } from './test-paths.js';

/** The coverage criteria: every action, every state, or every labelled transition. */
export const coverageCriteria = ['actions', 'states', 'steps'] as const;

export type CoverageCriterion = (typeof coverageCriteria)[number];

/**
 * A goal that is not covered. `needs` is the number of steps required to reach it, or undefined if it is unreachable.
 */
export type UncoveredGoal =
  | { readonly type: 'action'; readonly action: string; readonly needs: number | undefined }
  | { readonly type: 'state'; readonly state: number; readonly needs: number | undefined }
  | {
      readonly type: 'step';
      readonly from: number;
      readonly label: Label;
      readonly to: number;
      readonly needs: number | undefined;
    };

/** The coverage goals (actions, states or transitions), with IDs from 0 to `size - 1`. */
export interface Goals {
  readonly size: number;
  /** The ID of the goal that each transition covers. */
  readonly goalOfStep: Int32Array;
  /** The ID of the goal that is covered by starting in a state, or -1 if there is none. */
  readonly goalOfStart: (state: number) => number;
  /** Describes a goal that is not covered. */
  readonly describeUncovered: (goalId: number) => UncoveredGoal;
}

/** Enumerates the goals of a coverage criterion. */
export function createGoals(cover: CoverageCriterion, problem: CoverageProblem): Goals {
  switch (cover) {
    case 'actions':
      return actionGoals(problem);
    case 'states':
      return stateGoals(problem);
    case 'steps':
      return stepGoals(problem);
  }
}

function actionGoals({ graph, paths, sources }: CoverageProblem): Goals {
  const { labels, stepLabels } = graph;
  const usedLabels = new Set(stepLabels);
  const actions = [
    ...new Set(labels.filter((_, label) => usedLabels.has(label)).map(({ action }) => action)),
  ];
  const goalOfLabel = labels.map(({ action }) => actions.indexOf(action));
  const goalOfStep = stepLabels.map((label) => goalOfLabel[label] as number);
  const minSteps = new Array<number | undefined>(actions.length).fill(undefined);
  goalOfStep.forEach((action, step) => {
    const distance = paths.distances[sources[step] as number] as number;
    if (distance >= 0) minSteps[action] = Math.min(minSteps[action] ?? Infinity, distance + 1);
  });
  return {
    size: actions.length,
    goalOfStep,
    goalOfStart: () => -1,
    describeUncovered: (goalId) => ({
      type: 'action',
      action: actions[goalId] as string,
      needs: minSteps[goalId],
    }),
  };
}

function stateGoals({ graph, paths }: CoverageProblem): Goals {
  return {
    size: graph.size,
    goalOfStep: graph.targets,
    goalOfStart: (state) => state,
    describeUncovered: (state) => ({
      type: 'state',
      state,
      needs: stepsNeeded(paths.distances[state] as number, 0),
    }),
  };
}

function stepGoals({ graph, paths, sources }: CoverageProblem): Goals {
  return {
    size: graph.targets.length,
    goalOfStep: Int32Array.from(graph.targets, (_, step) => step),
    goalOfStart: () => -1,
    describeUncovered: (step) => {
      const from = sources[step] as number;
      const [label, to] = [graph.labels[graph.stepLabels[step] as number], graph.targets[step]];
      if (label === undefined || to === undefined) throw new Error(`the graph has no transition ${step}`);
      return { type: 'step', from, label, to, needs: stepsNeeded(paths.distances[from] as number, 1) };
    },
  };
}

function stepsNeeded(distance: number, extra: number): number | undefined {
  return distance < 0 ? undefined : distance + extra;
}

/** Counts how often the paths cover each goal. */
export function timesCovered(goals: Goals, testPaths: readonly TestPath[]): Int32Array {
  const counts = new Int32Array(goals.size);
  for (const testPath of testPaths) countPath(goals, testPath, counts, 1);
  return counts;
}

/** Adds `delta` to the count of each goal that a path covers. */
export function countPath(goals: Goals, { start, steps }: TestPath, counts: Int32Array, delta: number): void {
  const startGoal = goals.goalOfStart(start);
  if (startGoal >= 0) counts[startGoal] = (counts[startGoal] as number) + delta;
  countSteps(goals, steps, counts, delta);
}

/** Adds `delta` to the count of each goal that these transitions cover. */
export function countSteps(
  { goalOfStep }: Goals,
  steps: readonly number[],
  counts: Int32Array,
  delta: number,
): void {
  for (const step of steps) {
    const goalId = goalOfStep[step] as number;
    counts[goalId] = (counts[goalId] as number) + delta;
  }
}
