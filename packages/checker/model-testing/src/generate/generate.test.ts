import { type StateGraph, shortestPaths } from '@synod/spec';
import { describe, expect, it } from 'vitest';
import { graphOf } from '../../test/small-graph.js';
import { type Network, stateNetwork, transitionNetwork } from './flow-network.js';
import { type GeneratedSuite, type GenerateOptions, generateBehaviours } from './generate.js';
import { type CoverageCriterion, coverageCriteria } from './goals.js';
import { type Flow, minCostFlow } from './min-cost-flow.js';
import { createProblem } from './test-paths.js';

/** Seeded random graphs. */
function* graphs(count: number, maxStates: number, maxEdges: number): Iterable<StateGraph> {
  let seed = 7;
  const randomBelow = (end: number): number => {
    seed = (Math.imul(seed, 1_103_515_245) + 12_345) & 0x7fff_ffff;
    return (seed >> 8) % end;
  };
  for (let i = 0; i < count; i++) {
    const states = 1 + randomBelow(maxStates);
    const initial = randomBelow(3) === 0 && states > 1 ? [0, 1] : [0];
    const edges = Array.from(
      { length: 1 + randomBelow(maxEdges) },
      () => [randomBelow(states), 'ABC'[randomBelow(3)] ?? '', randomBelow(states)] as const,
    );
    yield graphOf(states, initial, [[0, 'A', randomBelow(states)], ...edges]);
  }
}

/** Checks that the behaviours belong to the graph, and returns everything that they cover. */
function coveredGoals(
  graph: StateGraph,
  { behaviours }: GeneratedSuite,
  cover: CoverageCriterion,
): ReadonlySet<string> {
  const covered = new Set<string>();
  for (const { start, steps } of behaviours) {
    expect(graph.initial).toContain(start);
    if (cover === 'states') covered.add(`${start}`);
    let from = start;
    for (const { label, to } of steps) {
      const index = indexOf(graph, from, label.key, to);
      covered.add({ actions: label.action, states: `${to}`, steps: `${index}` }[cover]);
      from = to;
    }
  }
  return covered;
}

function indexOf(graph: StateGraph, from: number, key: string, to: number): number {
  for (let step = graph.offsets[from] ?? 0; step < (graph.offsets[from + 1] ?? 0); step++) {
    if (graph.targets[step] === to && graph.labels[graph.stepLabels[step] ?? -1]?.key === key) return step;
  }
  throw new Error(`there is no step ${key} from ${from} to ${to}`);
}

/** Finds the reachable goals and the optimal cover (fewest events, then fewest behaviours) by exhaustive search. */
function bruteForce(
  graph: StateGraph,
  cover: CoverageCriterion,
  maxLength = Infinity,
): { readonly goals: number; readonly events: number; readonly behaviours: number } {
  const goals: string[] = [];
  const bit = (name: string): number => {
    if (!goals.includes(name)) goals.push(name);
    return 1 << goals.indexOf(name);
  };
  // A search node is (state, goals covered, behaviour length). Its cost is events * 1000 + behaviours.
  const best = new Map<string, number>();
  const lists: [state: number, covered: number, length: number][][] = [];
  const reach = (state: number, covered: number, length: number, cost: number): void => {
    const name = `${state} ${covered} ${maxLength === Infinity ? '' : length}`;
    if ((best.get(name) ?? Infinity) <= cost) return;
    best.set(name, cost);
    (lists[cost] ??= []).push([state, covered, length]);
  };
  const begin = (covered: number, cost: number): void => {
    for (const state of graph.initial)
      reach(state, covered | (cover === 'states' ? bit(`${state}`) : 0), 0, cost + 1);
  };
  begin(0, 0);
  let [bestCovered, bestCost] = [0, 0];
  for (let cost = 0; cost < lists.length; cost++) {
    for (const [state, covered, length] of lists[cost] ?? []) {
      if (countBits(covered) > countBits(bestCovered)) [bestCovered, bestCost] = [covered, cost];
      begin(covered, cost);
      if (length === maxLength) continue;
      for (let step = graph.offsets[state] ?? 0; step < (graph.offsets[state + 1] ?? 0); step++) {
        const to = graph.targets[step] ?? -1;
        const action = graph.labels[graph.stepLabels[step] ?? -1]?.action ?? '';
        const goalBit = bit({ actions: action, states: `${to}`, steps: `${step}` }[cover]);
        reach(to, covered | goalBit, length + 1, cost + 1000);
      }
    }
  }
  return { goals: countBits(bestCovered), events: Math.floor(bestCost / 1000), behaviours: bestCost % 1000 };
}

function countBits(bits: number): number {
  return bits.toString(2).replaceAll('0', '').length;
}

/** Checks that a flow's potentials are dual feasible, and returns the lower bound that they prove. */
function dualBound(
  { offsets, heads, costs, supply, demand, entries }: Network,
  { potentials }: Flow,
): number {
  const potential = (node: number): number => potentials[node] ?? Number.NaN;
  expect(potentials.every((value) => value >= 0)).toBe(true);
  for (const node of entries) expect(potential(node)).toBeLessThanOrEqual(1);
  supply.forEach((_, tail) => {
    for (let arc = offsets[tail] ?? 0; arc < (offsets[tail + 1] ?? 0); arc++) {
      expect(potential(heads[arc] ?? -1)).toBeLessThanOrEqual(potential(tail) + (costs[arc] ?? 0));
    }
  });
  return supply.reduce((sum, supplied, node) => sum + ((demand[node] ?? 0) - supplied) * potential(node), 0);
}

describe('generated behaviours', () => {
  it.each(coverageCriteria)(
    'cover %s with the minimum number of events found by exhaustive search',
    (cover) => {
      let exact = 0;
      for (const graph of graphs(250, 5, 7)) {
        const generated = generateBehaviours(graph, { cover });
        const optimum = bruteForce(graph, cover);
        expect(coveredGoals(graph, generated, cover).size).toBe(optimum.goals);
        expect(generated.covered).toBe(optimum.goals);
        expect(generated.bound.events).toBeLessThanOrEqual(optimum.events);
        expect(generated.events).toBeGreaterThanOrEqual(optimum.events);
        expect(generated.bound.exact).toBe(generated.bound.events === generated.events);
        if (!generated.bound.exact) continue;
        exact++;
        expect(generated.events).toBe(optimum.events);
        if (generated.bound.behaviours === undefined) continue;
        expect(generated.bound.behaviours).toBe(optimum.behaviours);
        expect(generated.behaviours.length).toBe(optimum.behaviours);
      }
      expect(exact).toBeGreaterThanOrEqual(cover === 'states' ? 200 : 250);
    },
  );

  it.each(coverageCriteria)('cover all %s that are reachable within maxLength', (cover) => {
    for (const graph of graphs(100, 4, 5)) {
      for (const maxLength of [1, 2, 3]) {
        const generated = generateBehaviours(graph, { cover, maxLength });
        const optimum = bruteForce(graph, cover, maxLength);
        expect(coveredGoals(graph, generated, cover).size).toBe(optimum.goals);
        expect(generated.total - generated.uncovered.length).toBe(optimum.goals);
        expect(generated.behaviours.every(({ steps }) => steps.length <= maxLength)).toBe(true);
        expect(generated.bound.events).toBeLessThanOrEqual(optimum.events);
        expect(generated.events).toBeGreaterThanOrEqual(optimum.events);
      }
    }
  });

  it.each([
    ['steps', transitionNetwork],
    ['states', stateNetwork],
  ] as const)("have a lower bound for %s that the flow's potentials prove", (_, networkOf) => {
    for (const graph of graphs(60, 40, 150)) {
      const paths = shortestPaths(graph);
      if (paths.distances.includes(-1)) continue;
      const network = networkOf(createProblem(graph, paths, Infinity));
      const flow = minCostFlow(network);
      const totalCost = flow.amounts.reduce(
        (sum, amount, arc) => sum + amount * (network.costs[arc] ?? 0),
        0,
      );
      const entryUnits = flow.entryFlow.reduce((sum, amount) => sum + amount, 0);
      expect(dualBound(network, flow)).toBe(totalCost + entryUnits);
      // Without the cost of starting a behaviour, the same potentials prove the bound on events.
      const eventsOnly = { ...network, entries: [], costs: network.costs.map((cost) => cost / 2) };
      const halves = { ...flow, potentials: flow.potentials.map((potential) => Math.floor(potential / 2)) };
      expect(dualBound(eventsOnly, halves)).toBe(totalCost / 2);
    }
  });

  it('are ordered by decreasing new coverage', () => {
    for (const graph of graphs(50, 12, 40)) {
      const generated = generateBehaviours(graph, { cover: 'steps' });
      const seen = new Set<string>();
      const gains = generated.behaviours.map((behaviour) => {
        const before = seen.size;
        for (const step of coveredGoals(graph, { ...generated, behaviours: [behaviour] }, 'steps'))
          seen.add(step);
        return seen.size - before;
      });
      expect(gains).toEqual(gains.toSorted((a, b) => b - a));
    }
  });

  it('are deterministic', () => {
    for (const graph of graphs(20, 12, 40)) {
      const options: GenerateOptions = { cover: 'steps', maxLength: 6 };
      expect(generateBehaviours(graph, options)).toEqual(generateBehaviours(graph, options));
    }
  });
});
