import type { StateGraph } from '@synod/spec';
import { IntList } from '@synod/spec/internal';
import { type ExtendedSpace, matchingLabelMask, type StepQuery } from '@synod/state-space/internal';
import {
  anyStep,
  type Cut,
  nextEvents,
  satisfiesChecks,
  type Validation,
} from '@synod/trace-validation/internal';
import { actionOf, type Lattice, prune, type UnprunedLattice } from './lattice.js';

/** The edge limit, as a multiple of the node limit, so that memory is bounded too. */
const maxEdgesPerNode = 8;

/** A cut (a prefix of the trace's partial order) that some behaviour reaches. */
interface ReachableCut {
  readonly id: number;
  readonly cut: Cut;
  /** Maps each state that is possible at this cut to its lattice node. */
  readonly nodes: Map<number, number>;
}

/**
 * Builds the lattice of all behaviours that a trace allows: a graph whose nodes are (cut, state) pairs.
 *
 * @param maxNodes the node limit
 * @returns undefined if the limit is exceeded or time runs out
 */
export function buildLattice(
  validation: Validation,
  steps: EventSteps,
  maxNodes: number,
  expired: () => boolean,
): Lattice | undefined {
  const { order, search } = validation;
  const builder = new LatticeBuilder();
  const first = builder.cut(
    search.kinds.map(() => 0),
    0,
  );
  for (const start of search.starts) builder.node(first, start);
  const lastLevel = search.kinds.reduce((sum, processKinds) => sum + processKinds.length, 0);
  let level: readonly ReachableCut[] = [first];
  for (let size = 0; level.length > 0; size++) {
    const next = new Map<string, ReachableCut>();
    for (const current of level) {
      if (expired()) return undefined;
      const successors = nextEvents(order, current.cut).map(({ process, index }) => {
        const cut = current.cut.with(process, index + 1);
        const cutKey = cut.join(' ');
        const target = next.getOrInsertComputed(cutKey, () => builder.cut(cut, size + 1));
        return { kind: search.kinds[process]?.[index] as number, target };
      });
      // Hidden steps add entries to this map during the iteration.
      for (const [state, node] of current.nodes) {
        steps.hidden(state, (step, to) => builder.edge(node, step, builder.node(current, to)));
        for (const { kind, target } of successors) {
          steps.event(kind, state, (step, to) => builder.edge(node, step, builder.node(target, to)));
        }
        if (builder.nodeCount > maxNodes || builder.edgeCount > maxNodes * maxEdgesPerNode) return undefined;
      }
    }
    level = [...next.values()].filter(({ nodes }) => nodes.size > 0);
  }
  return prune(builder.result(new Set(search.starts).size, lastLevel));
}

class LatticeBuilder {
  readonly #levels = new IntList();
  readonly #states = new IntList();
  readonly #cuts = new IntList();
  readonly #from = new IntList();
  readonly #to = new IntList();
  readonly #step = new IntList();

  get nodeCount(): number {
    return this.#states.length;
  }

  get edgeCount(): number {
    return this.#step.length;
  }

  cut(cut: Cut, level: number): ReachableCut {
    this.#levels.push(level);
    return { id: this.#levels.length - 1, cut, nodes: new Map() };
  }

  node({ id, nodes }: ReachableCut, state: number): number {
    const existing = nodes.get(state);
    if (existing !== undefined) return existing;
    const node = this.nodeCount;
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

  result(initialCount: number, lastLevel: number): UnprunedLattice {
    return {
      states: toInt32Array(this.#states),
      cuts: toInt32Array(this.#cuts),
      levels: toInt32Array(this.#levels),
      initialCount,
      edges: { from: toInt32Array(this.#from), to: toInt32Array(this.#to), step: toInt32Array(this.#step) },
      lastLevel,
    };
  }
}

function toInt32Array(list: IntList): Int32Array {
  const numbers = new Int32Array(list.length);
  for (let i = 0; i < numbers.length; i++) numbers[i] = list.at(i);
  return numbers;
}

/** Receives a transition's index in the graph (-1 for stuttering) and its target state. */
export type VisitStep = (step: number, to: number) => void;

/** The transitions of a graph that a trace allows. */
export interface EventSteps {
  /** Visits the hidden steps (those that the trace does not record) from a state. */
  hidden(state: number, visit: VisitStep): void;
  /** Visits the transitions from a state that match an event kind (a class of events that match the same steps). */
  event(kind: number, state: number, visit: VisitStep): void;
}

/** Matches a graph's transitions against the events and hidden actions of a trace. */
export function eventSteps({ trace, search, space }: Validation, graph: StateGraph): EventSteps {
  const { kinds } = search.binder;
  const { innerActions }: ExtendedSpace = space;
  const hiddenNames = new Set(trace.header.hidden.filter((name) => innerActions?.(name) === undefined));
  const enclosingHidden = trace.header.hidden.filter((name) => !hiddenNames.has(name));
  const hiddenLabels = Uint8Array.from(graph.labels, ({ action }) => (hiddenNames.has(action) ? 1 : 0));
  const matchingLabels: Uint8Array[] = [];
  const observed: Map<number, boolean>[] = [];
  const visitSteps = (labels: Uint8Array, state: number, visit: VisitStep): void => {
    const end = graph.offsets[state + 1] as number;
    for (let step = graph.offsets[state] as number; step < end; step++) {
      if (labels[graph.stepLabels[step] as number] === 1) visit(step, graph.targets[step] as number);
    }
  };
  /** A definition around the graph's labels stands for those of their transitions that lead to the same states. */
  const visitEnclosed = (query: StepQuery, state: number, visit: VisitStep): void => {
    const actions = innerActions?.(query.action as string);
    const targets = new Set(Array.from(space.steps(state, query), ({ to }) => to));
    for (let step = graph.offsets[state] as number; step < (graph.offsets[state + 1] as number); step++) {
      const to = graph.targets[step] as number;
      if (targets.has(to) && actions?.has(actionOf(graph, step)) === true) visit(step, to);
    }
  };
  return {
    hidden(state, visit) {
      for (const action of enclosingHidden) visitEnclosed({ action, parameters: [] }, state, visit);
      if (hiddenNames.size > 0) visitSteps(hiddenLabels, state, visit);
    },
    event(kind, state, visit) {
      const {
        question: eventQuery,
        steps,
        checks,
        repeats,
        step: takesStep,
      } = kinds[kind] as (typeof kinds)[number];
      const cache = (observed[kind] ??= new Map<number, boolean>());
      const matchesObservation = (after: number): boolean =>
        cache.getOrInsertComputed(after, () => satisfiesChecks(checks, after));
      if ((eventQuery === undefined || repeats === true) && matchesObservation(state)) visit(-1, state);
      if (takesStep === false) return;
      const visitMatching: VisitStep = (step, to) => {
        if (matchesObservation(to)) visit(step, to);
      };
      if (innerActions?.(steps.action ?? '') !== undefined) return visitEnclosed(steps, state, visitMatching);
      visitSteps(
        (matchingLabels[kind] ??= matchingLabelMask(graph, eventQuery ?? anyStep)),
        state,
        visitMatching,
      );
    },
  };
}
