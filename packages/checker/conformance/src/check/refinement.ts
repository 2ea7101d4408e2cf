import {
  GraphBuilder,
  type Label,
  type Paths,
  type Refinement,
  type StateGraph,
  type TransitionSystem,
} from '@synod/spec';
import { named, stateValues } from '../state-values.js';
import type { RefinementDivergence } from './divergence.js';
import { pathTo } from './divergence.js';
import { lookUpAll } from './operators/table.js';
import { type ForAllStates, memoizeByReads } from './read-tracking/memoize-by-reads.js';
import { untrack } from './read-tracking/tracker.js';

/** The result of checking a refinement. */
export interface RefinementCheck {
  /** The instance name: `V`, or `V!C` for a refinement of the abstract specification. */
  readonly name: string;
  readonly above: string;
  /**
   * The number of transitions checked. `changing` counts those that are not stuttering steps of the abstract
   * specification.
   */
  readonly steps: number;
  readonly changing: number;
  /** The number of distinct abstract states. */
  readonly states: number;
  readonly divergence: RefinementDivergence | undefined;
}

export interface RefinementOptions {
  /** The instance path from the concrete specification, such as `V!` for the specification that Voting refines. */
  readonly prefix?: string;
  /** Do not require initial states to map to abstract initial states. */
  readonly startsAnywhere?: boolean;
}

/**
 * Checks that each initial state maps to an initial state of the abstract specification, and each transition to an
 * abstract transition or a stuttering step. It then checks the abstract specification's own refinements through the
 * composed mappings.
 *
 * @param view the graph's states under the refinement mapping
 */
export function checkRefinement(
  graph: StateGraph,
  paths: Paths,
  view: View,
  { prefix = '', startsAnywhere = false }: RefinementOptions = {},
): readonly RefinementCheck[] {
  const direct = checkSteps(graph, paths, prefix, view, startsAnywhere);
  const further = view.further.flatMap((nested) =>
    checkRefinement(
      graph,
      paths,
      { ...nested, numbers: lookUpAll(nested.numbers, view.numbers) },
      { prefix: `${prefix}${view.refinement.name}!`, startsAnywhere },
    ),
  );
  return [direct, ...further];
}

function checkSteps(
  graph: StateGraph,
  paths: Paths,
  prefix: string,
  { refinement: { name, above }, numbers, distinct, number }: View,
  startsAnywhere: boolean,
): RefinementCheck {
  const states = distinct.length;
  const initial = new Set([...above.init()].map(number));
  const successors = new Map<number, ReadonlySet<number>>();
  const stepsFrom = (state: number): ReadonlySet<number> => {
    let cached = successors.get(state);
    if (cached === undefined) {
      cached = new Set(Array.from(above.next(distinct[state]), (step) => number(step.state)));
      successors.set(state, cached);
    }
    return cached;
  };

  let [changing, count] = [0, 0];
  let first: { state: number; step?: number } | undefined;
  for (const state of graph.initial) {
    if (startsAnywhere || initial.has(numbers[state] as number)) continue;
    count++;
    first ??= { state };
  }
  for (const state of paths.order) {
    const from = numbers[state] as number;
    for (let step = graph.offsets[state] as number; step < (graph.offsets[state + 1] as number); step++) {
      const to = numbers[graph.targets[step] as number] as number;
      if (from === to) continue;
      changing++;
      if (stepsFrom(from).has(to)) continue;
      count++;
      first ??= { state, step };
    }
  }
  return {
    name: prefix + name,
    above: above.name,
    steps: graph.targets.length,
    changing,
    states,
    divergence: first && divergence(first, count),
  };

  function divergence(violation: { state: number; step?: number }, total: number): RefinementDivergence {
    const mapped = (state: number) =>
      named(above.variables, above.decode(distinct[numbers[state] as number]));
    const target = violation.step === undefined ? undefined : (graph.targets[violation.step] as number);
    return {
      type: 'refinement',
      refinement: prefix + name,
      above: above.name,
      ...(above.nextName === undefined ? {} : { next: above.nextName }),
      path: pathTo(graph, paths, violation.state),
      mappedFrom: mapped(violation.state),
      count: total,
      ...(violation.step !== undefined && target !== undefined
        ? {
            label: graph.labels[graph.stepLabels[violation.step] as number] as Label,
            target: stateValues(graph, target),
            mappedTo: mapped(target),
          }
        : {}),
    };
  }
}

/** A system's states under a refinement mapping, and recursively under the abstract specification's mappings. */
export interface View<S = unknown> {
  readonly refinement: Refinement<S>;
  /** The ID of the abstract state for each concrete state. */
  readonly numbers: Int32Array;
  /** The distinct abstract states, by ID. */
  readonly distinct: readonly unknown[];
  /** Returns the ID of an abstract state. One that no concrete state maps to gets a fresh ID. */
  readonly number: (state: unknown) => number;
  /** Evaluates functions in all abstract states. */
  readonly forAllStates: ForAllStates<unknown>;
  readonly further: readonly View[];
}

/**
 * Applies each of a system's refinement mappings to the given states.
 *
 * @param forAllStates evaluates functions in all of these states
 */
export function viewsOf<S>(
  system: TransitionSystem<S>,
  states: readonly S[],
  forAllStates: ForAllStates<S> = memoizeByReads(system, states),
): readonly View<S>[] {
  return system.refinements.map((refinement) => {
    const { above } = refinement;
    const builder = new GraphBuilder(above.name, above.variables);
    const number = (state: unknown): number => builder.state(above.decode(state));
    const distinct: unknown[] = [];
    const mappedIds = forAllStates((state) => {
      const mapped = refinement.map(state);
      const values = above.decode(mapped).map(untrack);
      const id = builder.state(values);
      if (id === distinct.length) distinct.push(above.encode?.(values) ?? mapped);
      return id;
    });
    const numbers = lookUpAll(Int32Array.from(mappedIds.outcomes), mappedIds.numbers);
    const forAllAbstract = memoizeByReads(above, distinct);
    const further = viewsOf(above, distinct, forAllAbstract);
    return { refinement, numbers, distinct, number, forAllStates: forAllAbstract, further };
  });
}
