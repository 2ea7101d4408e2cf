import type { StateGraph } from '@synod/spec';
import type { TraceEvent } from '../trace/trace.js';
import type { Validation } from '../trace/validate-trace.js';
import type { Lattice } from './lattice.js';
import { actionOf, type Exercised, exercised, oneBehaviour } from './lattice.js';
import { type EventSteps, eventSteps, unfold } from './unfold.js';

/** How much is looked at. */
export interface CoverageLimits {
  /** The most pairs of a cut and a state of one trace: 200,000 in a partial order, 1,000,000 in a total one, unless given. */
  readonly pairs?: number;
  /** Whether the time is over: then no more behaviours are looked at. Asked often. */
  readonly expired?: () => boolean;
}

/** The parts of a graph that one execution exercised; none if it diverges. */
export interface TraceCoverage {
  readonly conforms: boolean;
  /** How many events it has. */
  readonly events: number;
  /**
   * Whether all behaviours were looked at that the trace allows. If not, only the actions that events name are taken,
   * and only one behaviour is what may have been.
   */
  readonly exact: boolean;
  /** Steps by their index in the graph, rising. */
  readonly steps: TakenAndPerhaps<number>;
  readonly states: TakenAndPerhaps<number>;
  /** Actions by name, sorted. */
  readonly actions: TakenAndPerhaps<string>;
}

export interface TakenAndPerhaps<T> {
  /** The parts that every behaviour takes that the trace allows. */
  readonly taken: readonly T[];
  /** The parts that only some of these behaviours take. */
  readonly perhaps: readonly T[];
}

const nothing: Exercised = { steps: new Set(), states: new Set(), actions: new Set() };

/**
 * The parts of a graph that an execution surely exercised, and those that it may have. A trace does not tell
 * which hidden steps were taken, which step a sparse event was, and in which order concurrent events came. So
 * only the common part of all behaviours that it allows was surely taken. Hidden steps after the last event
 * never count.
 *
 * @param validation the result of validating the trace in a space of this graph, with the same numbers for
 * states
 */
export function traceCoverage(
  validation: Validation,
  graph: StateGraph,
  limits: CoverageLimits = {},
): TraceCoverage {
  const { trace, outcome, order, search } = validation;
  const events = trace.events.length;
  if (!outcome.conforms) return covered({ conforms: false, events, exact: true }, nothing, nothing);
  const allowed = eventSteps(validation, graph);
  const most = limits.pairs ?? (trace.header.order === 'total' ? 1_000_000 : 200_000);
  const named = new Set(
    order.logs.flatMap((log: readonly TraceEvent[], process) =>
      log.flatMap((_, index) => {
        const kind = search.kinds[process]?.[index] as number;
        return search.binder.kinds[kind]?.question?.action ?? [];
      }),
    ),
  );
  const expired = limits.expired ?? (() => false);
  const lattice = unfold(validation, allowed, most, expired);
  const surelyTaken = lattice && surely(lattice, graph, named, expired);
  if (lattice === undefined || surelyTaken === undefined) {
    const taken = { ...nothing, actions: named };
    return covered({ conforms: true, events, exact: false }, taken, singleWalk(validation, graph, allowed));
  }
  const some = exercised(graph, new Set(lattice.edges.step), new Set(lattice.states));
  return covered({ conforms: true, events, exact: true }, surelyTaken, some);
}

function covered(
  of: Pick<TraceCoverage, 'conforms' | 'events' | 'exact'>,
  taken: Exercised,
  some: Exercised,
): TraceCoverage {
  return {
    ...of,
    steps: split(taken.steps, some.steps, (one, other) => one - other),
    states: split(taken.states, some.states, (one, other) => one - other),
    actions: split(taken.actions, some.actions, (one, other) => (one < other ? -1 : 1)),
  };
}

function split<T>(
  taken: ReadonlySet<T>,
  some: ReadonlySet<T>,
  order: (one: T, other: T) => number,
): TakenAndPerhaps<T> {
  return {
    taken: [...taken].toSorted(order),
    perhaps: [...some].filter((element) => !taken.has(element)).toSorted(order),
  };
}

/** The steps and states of the single behaviour found for a trace, with as few hidden steps as possible. */
function singleWalk({ search }: Validation, graph: StateGraph, allowed: EventSteps): Exercised {
  const walk = search.walk(search.kinds.map((log) => log.length));
  if (walk === undefined) return exercised(graph, [], new Set());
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
  return exercised(graph, taken, states);
}

/** The steps from a state to the one after an event of a kind: hidden ones, then its own. */
function stepsTo(allowed: EventSteps, kind: number, from: number, after: number): readonly number[] {
  const ways = new Map<number, readonly number[]>([[from, []]]);
  for (const [state, way] of ways) {
    let own: number | undefined;
    allowed.event(kind, state, (step, to) => {
      if (to === after) own ??= step;
    });
    if (own !== undefined) return [...way, own];
    allowed.hidden(state, (step, to) => {
      if (!ways.has(to)) ways.set(to, [...way, step]);
    });
  }
  return [];
}

/**
 * The steps and states that every behaviour of a lattice takes.
 *
 * @param named actions that events name, which therefore need no search
 * @returns undefined if there is no time left
 */
function surely(
  lattice: Lattice,
  graph: StateGraph,
  named: ReadonlySet<string>,
  expired: () => boolean,
): Exercised | undefined {
  const { states, cuts, edges } = lattice;
  const common = oneBehaviour(lattice, graph);
  const avoids = avoidance(lattice);
  const canAvoid: typeof avoids = (without) => expired() || avoids(without);
  const steps = [
    ...cutsOf(edges.step, (edge) => cuts[edges.to[edge] as number] as number, common.steps),
  ].filter(([step, among]) => !canAvoid({ cuts: among, step: (other) => other === step, state: never }));
  const visited = [...cutsOf(states, (node) => cuts[node] as number, common.states)].filter(
    ([state, among]) => !canAvoid({ cuts: among, step: never, state: (other) => other === state }),
  );
  const every = Array.from(lattice.levels, (_, cut) => cut);
  const isOf = (action: string) => (step: number) => step >= 0 && actionOf(graph, step) === action;
  const actions = [...common.actions].filter(
    (action) => named.has(action) || !canAvoid({ cuts: every, step: isOf(action), state: never }),
  );
  if (expired()) return undefined;
  return {
    steps: new Set(steps.map(([step]) => step)),
    states: new Set(visited.map(([state]) => state)),
    actions: new Set([...named, ...actions]),
  };
}

/** For each of some numbers, the cuts of the things that have it, rising, each once. */
function cutsOf(
  numbers: Int32Array,
  cutOf: (thing: number) => number,
  wanted: ReadonlySet<number>,
): ReadonlyMap<number, readonly number[]> {
  const found = new Map(Array.from(wanted, (number) => [number, new Set<number>()]));
  numbers.forEach((number, thing) => found.get(number)?.add(cutOf(thing)));
  return new Map(
    Array.from(found, ([number, cuts]) => [number, [...cuts].toSorted((one, other) => one - other)]),
  );
}

function never(): boolean {
  return false;
}

/** The parts of a graph that behaviours must avoid. */
interface Without {
  /** The cuts that have such a state or that such a step leads to, rising, each once. */
  readonly cuts: readonly number[];
  readonly step: (step: number) => boolean;
  readonly state: (state: number) => boolean;
}

/**
 * Answers whether some behaviour of a lattice does without a step or a state. Only what is lost with it is looked at:
 * from a cut that loses nothing all is as before, and a level that loses everything is the end.
 */
function avoidance(lattice: Lattice): (without: Without) => boolean {
  const { cuts, cutStarts, levels, levelSizes, leaving, edges } = lattice;
  const lost = new Int32Array(lattice.states.length);
  let round = 0;
  return (without) => {
    round++;
    let at = 0;
    let open = new Set<number>();
    let level = 0;
    for (;;) {
      if (open.size === 0) {
        const next = without.cuts[at];
        if (next === undefined) return true;
        level = levels[next] as number;
      }
      for (let cut = without.cuts[at]; cut !== undefined && levels[cut] === level; cut = without.cuts[++at]) {
        open.add(cut);
      }
      const following = new Set<number>();
      let losses = 0;
      for (const cut of open) {
        losses += loseIn(lattice, cut, without, lost, round);
        for (let node = cutStarts[cut] as number; node < (cutStarts[cut + 1] as number); node++) {
          if (lost[node] !== round) continue;
          for (let i = leaving.starts[node] as number; i < (leaving.starts[node + 1] as number); i++) {
            const target = cuts[edges.to[leaving.order[i] as number] as number] as number;
            if (target !== cut) following.add(target);
          }
        }
      }
      if (losses === levelSizes[level]) return false;
      open = following;
      level++;
    }
  };
}

/** Marks the nodes of a cut that no behaviour comes to any more: all of them, until one is found to be reached. @returns how many */
function loseIn(
  { states, cuts, cutStarts, entries, edges, leaving, entering }: Lattice,
  cut: number,
  without: Without,
  lost: Int32Array,
  round: number,
): number {
  const [start, end] = [cutStarts[cut] as number, cutStarts[cut + 1] as number];
  lost.fill(round, start, end);
  const left: number[] = [];
  const keep = (node: number): void => {
    lost[node] = 0;
    left.push(node);
  };
  for (let node = start; node < end; node++) {
    if (without.state(states[node] as number)) continue;
    let comes = entries[node] === 1;
    for (let i = entering.starts[node] as number; !comes && i < (entering.starts[node + 1] as number); i++) {
      const edge = entering.order[i] as number;
      const from = edges.from[edge] as number;
      comes = lost[from] !== round && !without.step(edges.step[edge] as number);
    }
    if (comes) keep(node);
  }
  for (let i = 0; i < left.length; i++) {
    const node = left[i] as number;
    for (let j = leaving.starts[node] as number; j < (leaving.starts[node + 1] as number); j++) {
      const edge = leaving.order[j] as number;
      const to = edges.to[edge] as number;
      if (cuts[to] !== cut || lost[to] !== round) continue;
      if (!without.step(edges.step[edge] as number) && !without.state(states[to] as number)) keep(to);
    }
  }
  return end - start - left.length;
}
