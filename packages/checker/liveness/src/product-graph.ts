import { InputError } from '@synod/tla';
import type { GraphStructure, Predicate } from './predicates.js';
import { SearchTree } from './search-tree.js';
import type { Tableau } from './tableau.js';

/** A tableau node with its predicates compiled. */
export interface CompiledNode {
  readonly invariant: Predicate;
  readonly transitions: readonly Transition[];
}

interface Transition {
  readonly guard: Predicate;
  readonly to: number;
}

/** The reachable part of the product of a state graph and a tableau. */
export interface ProductGraph {
  /** The states in which a behaviour can stay in a tableau node, in breadth-first order. */
  readonly statesIn: (tableauNode: number) => Int32Array;
  /** A shortest path to a state in `statesIn(tableauNode)`. */
  readonly path: (
    tableauNode: number,
    state: number,
  ) => { readonly start: number; readonly steps: readonly number[] };
}

/**
 * Explores the product breadth first. A behaviour can move to another tableau node without taking a step, because TLA+
 * formulas are invariant under stuttering.
 *
 * @param initialCount the number of initial tableau nodes, which come first in `nodes`
 * @param start the predicate that initial states must satisfy
 */
export function exploreProduct(
  graph: GraphStructure,
  nodes: readonly CompiledNode[],
  initialCount: Tableau['initialCount'],
  start: Predicate,
): ProductGraph {
  const { size, initial } = graph;
  if (size * nodes.length >= 2 ** 31)
    throw new InputError(
      'liveness',
      "the product of the state graph and the property's tableau is too large",
    );
  const stepTransitions = nodes.map(({ transitions }) => transitions.filter(({ guard }) => guard.isAction));
  const tree = new SearchTree(size * nodes.length);
  const search: ProductSearch = {
    size,
    offsets: graph.offsets,
    targets: graph.targets,
    nodes,
    stepTransitions,
    tree,
  };
  for (const state of initial) {
    if (!start.holds(state, -1)) continue;
    for (let tableauNode = 0; tableauNode < initialCount; tableauNode++)
      discover(search, state, tableauNode, -1, -1);
  }
  for (let pair = tree.next(); pair !== -1; pair = tree.next()) expand(search, pair);
  return {
    statesIn: (tableauNode) =>
      statesIn(tree.visited(), tableauNode * size, size, nodes[tableauNode] as CompiledNode),
    path(tableauNode, state) {
      const { root, steps } = tree.path(tableauNode * size + state);
      return { start: root % size, steps };
    },
  };
}

/** The nodes of the tree are pairs of a tableau node and a state, numbered `tableauNode * size + state`. */
interface ProductSearch extends Omit<GraphStructure, 'initial'> {
  readonly nodes: readonly CompiledNode[];
  /** For each tableau node, the transitions whose guard is an action. */
  readonly stepTransitions: readonly (readonly Transition[])[];
  readonly tree: SearchTree;
}

function discover(
  search: ProductSearch,
  state: number,
  tableauNode: number,
  parent: number,
  step: number,
): void {
  const pair = tableauNode * search.size + state;
  if (!search.tree.add(pair, parent, step)) return;
  const { transitions } = search.nodes[tableauNode] as CompiledNode;
  for (let i = 0; i < transitions.length; i++) {
    const { guard, to } = transitions[i] as Transition;
    if (guard.holds(state, -1)) discover(search, state, to, pair, -1);
  }
}

function expand(search: ProductSearch, pair: number): void {
  const { size, offsets, targets } = search;
  const tableauNode = Math.floor(pair / size);
  const from = pair - tableauNode * size;
  const { invariant } = search.nodes[tableauNode] as CompiledNode;
  if (!invariant.holds(from, -1)) return;
  const transitions = search.stepTransitions[tableauNode] as readonly Transition[];
  for (let step = offsets[from] as number; step < (offsets[from + 1] as number); step++) {
    const to = targets[step] as number;
    if (to === from) continue;
    if (!invariant.isAction || invariant.holds(from, step)) discover(search, to, tableauNode, pair, step);
    for (let i = 0; i < transitions.length; i++) {
      const transition = transitions[i] as Transition;
      if (transition.guard.holds(from, step)) discover(search, to, transition.to, pair, step);
    }
  }
}

/**
 * The visited states of one tableau node that satisfy its invariant.
 *
 * @param first the index of the pair (tableau node, state 0)
 */
function statesIn(pairs: Int32Array, first: number, size: number, { invariant }: CompiledNode): Int32Array {
  const states = new Int32Array(size);
  let count = 0;
  for (let i = 0; i < pairs.length; i++) {
    const state = (pairs[i] as number) - first;
    if (state >= 0 && state < size && invariant.holds(state, -1)) states[count++] = state;
  }
  return states.subarray(0, count);
}
