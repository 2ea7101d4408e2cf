import { IntList, type StateGraph } from '@synod/spec';
import { madeOnce } from '../once.js';
import { isAsObserved } from '../trace/bind.js';
import { labelsAnswering } from '../trace/graph-space.js';
import { anyStep } from '../trace/matcher.js';
import type { Cut } from '../trace/search-options.js';
import { nextEvents, type Validation } from '../trace/validate-trace.js';
import { type Growth, type Lattice, prune } from './lattice.js';

/** So many edges there may be for each node, so that memory has a bound too. */
const edgesPerPair = 8;

/** A cut that behaviours have come to. */
interface OpenCut {
  readonly id: number;
  readonly cut: Cut;
  /** The node of each state. */
  readonly nodes: Map<number, number>;
}

/**
 * All behaviours that a trace allows, over all cuts.
 *
 * @param most the most pairs of a cut and a state
 * @returns nothing if there are more, or the time is over
 */
export function unfold(
  validation: Validation,
  steps: EventSteps,
  most: number,
  expired: () => boolean,
): Lattice | undefined {
  const { order, search } = validation;
  const grown = new Growing();
  const first = grown.cut(
    search.kinds.map(() => 0),
    0,
  );
  for (const start of search.starts) grown.node(first, start);
  const last = search.kinds.reduce((sum, log) => sum + log.length, 0);
  let level: readonly OpenCut[] = [first];
  for (let size = 0; level.length > 0; size++) {
    const next = new Map<string, OpenCut>();
    for (const open of level) {
      if (expired()) return undefined;
      const following = nextEvents(order, open.cut).map(({ process, index }) => {
        const cut = open.cut.with(process, index + 1);
        const name = cut.join(' ');
        const target = madeOnce(next, name, () => grown.cut(cut, size + 1));
        return { kind: search.kinds[process]?.[index] as number, target };
      });
      // Grows while it is walked, by what hidden steps lead to.
      for (const [state, node] of open.nodes) {
        steps.hidden(state, (step, to) => grown.edge(node, step, grown.node(open, to)));
        for (const { kind, target } of following) {
          steps.event(kind, state, (step, to) => grown.edge(node, step, grown.node(target, to)));
        }
        if (grown.pairs > most || grown.edges > most * edgesPerPair) return undefined;
      }
    }
    level = [...next.values()].filter(({ nodes }) => nodes.size > 0);
  }
  return prune(grown.result(new Set(search.starts).size, last));
}

/** Numbers cuts, nodes and edges as they are found. */
class Growing {
  readonly #levels = new IntList();
  readonly #states = new IntList();
  readonly #cuts = new IntList();
  readonly #from = new IntList();
  readonly #to = new IntList();
  readonly #step = new IntList();

  get pairs(): number {
    return this.#states.length;
  }

  get edges(): number {
    return this.#step.length;
  }

  cut(cut: Cut, level: number): OpenCut {
    this.#levels.push(level);
    return { id: this.#levels.length - 1, cut, nodes: new Map() };
  }

  node({ id, nodes }: OpenCut, state: number): number {
    const known = nodes.get(state);
    if (known !== undefined) return known;
    const node = this.pairs;
    this.#states.push(state);
    this.#cuts.push(id);
    nodes.set(state, node);
    return node;
  }

  edge(from: number, step: number, to: number): void {
    this.#from.push(from);
    this.#to.push(to);
    this.#step.push(step);
  }

  result(entries: number, last: number): Growth {
    return {
      states: numbersOf(this.#states),
      cuts: numbersOf(this.#cuts),
      levels: numbersOf(this.#levels),
      entries,
      edges: { from: numbersOf(this.#from), to: numbersOf(this.#to), step: numbersOf(this.#step) },
      last,
    };
  }
}

function numbersOf(list: IntList): Int32Array {
  const numbers = new Int32Array(list.length);
  for (let i = 0; i < numbers.length; i++) numbers[i] = list.at(i);
  return numbers;
}

/** Visits a step: its index in the graph, -1 for none, and the state after it. */
export type VisitStep = (step: number, to: number) => void;

/** Which steps of a graph a trace allows. */
export interface EventSteps {
  /** The hidden steps from a state. */
  hidden(state: number, visit: VisitStep): void;
  /** The steps from a state that may be an event of a kind. */
  event(kind: number, state: number, visit: VisitStep): void;
}

/** The steps that the events of a trace may be, and those that nobody logged. */
export function eventSteps({ trace, search }: Validation, graph: StateGraph): EventSteps {
  const { kinds } = search.binder;
  const hiddenNames = new Set(trace.header.hidden);
  const hiddenLabels = Uint8Array.from(graph.labels, ({ action }) => (hiddenNames.has(action) ? 1 : 0));
  const answers: Uint8Array[] = [];
  const observed: Map<number, boolean>[] = [];
  const visitSteps = (labels: Uint8Array, state: number, visit: VisitStep): void => {
    const end = graph.offsets[state + 1] as number;
    for (let step = graph.offsets[state] as number; step < end; step++) {
      if (labels[graph.stepLabels[step] as number] === 1) visit(step, graph.targets[step] as number);
    }
  };
  return {
    hidden(state, visit) {
      if (hiddenNames.size > 0) visitSteps(hiddenLabels, state, visit);
    },
    event(kind, state, visit) {
      const { question, checks } = kinds[kind] as (typeof kinds)[number];
      const known = (observed[kind] ??= new Map<number, boolean>());
      const isObserved = (after: number): boolean =>
        madeOnce(known, after, () => isAsObserved(checks, after));
      if (question === undefined && isObserved(state)) visit(-1, state);
      visitSteps((answers[kind] ??= labelsAnswering(graph, question ?? anyStep)), state, (step, to) => {
        if (isObserved(to)) visit(step, to);
      });
    },
  };
}
