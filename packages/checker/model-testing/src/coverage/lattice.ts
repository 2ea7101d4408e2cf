import type { Label, StateGraph } from '@synod/spec';

/**
 * All behaviours that a trace allows, as one graph. A cut is a prefix of the trace's partial order, and its level is
 * its number of events. A node is a (cut, state) pair, and an edge is a transition of the state graph: a hidden
 * (unrecorded) step within a cut, or an event leading to a cut of the next level. Every node and edge lies on a path
 * from an initial state to the last level, where a behaviour may end at any node.
 */
export interface Lattice {
  /** The state of each node. Nodes are sorted by cut. */
  readonly states: Int32Array;
  /** The cut of each node. Cuts are sorted by level. */
  readonly cuts: Int32Array;
  /** The nodes of cut `c` are those from `cutStarts[c]` up to `cutStarts[c + 1]`. */
  readonly cutStarts: Int32Array;
  /** The level of each cut. */
  readonly levels: Int32Array;
  /** The number of nodes in each level. */
  readonly levelSizes: Int32Array;
  /** 1 for each node that is an initial state before the first event. */
  readonly isInitial: Uint8Array;
  readonly edges: LatticeEdges;
  /** Edges grouped by source node and by target node. */
  readonly outgoing: Grouping;
  readonly incoming: Grouping;
}

/** The endpoints of each edge, and the index of its transition in the state graph (-1 for a stuttering step). */
export interface LatticeEdges {
  readonly from: Int32Array;
  readonly to: Int32Array;
  readonly step: Int32Array;
}

/** Items grouped by key: those with key `n` are in `order` from `starts[n]` up to `starts[n + 1]`. */
export interface Grouping {
  readonly starts: Int32Array;
  readonly order: Int32Array;
}

/** A lattice as built forwards from the initial states. It may contain dead ends. */
export interface UnprunedLattice {
  readonly states: Int32Array;
  readonly cuts: Int32Array;
  readonly levels: Int32Array;
  /** The first `initialCount` nodes are the initial states, before any event. */
  readonly initialCount: number;
  readonly edges: LatticeEdges;
  /** The level at which all events have been consumed. */
  readonly lastLevel: number;
}

/** Removes the nodes from which the last level is unreachable. */
export function prune(unpruned: UnprunedLattice): Lattice {
  const reachesEnd = canReachEnd(unpruned);
  const byCut = group(unpruned.cuts, unpruned.levels.length);
  const liveNodes = byCut.order.filter((node) => reachesEnd[node] === 1);
  const newIds = new Int32Array(reachesEnd.length).fill(-1);
  liveNodes.forEach((node, id) => {
    newIds[node] = id;
  });
  const cuts = liveNodes.map((node) => unpruned.cuts[node] as number);
  const levelSizes = new Int32Array(unpruned.lastLevel + 1);
  for (const cut of cuts) {
    const level = unpruned.levels[cut] as number;
    levelSizes[level] = (levelSizes[level] as number) + 1;
  }
  const edges = survivingEdges(unpruned.edges, newIds);
  return {
    states: liveNodes.map((node) => unpruned.states[node] as number),
    cuts,
    cutStarts: group(cuts, unpruned.levels.length).starts,
    levels: unpruned.levels,
    levelSizes,
    isInitial: Uint8Array.from(liveNodes, (node) => (node < unpruned.initialCount ? 1 : 0)),
    edges,
    outgoing: group(edges.from, liveNodes.length),
    incoming: group(edges.to, liveNodes.length),
  };
}

/** Keeps the edges between surviving nodes, and renumbers their endpoints. */
function survivingEdges({ from, to, step }: LatticeEdges, newIds: Int32Array): LatticeEdges {
  const survives = (edge: number): boolean =>
    (newIds[from[edge] as number] as number) >= 0 && (newIds[to[edge] as number] as number) >= 0;
  const liveEdges = Int32Array.from(from, (_, edge) => edge).filter(survives);
  return {
    from: liveEdges.map((edge) => newIds[from[edge] as number] as number),
    to: liveEdges.map((edge) => newIds[to[edge] as number] as number),
    step: liveEdges.map((edge) => step[edge] as number),
  };
}

/** For each node, 1 if the last level can be reached from it. */
function canReachEnd({ states, cuts, levels, edges, lastLevel }: UnprunedLattice): Uint8Array {
  const incoming = group(edges.to, states.length);
  const reachesEnd = new Uint8Array(states.length);
  const stack: number[] = [];
  cuts.forEach((cut, node) => {
    if (levels[cut] !== lastLevel) return;
    reachesEnd[node] = 1;
    stack.push(node);
  });
  for (let node = stack.pop(); node !== undefined; node = stack.pop()) {
    for (let i = incoming.starts[node] as number; i < (incoming.starts[node + 1] as number); i++) {
      const from = edges.from[incoming.order[i] as number] as number;
      if (reachesEnd[from] === 1) continue;
      reachesEnd[from] = 1;
      stack.push(from);
    }
  }
  return reachesEnd;
}

/** Groups indices by key with a stable counting sort. */
function group(keys: Int32Array, count: number): Grouping {
  const starts = new Int32Array(count + 1);
  for (const key of keys) starts[key + 1] = (starts[key + 1] as number) + 1;
  for (let n = 0; n < count; n++) starts[n + 1] = (starts[n + 1] as number) + (starts[n] as number);
  const next = starts.slice();
  const order = new Int32Array(keys.length);
  keys.forEach((key, item) => {
    const position = next[key] as number;
    order[position] = item;
    next[key] = position + 1;
  });
  return { starts, order };
}

/** Transitions and states by their IDs in a graph, and actions by name. */
export interface GraphSubset {
  readonly steps: ReadonlySet<number>;
  readonly states: ReadonlySet<number>;
  readonly actions: ReadonlySet<string>;
}

/** The parts of a graph that these transitions and states cover. A transition of -1 is ignored. */
export function coveredSubset(
  graph: StateGraph,
  taken: Iterable<number>,
  states: ReadonlySet<number>,
): GraphSubset {
  const steps = new Set(taken);
  steps.delete(-1);
  const actions = new Set(Array.from(steps, (step) => actionOf(graph, step)));
  // Transitions of an unlabelled graph belong to no action.
  actions.delete('');
  return { steps, states, actions };
}

export function actionOf({ labels, stepLabels }: StateGraph, step: number): string {
  return (labels[stepLabels[step] as number] as Label).action;
}

/** The coverage of one arbitrary behaviour of a lattice. It is a superset of the parts that every behaviour covers. */
export function coverageOfOneBehaviour(lattice: Lattice, graph: StateGraph): GraphSubset {
  const { states, cuts, levels, levelSizes, isInitial, edges } = lattice;
  const steps = new Set<number>();
  let node = isInitial.indexOf(1);
  const visited = new Set([states[node] as number]);
  while ((levels[cuts[node] as number] as number) < levelSizes.length - 1) {
    for (const edge of pathToNextLevel(lattice, node)) {
      steps.add(edges.step[edge] as number);
      node = edges.to[edge] as number;
      visited.add(states[node] as number);
    }
  }
  return coveredSubset(graph, steps, visited);
}

/** A shortest path from a node to the next level: hidden steps, then one event. */
function pathToNextLevel({ cuts, edges, outgoing }: Lattice, start: number): readonly number[] {
  const paths = new Map<number, readonly number[]>([[start, []]]);
  for (const [node, path] of paths) {
    const out = outgoing.order.subarray(outgoing.starts[node], outgoing.starts[node + 1]);
    const event = out.find((edge) => cuts[edges.to[edge] as number] !== cuts[node]);
    if (event !== undefined) return [...path, event];
    for (const edge of out) {
      const to = edges.to[edge] as number;
      if (!paths.has(to)) paths.set(to, [...path, edge]);
    }
  }
  throw new Error('no event is reachable from this lattice node');
}
