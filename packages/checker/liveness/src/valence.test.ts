import type { StateGraph } from '@synod/spec';
import { expect, it } from 'vitest';
import { parseGraph } from '../test/graphs.js';
import { valenceOf } from './valence.js';

/** Computes valence. `decided` maps each value of the graph's only variable to a bitmask of the decided values. */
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

it('finds the critical states, whose next step determines the decision', () => {
  // Both decisions are possible from 0 and from 1, whose next step determines the outcome. The crash does not count as
  // a step.
  const graph = parseGraph('0 go 1', '1 left 2', '1 right 3', '1 wait 1', '1 crash 4', '4 go 0');
  expect(valenceWith(graph, { 2: 1, 3: 2 })).toEqual({
    open: [0, 1],
    critical: [1],
    answered: [],
    states: 4,
    loop: undefined,
  });
});

it('finds a cycle of multivalent states, and states in which a second decision can follow the first', () => {
  const loop = parseGraph('0 go 1', '1 back 0', '0 left 2', '1 right 3');
  expect(valenceWith(loop, { 2: 1, 3: 2 })).toMatchObject({
    open: [0, 1],
    critical: [],
    loop: { prefix: [], cycle: [expect.any(Number), expect.any(Number)] },
  });
  const doubleDecision = parseGraph('0 say 1', '1 say 2');
  expect(valenceWith(doubleDecision, { 1: 1, 2: 3 })).toMatchObject({
    open: [0, 1, 2],
    critical: [],
    answered: [1, 2],
  });
});
