import { GraphBuilder, type StateGraph } from '@synod/spec';
import { expect, it } from 'vitest';
import { findDeadEnd } from './always-possible.js';
import { valenceOf } from './valence.js';

/** A graph of steps such as `0 go 1`; its first state is the initial one. */
function graphOf(...steps: readonly string[]): StateGraph {
  const builder = new GraphBuilder('Small', ['at']);
  builder.initial(builder.state([0]));
  for (const step of steps) {
    const [from, action = '', to] = step.split(' ');
    builder.step(builder.state([Number(from)]), builder.label(action, []), builder.state([Number(to)]));
  }
  return builder.build();
}

/** The state in which `at` has a value. */
const at = (graph: StateGraph, value: number): number => graph.find([value]);

it('finds the shortest way to a state from which the goal is out of reach', () => {
  const graph = graphOf('0 go 1', '1 go 2', '2 win 3', '1 lose 4', '4 turn 5', '5 turn 4');
  const goal = (state: number): boolean => state === at(graph, 3);
  const verdict = findDeadEnd({ graph, goal });
  expect(verdict).toMatchObject({ holds: false, deadEnds: 2, start: at(graph, 0) });
  const steps = verdict.holds ? [] : verdict.steps;
  expect(steps.map((step) => graph.labels[graph.stepLabels[step] as number]?.key)).toEqual(['go', 'lose']);
  expect(
    findDeadEnd({ graph: graphOf('0 go 1', '1 back 0', '1 win 2'), goal: (state) => state === 2 }),
  ).toEqual({ holds: true });
});

it('goes to the goal by allowed steps alone, but takes all others on the way to a dead end', () => {
  const graph = graphOf('0 go 1', '0 crash 2', '2 repair 0', '2 crash 3', '3 go 1');
  const without = (...actions: readonly string[]) => ({
    graph,
    goal: (state: number) => state === at(graph, 1),
    allowed: (step: number) =>
      !actions.includes(graph.labels[graph.stepLabels[step] as number]?.action ?? ''),
  });
  expect(findDeadEnd(without('crash')).holds).toBe(true);
  // Only the state after the first crash has no way of its own.
  expect(findDeadEnd(without('crash', 'repair'))).toMatchObject({ holds: false, deadEnds: 1 });
});

/** Decisions by the value of `at`: 1 is red, 2 blue. */
function valenceWith(graph: StateGraph, decided: { readonly [value: number]: number }) {
  const isCrash = ({ action }: { readonly action: string }): boolean => action === 'crash';
  const valence = valenceOf({
    graph,
    decisions: 2,
    decided: (state) => decided[graph.values(state)[0] as number] ?? 0,
    isCrash,
  });
  const valuesOf = (states: readonly number[]): unknown => states.map((state) => graph.values(state)[0]);
  return {
    open: valuesOf(valence.open),
    critical: valuesOf(valence.critical),
    answered: valuesOf(valence.answered),
    states: valence.states,
    loop: valence.loop,
  };
}

it('finds the states whose next step settles the outcome', () => {
  // From 0 both are possible, from 1 too; its next step settles it. The crash is nobody's next step.
  const graph = graphOf('0 go 1', '1 left 2', '1 right 3', '1 wait 1', '1 crash 4', '4 go 0');
  expect(valenceWith(graph, { 2: 1, 3: 2 })).toEqual({
    open: [0, 1],
    critical: [1],
    answered: [],
    states: 4,
    loop: undefined,
  });
});

it('finds a loop of open states, and answers that others can follow', () => {
  const loop = graphOf('0 go 1', '1 back 0', '0 left 2', '1 right 3');
  expect(valenceWith(loop, { 2: 1, 3: 2 })).toMatchObject({
    open: [0, 1],
    critical: [],
    loop: { prefix: [], cycle: [expect.any(Number), expect.any(Number)] },
  });
  const twice = graphOf('0 say 1', '1 say 2');
  expect(valenceWith(twice, { 1: 1, 2: 3 })).toMatchObject({
    open: [0, 1, 2],
    critical: [],
    answered: [1, 2],
  });
});
