import type { Label } from '@synod/spec';
import type { GenerationGraph, TestPath } from './test-paths.js';

/** The coverage criteria: every action, every state, or every labelled transition. */
export const covers = ['actions', 'states', 'steps'] as const;

export type Cover = (typeof covers)[number];

/**
 * A goal that is not covered. `needs` is the number of steps required to reach it, or undefined if it is unreachable.
 */
export type Uncovered =
  | { readonly type: 'action'; readonly action: string; readonly needs: number | undefined }
  | { readonly type: 'state'; readonly state: number; readonly needs: number | undefined }
  | {
      readonly type: 'step';
      readonly from: number;
      readonly label: Label;
      readonly to: number;
      readonly needs: number | undefined;
    };

/** The numbered goals to cover: actions, states or transitions. */
export interface Goals {
  readonly size: number;
  /** The goal covered by each transition, and by starting in a state; -1 for none. */
  readonly ofStep: Int32Array;
  readonly ofStart: (state: number) => number;
  /** Describes a goal that is not covered. */
  readonly missing: (goalId: number) => Uncovered;
}

/** Numbers the goals of a coverage criterion. */
export function createGoals(cover: Cover, problem: GenerationGraph): Goals {
  switch (cover) {
    case 'actions':
      return actionGoal(problem);
    case 'states':
      return stateGoal(problem);
    case 'steps':
      return stepGoal(problem);
  }
}

function actionGoal({ graph, paths, sources }: GenerationGraph): Goals {
  const { labels, stepLabels } = graph;
  const usedLabels = new Set(stepLabels);
  const actions = [
    ...new Set(labels.filter((_, label) => usedLabels.has(label)).map(({ action }) => action)),
  ];
  const ofLabel = labels.map(({ action }) => actions.indexOf(action));
  const ofStep = stepLabels.map((label) => ofLabel[label] as number);
  const needs = new Array<number | undefined>(actions.length).fill(undefined);
  ofStep.forEach((action, step) => {
    const distance = paths.distances[sources[step] as number] as number;
    if (distance >= 0) needs[action] = Math.min(needs[action] ?? Infinity, distance + 1);
  });
  return {
    size: actions.length,
    ofStep,
    ofStart: () => -1,
    missing: (goalId) => ({ type: 'action', action: actions[goalId] as string, needs: needs[goalId] }),
  };
}

function stateGoal({ graph, paths }: GenerationGraph): Goals {
  return {
    size: graph.size,
    ofStep: graph.targets,
    ofStart: (state) => state,
    missing: (state) => ({ type: 'state', state, needs: stepsNeeded(paths.distances[state] as number, 0) }),
  };
}

function stepGoal({ graph, paths, sources }: GenerationGraph): Goals {
  return {
    size: graph.targets.length,
    ofStep: Int32Array.from(graph.targets, (_, step) => step),
    ofStart: () => -1,
    missing: (step) => {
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
export function timesCovered(goal: Goals, testPaths: readonly TestPath[]): Int32Array {
  const times = new Int32Array(goal.size);
  for (const testPath of testPaths) countPath(goal, testPath, times, 1);
  return times;
}

/** Adds `by` to the count of each goal that a path covers. */
export function countPath(goal: Goals, { start, steps }: TestPath, times: Int32Array, by: number): void {
  const startGoal = goal.ofStart(start);
  if (startGoal >= 0) times[startGoal] = (times[startGoal] as number) + by;
  countSteps(goal, steps, times, by);
}

/** Adds `by` to the count of each goal that these transitions cover. */
export function countSteps({ ofStep }: Goals, steps: readonly number[], times: Int32Array, by: number): void {
  for (const step of steps) {
    const goalId = ofStep[step] as number;
    times[goalId] = (times[goalId] as number) + by;
  }
}
