import type { Label, StateGraph } from '@synod/spec';
import { key } from '@synod/tla';

/** A canonical numbering of a graph's states, used when writing it. */
export interface Numbering {
  /** Maps each canonical number to the original state ID. */
  readonly order: Int32Array;
  /** Maps each original state ID to its canonical number. */
  readonly numbers: Int32Array;
  /** Each state's distance from the initial states, or -1 if it is unreachable. */
  readonly distances: Int32Array;
  /** The indices of the transitions from a state, in canonical order. */
  steps(state: number): readonly number[];
}

/**
 * Numbers the states breadth first from 0, independently of the order in the input. Initial states are sorted by their
 * canonical text. Successors are sorted by transition label, then by text. Unreachable states come last, sorted by
 * text. If no initial state is known, the file's order is kept.
 */
export function numberStates(graph: StateGraph): Numbering {
  const ranks = labelRanks(graph.labels);
  const order = new Int32Array(graph.size);
  const numbers = new Int32Array(graph.size).fill(-1);
  const distances = new Int32Array(graph.size).fill(-1);
  let end = 0;
  const add = (state: number, distance: number): void => {
    if (numbers[state] !== -1) return;
    numbers[state] = end;
    distances[state] = distance;
    order[end++] = state;
  };
  const rank = (step: number): number => ranks[graph.stepLabels[step] as number] as number;
  const steps = (state: number): number[] => {
    const first = graph.offsets[state] as number;
    const count = (graph.offsets[state + 1] as number) - first;
    return Array.from({ length: count }, (_, index) => first + index);
  };
  const isUnnumbered = (target: number): boolean => numbers[target] === -1;

  for (const state of sortByText(graph, graph.initial)) add(state, 0);
  for (let i = 0; i < end; i++) {
    const from = order[i] as number;
    const distance = (distances[from] as number) + 1;
    const toUnnumbered = steps(from)
      .filter((step) => isUnnumbered(graph.targets[step] as number))
      .toSorted((left, right) => rank(left) - rank(right));
    for (let start = 0; start < toUnnumbered.length;) {
      const label = rank(toUnnumbered[start] as number);
      let stop = start + 1;
      while (stop < toUnnumbered.length && rank(toUnnumbered[stop] as number) === label) stop++;
      const targets = toUnnumbered.slice(start, stop).map((step) => graph.targets[step] as number);
      for (const target of sortByText(graph, targets.filter(isUnnumbered))) add(target, distance);
      start = stop;
    }
  }
  const rest: number[] = [];
  for (let state = 0; state < graph.size; state++) if (isUnnumbered(state)) rest.push(state);
  for (const state of graph.initial.length > 0 ? sortByText(graph, rest) : rest) add(state, -1);
  const targetNumber = (step: number): number => numbers[graph.targets[step] as number] as number;
  return {
    order,
    numbers,
    distances,
    steps: (state) =>
      steps(state).toSorted(
        (left, right) => rank(left) - rank(right) || targetNumber(left) - targetNumber(right),
      ),
  };
}

/** Sorts states by their canonical text. */
function sortByText(graph: StateGraph, states: readonly number[]): readonly number[] {
  if (states.length < 2) return states;
  const texts = states.map((state) => ({ state, text: graph.values(state).map(key).join('\n') }));
  texts.sort((left, right) => (left.text < right.text ? -1 : left.text > right.text ? 1 : 0));
  return texts.map(({ state }) => state);
}

/** The rank of each label when sorted by text. */
function labelRanks(labels: readonly Label[]): Int32Array {
  const ranks = new Int32Array(labels.length);
  const sorted = labels
    .map(({ key: text }, label) => ({ text, label }))
    .toSorted((left, right) => (left.text < right.text ? -1 : 1));
  sorted.forEach(({ label }, rank) => {
    ranks[label] = rank;
  });
  return ranks;
}
