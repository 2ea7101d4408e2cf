import type { StateGraph } from '@synod/spec';
import { expect, it } from 'vitest';
import { parseGraph } from '../test/graphs.js';
import { findDeadEnd } from './dead-ends.js';

/** The state in which the graph's only variable has the given value. */
const at = (graph: StateGraph, value: number): number => graph.find([value]);

it('finds a shortest path to a state from which the goal is unreachable', () => {
  const graph = parseGraph('0 go 1', '1 go 2', '2 win 3', '1 lose 4', '4 turn 5', '5 turn 4');
  const goal = (state: number): boolean => state === at(graph, 3);
  const verdict = findDeadEnd({ graph, goal });
  expect(verdict).toMatchObject({ holds: false, deadEnds: 2, start: at(graph, 0) });
  const steps = verdict.holds ? [] : verdict.steps;
  expect(steps.map((step) => graph.labels[graph.stepLabels[step] as number]?.key)).toEqual(['go', 'lose']);
  expect(
    findDeadEnd({ graph: parseGraph('0 go 1', '1 back 0', '1 win 2'), goal: (state) => state === 2 }),
  ).toEqual({ holds: true });
});

it('reaches the goal only by allowed steps, but reaches dead ends by any step', () => {
  const graph = parseGraph('0 go 1', '0 crash 2', '2 repair 0', '2 crash 3', '3 go 1');
  const without = (...actions: readonly string[]) => ({
    graph,
    goal: (state: number) => state === at(graph, 1),
    allowed: (step: number) =>
      !actions.includes(graph.labels[graph.stepLabels[step] as number]?.action ?? ''),
  });
  expect(findDeadEnd(without('crash')).holds).toBe(true);
  // Only the state after the first crash cannot reach the goal by allowed steps.
  expect(findDeadEnd(without('crash', 'repair'))).toMatchObject({ holds: false, deadEnds: 1 });
});
