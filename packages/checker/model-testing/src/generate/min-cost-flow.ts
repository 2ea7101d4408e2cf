import type { Network } from './flow-network.js';

/** A minimum-cost flow, with a certificate of optimality. */
export interface Flow {
  /** The flow on each arc. */
  readonly amounts: Int32Array;
  /** The flow that enters the network at each node. */
  readonly entryFlow: Int32Array;
  /**
   * A feasible dual solution: potentials are non-negative, at most 1 at entry nodes (which have unlimited supply at a
   * cost of 1 per unit), and rise along an arc by at most its cost. The sum of (demand - supply) * potential is then a
   * lower bound on the cost of any flow, and this flow attains it.
   */
  readonly potentials: Int32Array;
}

const unbounded = 0x7fff_ffff;

/**
 * Computes a minimum-cost flow by the primal-dual method: raise the potentials by the distance to the nearest unmet
 * demand, then augment along arcs with zero reduced cost (Ford and Fulkerson, Flows in Networks, 1962). Unreachable
 * demands stay unmet.
 */
export function minCostFlow(network: Network): Flow {
  const { supply, demand, heads } = network;
  const nodes = supply.length;
  const solver: Solver = {
    network,
    ...reverseIndex(network),
    remainingSupply: supply.slice(),
    remainingDemand: demand.slice(),
    amounts: new Int32Array(heads.length),
    entryFlow: new Int32Array(nodes),
    potentials: new Int32Array(nodes),
    distances: new Int32Array(nodes),
  };
  for (;;) {
    const rise = distanceToDemand(solver);
    if (rise === unbounded) break;
    if (rise > 0) {
      for (let node = 0; node < nodes; node++) {
        solver.potentials[node] =
          (solver.potentials[node] as number) + Math.min(rise, solver.distances[node] as number);
      }
    }
    augmentAll(solver);
  }
  return { amounts: solver.amounts, entryFlow: solver.entryFlow, potentials: solver.potentials };
}

interface Solver {
  readonly network: Network;
  /** The arcs into each node, and the tail node of each arc. */
  readonly incomingOffsets: Int32Array;
  readonly incoming: Int32Array;
  readonly tails: Int32Array;
  /** The remaining supply and demand. */
  readonly remainingSupply: Int32Array;
  readonly remainingDemand: Int32Array;
  readonly amounts: Int32Array;
  readonly entryFlow: Int32Array;
  readonly potentials: Int32Array;
  readonly distances: Int32Array;
}

/**
 * Returns the reduced-cost distance to the nearest unmet demand, and sets the distances of all closer nodes. An arc
 * with flow can be traversed backwards at negative cost. Uses one bucket per distance (Dial, Algorithm 360, 1969).
 */
function distanceToDemand(solver: Solver): number {
  const {
    network,
    incomingOffsets,
    incoming,
    tails,
    remainingSupply,
    remainingDemand,
    amounts,
    potentials,
    distances,
  } = solver;
  const { offsets, heads, costs, entries } = network;
  const buckets: number[][] = [];
  const reach = (node: number, distance: number): void => {
    if (distance >= (distances[node] as number)) return;
    distances[node] = distance;
    (buckets[distance] ??= []).push(node);
  };
  distances.fill(unbounded);
  remainingSupply.forEach((amount, node) => {
    if (amount > 0) reach(node, 0);
  });
  for (const node of entries) reach(node, 1 - (potentials[node] as number));
  for (let distance = 0; distance < buckets.length; distance++) {
    const bucket = buckets[distance] ?? [];
    for (let node = bucket.pop(); node !== undefined; node = bucket.pop()) {
      if (distances[node] !== distance) continue;
      if ((remainingDemand[node] as number) > 0) return distance;
      const from = distance + (potentials[node] as number);
      for (let arc = offsets[node] as number; arc < (offsets[node + 1] as number); arc++) {
        const head = heads[arc] as number;
        reach(head, from + (costs[arc] as number) - (potentials[head] as number));
      }
      for (let i = incomingOffsets[node] as number; i < (incomingOffsets[node + 1] as number); i++) {
        const arc = incoming[i] as number;
        if (amounts[arc] === 0) continue;
        const tail = tails[arc] as number;
        reach(tail, from - (costs[arc] as number) - (potentials[tail] as number));
      }
    }
  }
  return unbounded;
}

/** Augments the flow along arcs with zero reduced cost. */
function augmentAll(solver: Solver): void {
  const { network, remainingSupply, entryFlow, potentials } = solver;
  const search: PathSearch = {
    ...solver,
    cursors: new Int32Array(potentials.length),
    closed: new Uint8Array(potentials.length),
  };
  remainingSupply.forEach((amount, node) => {
    for (let rest = amount; rest > 0;) {
      const sent = augmentFrom(search, node, rest);
      if (sent === 0) break;
      rest -= sent;
      remainingSupply[node] = rest;
    }
  });
  for (const node of network.entries) {
    if (potentials[node] !== 1) continue;
    for (let sent = unbounded; sent > 0;) {
      sent = augmentFrom(search, node, unbounded);
      entryFlow[node] = (entryFlow[node] as number) + sent;
    }
  }
}

interface PathSearch extends Solver {
  /** The number of residual arcs tried at each node: forward arcs first, then backward ones. */
  readonly cursors: Int32Array;
  /** 1 for nodes on the current path and for dead ends. */
  readonly closed: Uint8Array;
}

/** Finds one augmenting path from a node to a demand, and returns the amount of flow sent along it. */
function augmentFrom(search: PathSearch, start: number, maxAmount: number): number {
  const { heads } = search.network;
  const { tails, remainingDemand, amounts, closed } = search;
  if (closed[start] === 1) return 0;
  /** The arcs of the path; `~arc` for a backward arc. */
  const path: number[] = [];
  let node = start;
  while (remainingDemand[node] === 0) {
    closed[node] = 1;
    const move = nextArc(search, node);
    if (move !== undefined) {
      path.push(move);
      node = (move >= 0 ? heads[move] : tails[~move]) as number;
      continue;
    }
    const lastMove = path.pop();
    if (lastMove === undefined) return 0;
    node = (lastMove >= 0 ? tails[lastMove] : heads[~lastMove]) as number;
  }
  const bottleneck = (rest: number, move: number): number =>
    move >= 0 ? rest : Math.min(rest, amounts[~move] as number);
  const sent = path.reduce(bottleneck, Math.min(maxAmount, remainingDemand[node] as number));
  remainingDemand[node] = (remainingDemand[node] as number) - sent;
  for (const move of path) {
    const arc = move >= 0 ? move : ~move;
    amounts[arc] = (amounts[arc] as number) + (move >= 0 ? sent : -sent);
    const from = (move >= 0 ? tails[arc] : heads[arc]) as number;
    closed[from] = 0;
    // The same arc may admit more flow.
    search.cursors[from] = (search.cursors[from] as number) - 1;
  }
  closed[start] = 0;
  return sent;
}

/** The next residual arc out of a node that has zero reduced cost and leads to an open node. */
function nextArc(
  { network, incomingOffsets, incoming, tails, amounts, potentials, cursors, closed }: PathSearch,
  node: number,
): number | undefined {
  const { offsets, heads, costs } = network;
  const begin = offsets[node] as number;
  const forwardCount = (offsets[node + 1] as number) - begin;
  const incomingStart = incomingOffsets[node] as number;
  const arcCount = forwardCount + (incomingOffsets[node + 1] as number) - incomingStart;
  const potential = potentials[node] as number;
  for (let cursor = cursors[node] as number; cursor < arcCount; cursor++) {
    const isForward = cursor < forwardCount;
    const arc = (isForward ? begin + cursor : incoming[incomingStart + cursor - forwardCount]) as number;
    if (!isForward && amounts[arc] === 0) continue;
    const to = (isForward ? heads[arc] : tails[arc]) as number;
    const cost = (isForward ? 1 : -1) * (costs[arc] as number);
    if (closed[to] === 1 || potential + cost !== potentials[to]) continue;
    cursors[node] = cursor + 1;
    return isForward ? arc : ~arc;
  }
  cursors[node] = arcCount;
  return undefined;
}

/** Indexes a network's arcs by head node. */
function reverseIndex({ offsets, heads }: Pick<Network, 'offsets' | 'heads'>): {
  readonly incomingOffsets: Int32Array;
  readonly incoming: Int32Array;
  readonly tails: Int32Array;
} {
  const nodes = offsets.length - 1;
  const [tails, incoming] = [new Int32Array(heads.length), new Int32Array(heads.length)];
  const incomingOffsets = new Int32Array(nodes + 1);
  for (const head of heads) incomingOffsets[head + 1] = (incomingOffsets[head + 1] as number) + 1;
  for (let node = 0; node < nodes; node++) {
    incomingOffsets[node + 1] = (incomingOffsets[node + 1] as number) + (incomingOffsets[node] as number);
    tails.fill(node, offsets[node], offsets[node + 1]);
  }
  const next = incomingOffsets.slice();
  heads.forEach((head, arc) => {
    incoming[next[head] as number] = arc;
    next[head] = (next[head] as number) + 1;
  });
  return { incomingOffsets, incoming, tails };
}
