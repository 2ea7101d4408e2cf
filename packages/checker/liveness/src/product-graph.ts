import { InputError } from '@synod/tla';
import type { Predicate, Steps } from './predicates.js';
import { createSearchTree } from './search-tree.js';
import type { Tableau } from './tableau.js';

/** A tableau node with its predicates compiled. */
export interface CompiledNode {
  readonly invariant: Predicate;
  readonly transitions: readonly { readonly when: Predicate; readonly to: number }[];
}

/** The reachable part of the product of a state graph and a tableau. */
export interface ProductGraph {
  /** The states in which a behaviour can stay in a tableau node, in breadth-first order. */
  readonly statesIn: (tableauNode: number) => Int32Array;
  /** A shortest path to one of them. */
  readonly path: (
    tableauNode: number,
    state: number,
  ) => { readonly start: number; readonly steps: readonly number[] };
}

/**
 * Explores the product breadth first. A behaviour can move to another tableau node without taking a step, because TLA+
 * formulas are invariant under stuttering.
 *
 * @param start the predicate that initial states must satisfy
 */
export function exploreProduct(
  graph: Steps,
  nodes: readonly CompiledNode[],
  initialCount: Tableau['initialCount'],
  start: Predicate,
): ProductGraph {
  const { size, offsets, targets } = graph;
  if (size * nodes.length >= 2 ** 31)
    throw new InputError(
      'liveness',
      "the product of the state graph and the property's tableau is too large",
    );
  const tree = createSearchTree(size * nodes.length);
  const discover = (state: number, tableauNode: number, parent: number, step: number): void => {
    const pair = tableauNode * size + state;
    if (!tree.add(pair, parent, step)) return;
    for (const { when, to } of (nodes[tableauNode] as CompiledNode).transitions) {
      if (when.holds(state, -1)) discover(state, to, pair, -1);
    }
  };
  for (const state of graph.initial) {
    if (start.holds(state, -1))
      for (let tableauNode = 0; tableauNode < initialCount; tableauNode++)
        discover(state, tableauNode, -1, -1);
  }
  for (let pair = tree.next(); pair !== -1; pair = tree.next()) {
    const tableauNode = Math.floor(pair / size);
    const from = pair - tableauNode * size;
    const { invariant, transitions } = nodes[tableauNode] as CompiledNode;
    if (!invariant.holds(from, -1)) continue;
    const leaving = transitions.filter(({ when }) => when.isAction);
    for (let step = offsets[from] as number; step < (offsets[from + 1] as number); step++) {
      const to = targets[step] as number;
      if (to === from) continue;
      if (!invariant.isAction || invariant.holds(from, step)) discover(to, tableauNode, pair, step);
      for (const move of leaving) if (move.when.holds(from, step)) discover(to, move.to, pair, step);
    }
  }
  return {
    statesIn(tableauNode) {
      const first = tableauNode * size;
      const { invariant } = nodes[tableauNode] as CompiledNode;
      const inNode = tree
        .visited()
        .filter((pair) => pair >= first && pair < first + size && invariant.holds(pair - first, -1));
      return inNode.map((pair) => pair - first);
    },
    path(tableauNode, state) {
      const { root, steps } = tree.path(tableauNode * size + state);
      return { start: root % size, steps };
    },
  };
}
