import { describe, expect, it } from 'vitest';
import { depth, shortestPaths } from './shortest-paths.js';
import { GraphBuilder, type StateGraph } from './state-graph.js';

/** Builds a graph with states 0, 1, 2, … and the given edges. */
function buildGraph(
  states: number,
  initial: readonly number[],
  edges: readonly [number, number][],
): StateGraph {
  const builder = new GraphBuilder('M', ['x']);
  for (let state = 0; state < states; state++) builder.state([state]);
  for (const state of initial) builder.initial(state);
  for (const [from, to] of edges) builder.step(from, builder.label('Go', [to]), to);
  return builder.build();
}

/** The states along the shortest path to `state`. */
function pathTo(graph: StateGraph, state: number): readonly number[] {
  const paths = shortestPaths(graph);
  return [paths.start(state), ...paths.to(state).map((step) => graph.targets.at(step) ?? -1)];
}

describe('shortest paths', () => {
  const diamond = buildGraph(
    6,
    [0, 4],
    [
      [0, 1],
      [0, 2],
      [1, 3],
      [2, 2],
      [3, 5],
      [4, 5],
      [5, 0],
    ],
  );

  it('have minimal length and end in the requested state', () => {
    expect([...shortestPaths(diamond).distances]).toEqual([0, 1, 1, 2, 0, 1]);
    expect(pathTo(diamond, 3)).toEqual([0, 1, 3]);
    expect(pathTo(diamond, 5)).toEqual([4, 5]);
    expect(pathTo(diamond, 4)).toEqual([4]);
  });

  it('list states by distance', () => {
    expect([...shortestPaths(diamond).order]).toEqual([0, 4, 1, 2, 5, 3]);
  });

  it('omit unreachable states', () => {
    const paths = shortestPaths(buildGraph(3, [0], [[2, 1]]));
    expect([...paths.distances]).toEqual([0, -1, -1]);
    expect([...paths.order]).toEqual([0]);
    expect(paths.to(1)).toEqual([]);
  });

  it('have depth 0 for an empty graph and depth 1 if all states are initial', () => {
    expect(depth(shortestPaths(diamond))).toBe(3);
    expect(depth(shortestPaths(buildGraph(2, [0, 1], [])))).toBe(1);
    expect(depth(shortestPaths(buildGraph(0, [], [])))).toBe(0);
  });
});
