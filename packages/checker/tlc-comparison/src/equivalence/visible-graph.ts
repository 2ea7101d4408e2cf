// The graph of a model as a program without some of its variables can follow it.
import { GraphBuilder, type StateGraph } from '@synod/spec';
import { IntList } from '@synod/spec/internal';
import { didYouMean } from '@synod/state-space/internal';
import { InputError, type TlaValue } from '@synod/tla';
import { rejectOptions } from '@synod/tla/internal';

/**
 * A node is the set of the model's states that one history of events and views can lead to. Several nodes may have the
 * same view, but not those that one label leads to from one node. Without hidden variables, each state is a node.
 */
export interface VisibleGraph extends StateGraph {
  readonly hidden: readonly string[];
  /** The model's states in a node. */
  members(node: number): readonly number[];
  /** The first node with the same view. An ID that is no node is its own view. */
  viewOf(node: number): number;
  /** Whether two states of the model have the same view. */
  looksAlike(state: number, other: number): boolean;
  /** Whether only some members have this step. A program that made a hidden choice need not have it. */
  isOptional(step: number): boolean;
}

export interface HidingOptions {
  readonly hidden: readonly string[];
  readonly isRefinement: boolean;
  readonly limit: number;
}

interface Move {
  readonly from: number;
  readonly to: number;
}

/** Large nodes would exhaust memory long before their number reaches the limit. */
const maxAverageMembers = 20;

/** @throws InputError `options` */
export function checkHiddenVariables(hidden: readonly string[], variables: readonly string[]): void {
  const unknown = hidden.find((name) => !variables.includes(name));
  if (unknown !== undefined)
    rejectOptions(
      `"hiddenVariables" names ${unknown}, which is not a variable${didYouMean(unknown, variables)}. The variables are ${variables.join(', ')}.`,
    );
  if (hidden.length > 0 && variables.every((name) => hidden.includes(name)))
    rejectOptions(
      '"hiddenVariables" names every variable, so nothing would be compared. Keep at least one, and return it from "view".',
    );
}

/**
 * Determinizes a graph over its labels and visible values, by the subset construction.
 *
 * @throws InputError `limit`
 */
export function visibleGraph(
  model: StateGraph,
  { hidden, isRefinement, limit }: HidingOptions,
): VisibleGraph {
  if (hidden.length === 0)
    return {
      ...model,
      hidden,
      members: (node) => [node],
      viewOf: (node) => node,
      looksAlike: (state, other) => state === other,
      isOptional: () => false,
    };
  const variables = model.variables.filter((name) => !hidden.includes(name));
  const valuesOf = (state: number): readonly TlaValue[] =>
    model.values(state).filter((_, i) => variables.includes(model.variables[i] as string));
  const views = new GraphBuilder(model.name, variables);
  const viewIds = Int32Array.from({ length: model.size }, (_, state) => views.state(valuesOf(state)));
  const nodes = new NodeTable(viewIds, limit);
  const initial = Array.from(Map.groupBy(model.initial, (state) => viewIds[state]).values(), (states) =>
    nodes.add(states),
  );
  const [offsets, stepLabels, targets] = [new IntList(), new IntList(), new IntList()];
  const optional = new Set<number>();
  offsets.push(0);
  for (const members of nodes.members) {
    for (const [label, steps] of stepsByLabel(model, members)) {
      const moves = [...steps, ...ignoringMoves(members, steps, viewIds, isRefinement)];
      for (const alike of Map.groupBy(moves, ({ to }) => viewIds[to]).values()) {
        if (new Set(alike.map(({ from }) => from)).size < members.length) optional.add(targets.length);
        stepLabels.push(label);
        targets.push(nodes.add(alike.map(({ to }) => to)));
      }
    }
    offsets.push(targets.length);
  }
  return {
    ...model,
    variables,
    hidden,
    size: nodes.members.length,
    initial,
    offsets: offsets.toArray(),
    stepLabels: stepLabels.toArray(),
    targets: targets.toArray(),
    values: (node) => valuesOf(nodes.members[node]?.[0] as number),
    find: () => {
      throw new Error('a view does not determine its node');
    },
    members: (node) => nodes.members[node] ?? [],
    viewOf: (node) => nodes.views[node] ?? node,
    looksAlike: (state, other) => viewIds[state] === viewIds[other],
    isOptional: (step) => optional.has(step),
  };
}

function stepsByLabel(
  { offsets, stepLabels, targets }: StateGraph,
  members: readonly number[],
): ReadonlyMap<number, readonly Move[]> {
  const steps = new Map<number, Move[]>();
  for (const from of members)
    for (let step = offsets[from] as number; step < (offsets[from + 1] as number); step++)
      steps
        .getOrInsertComputed(stepLabels[step] as number, () => [])
        .push({ from, to: targets[step] as number });
  return steps;
}

/** An unchanged view may also mean that the program ignored the event: where it is disabled, or anywhere in a refinement. */
function ignoringMoves(
  members: readonly number[],
  steps: readonly Move[],
  viewIds: Int32Array,
  isRefinement: boolean,
): readonly Move[] {
  // Without a step that looks the same, staying at the node needs no edge.
  if (isRefinement && steps.every(({ from, to }) => viewIds[from] !== viewIds[to])) return [];
  const enabled = new Set(steps.map(({ from }) => from));
  return members.filter((from) => isRefinement || !enabled.has(from)).map((from) => ({ from, to: from }));
}

/** Numbers sets of states that have one view. */
class NodeTable {
  readonly members: (readonly number[])[] = [];
  /** By node, the first node with its view. */
  readonly views: number[] = [];
  readonly #viewIds: Int32Array;
  readonly #limit: number;
  readonly #ids = new Map<string, number>();
  readonly #firstNodes = new Map<number | undefined, number>();
  #totalMembers = 0;

  constructor(viewIds: Int32Array, limit: number) {
    this.#viewIds = viewIds;
    this.#limit = limit;
  }

  add(states: readonly number[]): number {
    const members = [...new Set(states)].toSorted((left, right) => left - right);
    return this.#ids.getOrInsertComputed(members.join(), () => {
      const node = this.members.push(members) - 1;
      this.views.push(this.#firstNodes.getOrInsertComputed(this.#viewIds[members[0] as number], () => node));
      this.#totalMembers += members.length;
      if (node < this.#limit && this.#totalMembers <= this.#limit * maxAverageMembers) return node;
      const message = `the values that the hidden variables may have form too many combinations for a limit of ${this.#limit} states. Hide fewer variables, use smaller constants, or raise "maxStates".`;
      throw new InputError('limit', message);
    });
  }
}
