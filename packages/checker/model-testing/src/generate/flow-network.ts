import type { CoverageProblem } from './test-paths.js';

/**
 * An uncapacitated transshipment problem: flow must go to demand nodes, either from supply nodes or, at a cost, from
 * entry nodes. The arcs out of node `v` are those from `offsets[v]` up to `offsets[v + 1]`.
 */
export interface Network {
  readonly offsets: Int32Array;
  /** The head node of each arc, and its cost per unit of flow. */
  readonly heads: Int32Array;
  readonly costs: Uint8Array;
  /** Each node's supply and demand. At least one of the two is 0. */
  readonly supply: Int32Array;
  readonly demand: Int32Array;
  /** The entry nodes (initial states). They have unlimited supply, at a cost of 1 per unit. */
  readonly entries: readonly number[];
  /** The graph transition that each arc represents, or -1. */
  readonly steps: Int32Array;
}

/**
 * The cost of an event (one step of a behaviour); starting a behaviour costs 1. Augmenting along a simple cycle adds or
 * removes at most one behaviour, so a cost of 2 is enough to minimize events first and behaviours second.
 */
const eventCost = 2;

/**
 * The network for covering every transition. Each transition is taken once up front. A state with more outgoing than
 * incoming transitions then needs extra visits, from states with a surplus of incoming ones or from an initial state.
 */
export function transitionNetwork({ graph, sources, usable }: CoverageProblem): Network {
  const balance = new Int32Array(graph.size);
  graph.targets.forEach((to, step) => {
    if (usable[step] === 0) return;
    const from = sources[step] as number;
    balance[to] = (balance[to] as number) + 1;
    balance[from] = (balance[from] as number) - 1;
  });
  const { offsets, heads, steps } = distinctArcs({ graph, usable }, 1);
  return {
    offsets,
    heads,
    costs: new Uint8Array(heads.length).fill(eventCost),
    supply: balance.map((surplus) => Math.max(0, surplus)),
    demand: balance.map((surplus) => Math.max(0, -surplus)),
    entries: graph.initial,
    steps,
  };
}

/**
 * The network for covering every state. State `s` is split into an arrival node `2s` with demand 1 and a departure node
 * `2s + 1` with supply 1. Repeat visits to the state pass through both nodes.
 */
export function stateNetwork({ graph, paths, usable, maxLength }: CoverageProblem): Network {
  const { offsets, heads, steps } = distinctArcs({ graph, usable }, 2);
  const isRequired = (node: number): boolean => {
    const distance = paths.distances[node >> 1] as number;
    return distance >= 0 && distance <= maxLength;
  };
  const nodes = 2 * graph.size;
  return {
    offsets,
    heads,
    costs: Uint8Array.from(steps, (step) => (step < 0 ? 0 : eventCost)),
    supply: Int32Array.from({ length: nodes }, (_, node) => (node % 2 === 1 && isRequired(node) ? 1 : 0)),
    demand: Int32Array.from({ length: nodes }, (_, node) => (node % 2 === 0 && isRequired(node) ? 1 : 0)),
    entries: graph.initial.map((state) => 2 * state),
    steps,
  };
}

/**
 * Creates one arc per pair of distinct connected states; parallel transitions and self-loops are not needed. With two
 * nodes per state, each state's arcs are preceded by one from its arrival node to its departure node.
 */
function distinctArcs(
  { graph, usable }: Pick<CoverageProblem, 'graph' | 'usable'>,
  nodesPerState: 1 | 2,
): Pick<Network, 'offsets' | 'heads' | 'steps'> {
  const { size, offsets, targets } = graph;
  const [heads, steps]: [number[], number[]] = [[], []];
  const arcOffsets = new Int32Array(nodesPerState * size + 1);
  const seenFrom = new Int32Array(size).fill(-1);
  for (let state = 0; state < size; state++) {
    if (nodesPerState === 2) {
      arcOffsets[2 * state] = heads.length;
      heads.push(2 * state + 1);
      steps.push(-1);
    }
    arcOffsets[nodesPerState * (state + 1) - 1] = heads.length;
    seenFrom[state] = state;
    for (let step = offsets[state] as number; step < (offsets[state + 1] as number); step++) {
      const to = targets[step] as number;
      if (usable[step] === 0 || seenFrom[to] === state) continue;
      seenFrom[to] = state;
      heads.push(nodesPerState * to);
      steps.push(step);
    }
  }
  arcOffsets[nodesPerState * size] = heads.length;
  return { offsets: arcOffsets, heads: Int32Array.from(heads), steps: Int32Array.from(steps) };
}
