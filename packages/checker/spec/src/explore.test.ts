import { describe, expect, it } from 'vitest';
import { floors, Lift } from '../test/lift.js';
import { explore } from './explore.js';
import { instantiate } from './instantiate.js';
import { depth, shortestPaths } from './shortest-paths.js';
import type { TransitionSystem } from './transition-system.js';

const lift = instantiate(Lift, floors(3));

describe('explore', () => {
  it('finds exactly the reachable states and transitions', () => {
    const { graph, states, expanded } = explore(lift);
    // 6 states: 3 floors, with the door open or closed. Door is always enabled, and with the door closed the lift can
    // go to 2 other floors.
    expect([graph.size, graph.targets.length, graph.generated, expanded]).toEqual([6, 6 + 3 * 2, 13, 6]);
    expect(states).toHaveLength(6);
    expect(states.map((state) => graph.find(lift.decode(state)))).toEqual([0, 1, 2, 3, 4, 5]);
    expect(graph.name).toBe('Lift');
    expect(graph.variables).toEqual(['floor', 'open']);
  });

  it('numbers states in breadth-first order', () => {
    const { graph } = explore(lift);
    const { distances } = shortestPaths(graph);
    expect([...distances]).toEqual([...distances].toSorted((left, right) => left - right));
    expect(graph.initial).toEqual([0]);
  });

  it('counts a duplicate initial state as generated, but stores it once', () => {
    const twice: TransitionSystem<{ readonly floor: number; readonly open: boolean }> = {
      ...lift,
      init: () => [...lift.init(), ...lift.init()],
    };
    const { graph } = explore(twice);
    expect([graph.initial.length, graph.generated]).toEqual([1, 14]);
  });

  it('stops when the state limit is exceeded, and reports how many states it expanded', () => {
    const unbounded: TransitionSystem<{ readonly n: number }> = {
      ...lift,
      variables: ['n'],
      init: () => [{ n: 0 }],
      next: ({ n }) => [{ action: 'Up', parameters: [], state: { n: n + 1 } }],
      decode: ({ n }) => [n],
      encode: undefined,
      operators: [],
      refinements: [],
      perform: () => [],
      typeCorrect: undefined,
    };
    const { graph, expanded } = explore(unbounded, { limit: 10 });
    expect([graph.size, expanded]).toEqual([11, 10]);
    expect(graph.targets.length).toBe(10);
    expect(explore(lift, { limit: 6 }).expanded).toBe(6);
  });

  it('reports progress', () => {
    const seen: number[] = [];
    explore(lift, { onProgress: (states) => seen.push(states) });
    expect(seen).toEqual([1]);
  });

  it('computes the depth as the number of BFS levels', () => {
    expect(depth(shortestPaths(explore(lift).graph))).toBe(4);
  });
});
