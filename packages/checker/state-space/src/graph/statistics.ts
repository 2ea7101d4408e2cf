import type { StateGraph } from '@synod/spec';
import { countComponents } from '@synod/spec/internal';
import { key, type TlaValue } from '@synod/tla';
import type { ExportedGraph } from './exported-graph.js';
import { type Numbering, numberStates } from './numbering.js';

/** Statistics of a state graph. A field is null if the exported graph lacks the information to compute it. */
export interface GraphStatistics {
  readonly states: number;
  readonly initial: number | null;
  /** The number of distinct labelled transitions. The other statistics count transitions in the same way. */
  readonly steps: number | null;
  readonly selfLoops: number | null;
  /** The number of states without outgoing transitions. */
  readonly terminal: number | null;
  /** The number of breadth-first levels, counting the initial states as the first. TLC calls this depth. */
  readonly depth: number | null;
  readonly outDegree: Degree | null;
  readonly inDegree: Degree | null;
  /** The number of strongly connected components. */
  readonly components: number | null;
  /** The number of states on each level. */
  readonly levels: readonly number[] | null;
  /** The number of unreachable states. */
  readonly unreached: number | null;
  /** The number of transitions per action, in descending order. Unnamed transitions have the action `''`. */
  readonly actions: readonly { readonly action: string; readonly steps: number }[] | null;
  /** The number of distinct values of each variable. */
  readonly variables: readonly { readonly variable: string; readonly values: number }[];
}

/** The maximum and mean number of transitions per state. */
export interface Degree {
  readonly max: number;
  readonly mean: number;
}

/** Computes the statistics of a state graph. */
export function graphStatistics(
  { graph, known }: ExportedGraph,
  numbering: Numbering = numberStates(graph),
): GraphStatistics {
  const levels = known.initial && known.steps ? levelsOf(numbering) : null;
  return {
    states: graph.size,
    initial: known.initial ? graph.initial.length : null,
    ...(known.steps ? stepStatistics(graph) : noStepStatistics),
    depth: levels && levels.length,
    levels,
    unreached: levels && graph.size - levels.reduce((sum, level) => sum + level, 0),
    variables: distinctValues(graph),
  };
}

const noStepStatistics = {
  steps: null,
  selfLoops: null,
  terminal: null,
  outDegree: null,
  inDegree: null,
  components: null,
  actions: null,
};

function stepStatistics(graph: StateGraph): {
  [Field in keyof typeof noStepStatistics]: GraphStatistics[Field];
} {
  const { size, offsets, targets } = graph;
  const [outgoing, incoming] = [new Int32Array(size), new Int32Array(size)];
  let selfLoops = 0;
  for (let from = 0; from < size; from++) {
    outgoing[from] = (offsets[from + 1] as number) - (offsets[from] as number);
    for (let step = offsets[from] as number; step < (offsets[from + 1] as number); step++) {
      const to = targets[step] as number;
      incoming[to] = (incoming[to] as number) + 1;
      if (to === from) selfLoops++;
    }
  }
  const mean = targets.length / size;
  return {
    steps: targets.length,
    selfLoops,
    terminal: outgoing.reduce((count, degree) => (degree === 0 ? count + 1 : count), 0),
    outDegree: { max: maximum(outgoing), mean },
    inDegree: { max: maximum(incoming), mean },
    components: countComponents(graph),
    actions: actionsOf(graph),
  };
}

function maximum(numbers: Int32Array): number {
  return numbers.reduce((greatest, number) => Math.max(greatest, number), 0);
}

function actionsOf(graph: StateGraph): readonly { readonly action: string; readonly steps: number }[] {
  const perLabel = new Int32Array(graph.labels.length);
  for (const label of graph.stepLabels) perLabel[label] = (perLabel[label] as number) + 1;
  const steps = new Map<string, number>();
  graph.labels.forEach(({ action }, label) => {
    steps.set(action, (steps.get(action) ?? 0) + (perLabel[label] as number));
  });
  return Array.from(steps, ([action, count]) => ({ action, steps: count })).toSorted(
    (left, right) => right.steps - left.steps || (left.action < right.action ? -1 : 1),
  );
}

function levelsOf({ order, distances }: Numbering): readonly number[] {
  const levels: number[] = [];
  for (const state of order) {
    const distance = distances[state] as number;
    if (distance >= 0) levels[distance] = (levels[distance] ?? 0) + 1;
  }
  return levels;
}

function distinctValues(
  graph: StateGraph,
): readonly { readonly variable: string; readonly values: number }[] {
  // States share value objects, so deduplicating by identity first saves key computations.
  const objects = graph.variables.map(() => new Set<TlaValue>());
  for (let state = 0; state < graph.size; state++) {
    graph.values(state).forEach((value, index) => objects[index]?.add(value));
  }
  return graph.variables.map((variable, index) => ({
    variable,
    values: new Set(Array.from(objects[index] ?? [], key)).size,
  }));
}
