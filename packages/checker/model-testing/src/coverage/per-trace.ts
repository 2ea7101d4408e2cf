import type { StateGraph } from '@synod/spec';
import type { ExtendedSpace } from '@synod/state-space/internal';
import type { OptionKinds } from '@synod/tla/internal';
import type { TraceEvent, Validation } from '@synod/trace-validation/internal';
import { buildLattice, type EventSteps, eventSteps } from './build-lattice.js';
import type { Lattice } from './lattice.js';
import { actionOf, coverageOfOneBehaviour, coveredSubset, type GraphSubset } from './lattice.js';

/** Limits on the work spent on one trace. */
export interface CoverageLimits {
  /**
   * The maximum number of (cut, state) pairs per trace, where a cut is a prefix of the trace. Default: 200,000 for a
   * partially ordered trace, 1,000,000 for a totally ordered one.
   */
  readonly pairs?: number;
  /** Polled frequently. Once it returns true, no more behaviours are examined. */
  readonly expired?: () => boolean;
}

export const coverageLimitKinds: OptionKinds<CoverageLimits> = { pairs: 'number', expired: 'function' };

/** The parts of a graph that one trace covers. A diverging trace covers nothing. */
export interface TraceCoverage {
  readonly conforms: boolean;
  /** The number of events in the trace. */
  readonly events: number;
  /**
   * Whether every behaviour that the trace allows was examined. If not, only the actions named in the trace count
   * as covered, and only the parts of one matching behaviour count as possibly covered.
   */
  readonly exact: boolean;
  /** Transitions by their index in the graph, in ascending order. */
  readonly steps: CoveredParts<number>;
  readonly states: CoveredParts<number>;
  /** Actions by name, sorted. */
  readonly actions: CoveredParts<string>;
}

type CoveredParts<T> = {
  /** Covered: the parts that occur in every behaviour that the trace allows. */
  readonly taken: readonly T[];
  /** Possibly covered: the parts that occur in only some of those behaviours. */
  readonly perhaps: readonly T[];
};

const noCoverage: GraphSubset = { steps: new Set(), states: new Set(), actions: new Set() };

/**
 * Computes which parts of a graph a trace covers, and which it possibly covers. A trace leaves open the hidden
 * (unrecorded) steps, the exact transition of a partially observed event, and the order of concurrent events, so only
 * the parts common to all matching behaviours are certainly covered. Hidden steps after the last event never count.
 *
 * @param validation the result of validating the trace against a state space with the same state IDs as the graph
 */
export function traceCoverage(
  validation: Validation,
  graph: StateGraph,
  limits: CoverageLimits = {},
): TraceCoverage {
  const { trace, outcome } = validation;
  const events = trace.events.length;
  if (!outcome.conforms) return toCoverage({ conforms: false, events, exact: true }, noCoverage, noCoverage);
  const allowed = eventSteps(validation, graph);
  const maxPairs = limits.pairs ?? (trace.header.order === 'total' ? 1_000_000 : 200_000);
  const { innerActions }: ExtendedSpace = validation.space;
  const namedActions = new Set(
    [...namedActionsOf(validation)].filter((name) => innerActions?.(name) === undefined),
  );
  const expired = limits.expired ?? (() => false);
  const lattice = buildLattice(validation, allowed, maxPairs, expired);
  const certain = lattice && certainlyCovered(lattice, graph, namedActions, expired);
  if (lattice === undefined || certain === undefined) {
    const covered = { ...noCoverage, actions: namedActions };
    return toCoverage(
      { conforms: true, events, exact: false },
      covered,
      coverageOfWitness(validation, graph, allowed),
    );
  }
  const possible = coveredSubset(graph, new Set(lattice.edges.step), new Set(lattice.states));
  return toCoverage({ conforms: true, events, exact: true }, certain, possible);
}

/** The actions that the events of a trace name. */
export function namedActionsOf({ order, search }: Validation): ReadonlySet<string> {
  return new Set(
    order.logs.flatMap((processEvents: readonly TraceEvent[], process) =>
      processEvents.flatMap((_, index) => {
        const kind = search.kinds[process]?.[index] as number;
        return search.binder.kinds[kind]?.question?.action ?? [];
      }),
    ),
  );
}

function toCoverage(
  summary: Pick<TraceCoverage, 'conforms' | 'events' | 'exact'>,
  covered: GraphSubset,
  possible: GraphSubset,
): TraceCoverage {
  return {
    ...summary,
    steps: split(covered.steps, possible.steps, (a, b) => a - b),
    states: split(covered.states, possible.states, (a, b) => a - b),
    actions: split(covered.actions, possible.actions, (a, b) => (a < b ? -1 : 1)),
  };
}

function split<T>(
  covered: ReadonlySet<T>,
  possible: ReadonlySet<T>,
  order: (a: T, b: T) => number,
): CoveredParts<T> {
  return {
    taken: [...covered].toSorted(order),
    perhaps: [...possible].filter((element) => !covered.has(element)).toSorted(order),
  };
}

/** The transitions and states of the one behaviour that validation found, with as few hidden steps as possible. */
function coverageOfWitness({ search }: Validation, graph: StateGraph, allowed: EventSteps): GraphSubset {
  const walk = search.walk(search.kinds.map((processEvents) => processEvents.length));
  if (walk === undefined) return coveredSubset(graph, [], new Set());
  const taken: number[] = [];
  const next = search.kinds.map(() => 0);
  let state = walk.start;
  const states = new Set([state]);
  for (const { process, state: after } of walk.steps) {
    const index = next[process] as number;
    next[process] = index + 1;
    for (const step of stepsTo(allowed, search.kinds[process]?.[index] as number, state, after)) {
      taken.push(step);
      if (step >= 0) states.add(graph.targets[step] as number);
    }
    state = after;
  }
  return coveredSubset(graph, taken, states);
}

/** A shortest path between two states that consists of hidden steps followed by an event of the given kind. */
function stepsTo(allowed: EventSteps, kind: number, from: number, after: number): readonly number[] {
  const paths = new Map<number, readonly number[]>([[from, []]]);
  for (const [state, path] of paths) {
    let eventStep: number | undefined;
    allowed.event(kind, state, (step, to) => {
      if (to === after) eventStep ??= step;
    });
    if (eventStep !== undefined) return [...path, eventStep];
    allowed.hidden(state, (step, to) => {
      if (!paths.has(to)) paths.set(to, [...path, step]);
    });
  }
  return [];
}

/**
 * Finds the transitions, states and actions that occur in every behaviour of a lattice (the graph of a trace's
 * (cut, state) pairs).
 *
 * @param namedActions the actions named in the trace, which need no search
 * @returns undefined on timeout
 */
export function certainlyCovered(
  lattice: Lattice,
  graph: StateGraph,
  namedActions: ReadonlySet<string>,
  expired: () => boolean,
): GraphSubset | undefined {
  const { states, cuts, edges } = lattice;
  const candidates = coverageOfOneBehaviour(lattice, graph);
  const avoids = createAvoidanceTest(lattice);
  const canAvoid: typeof avoids = (exclusion) => expired() || avoids(exclusion);
  const steps = [
    ...cutsOf(edges.step, (edge) => cuts[edges.to[edge] as number] as number, candidates.steps),
  ].filter(([step, cutIds]) => !canAvoid({ cuts: cutIds, step: (other) => other === step, state: never }));
  const visited = [...cutsOf(states, (node) => cuts[node] as number, candidates.states)].filter(
    ([state, cutIds]) => !canAvoid({ cuts: cutIds, step: never, state: (other) => other === state }),
  );
  const allCuts = Array.from(lattice.levels, (_, cut) => cut);
  const isStepOf = (action: string) => (step: number) => step >= 0 && actionOf(graph, step) === action;
  const actions = [...candidates.actions].filter(
    (action) =>
      namedActions.has(action) || !canAvoid({ cuts: allCuts, step: isStepOf(action), state: never }),
  );
  if (expired()) return undefined;
  return {
    steps: new Set(steps.map(([step]) => step)),
    states: new Set(visited.map(([state]) => state)),
    actions: new Set([...namedActions, ...actions]),
  };
}

/** For each selected ID, the distinct cuts in which it occurs, in ascending order. */
function cutsOf(
  ids: Int32Array,
  cutOf: (item: number) => number,
  selected: ReadonlySet<number>,
): ReadonlyMap<number, readonly number[]> {
  const cutsById = new Map(Array.from(selected, (id) => [id, new Set<number>()]));
  ids.forEach((id, item) => cutsById.get(id)?.add(cutOf(item)));
  return new Map(Array.from(cutsById, ([id, cuts]) => [id, [...cuts].toSorted((a, b) => a - b)]));
}

function never(): boolean {
  return false;
}

/** The parts of a graph that behaviours must avoid. */
interface Exclusion {
  /** The cuts that contain an avoided state or that an avoided transition enters, in ascending order. */
  readonly cuts: readonly number[];
  readonly step: (step: number) => boolean;
  readonly state: (state: number) => boolean;
}

/**
 * Returns a function that tests whether some behaviour of the lattice avoids a transition or state. It visits only the
 * nodes that become unreachable: propagation stops at a cut whose nodes all remain reachable, and the test fails if an
 * entire level (all cuts with the same number of events) becomes unreachable.
 */
function createAvoidanceTest(lattice: Lattice): (exclusion: Exclusion) => boolean {
  const { cuts, cutStarts, levels, levelSizes, outgoing, edges } = lattice;
  const unreachableInRound = new Int32Array(lattice.states.length);
  let round = 0;
  return (exclusion) => {
    round++;
    let cursor = 0;
    let pendingCuts = new Set<number>();
    let level = 0;
    for (;;) {
      if (pendingCuts.size === 0) {
        const next = exclusion.cuts[cursor];
        if (next === undefined) return true;
        level = levels[next] as number;
      }
      for (
        let cut = exclusion.cuts[cursor];
        cut !== undefined && levels[cut] === level;
        cut = exclusion.cuts[++cursor]
      ) {
        pendingCuts.add(cut);
      }
      const successorCuts = new Set<number>();
      let unreachableCount = 0;
      for (const cut of pendingCuts) {
        unreachableCount += markUnreachable(lattice, cut, exclusion, unreachableInRound, round);
        for (let node = cutStarts[cut] as number; node < (cutStarts[cut + 1] as number); node++) {
          if (unreachableInRound[node] !== round) continue;
          for (let i = outgoing.starts[node] as number; i < (outgoing.starts[node + 1] as number); i++) {
            const target = cuts[edges.to[outgoing.order[i] as number] as number] as number;
            if (target !== cut) successorCuts.add(target);
          }
        }
      }
      if (unreachableCount === levelSizes[level]) return false;
      pendingCuts = successorCuts;
      level++;
    }
  };
}

/**
 * Marks the nodes of a cut that become unreachable, by marking all and then clearing those that are still reached.
 *
 * @returns the number of marked nodes
 */
function markUnreachable(
  { states, cuts, cutStarts, isInitial, edges, outgoing, incoming }: Lattice,
  cut: number,
  exclusion: Exclusion,
  unreachableInRound: Int32Array,
  round: number,
): number {
  const [start, end] = [cutStarts[cut] as number, cutStarts[cut + 1] as number];
  unreachableInRound.fill(round, start, end);
  const reachable: number[] = [];
  const markReachable = (node: number): void => {
    unreachableInRound[node] = 0;
    reachable.push(node);
  };
  for (let node = start; node < end; node++) {
    if (exclusion.state(states[node] as number)) continue;
    let isReached = isInitial[node] === 1;
    for (
      let i = incoming.starts[node] as number;
      !isReached && i < (incoming.starts[node + 1] as number);
      i++
    ) {
      const edge = incoming.order[i] as number;
      const from = edges.from[edge] as number;
      isReached = unreachableInRound[from] !== round && !exclusion.step(edges.step[edge] as number);
    }
    if (isReached) markReachable(node);
  }
  for (let i = 0; i < reachable.length; i++) {
    const node = reachable[i] as number;
    for (let j = outgoing.starts[node] as number; j < (outgoing.starts[node + 1] as number); j++) {
      const edge = outgoing.order[j] as number;
      const to = edges.to[edge] as number;
      if (cuts[to] !== cut || unreachableInRound[to] !== round) continue;
      if (!exclusion.step(edges.step[edge] as number) && !exclusion.state(states[to] as number))
        markReachable(to);
    }
  }
  return end - start - reachable.length;
}
