import { splitter } from '@synod/spec';
import type { Lasso } from './liveness-problem.js';
import { type Steps, type Test, tester } from './momentary.js';
import { type Phase, phasesOf } from './phases.js';
import { type Reach, reach } from './reach.js';
import { searchTree, shortestWay } from './search-tree.js';
import {
  and,
  casesOf,
  type GraphAtoms,
  isMomentary,
  type Normal,
  normalForm,
  type Temporal,
  yes,
} from './temporal-formula.js';

/** A claim about the behaviours of a graph: those that start in an initial state, and take steps or stay where they are, for ever. */
export interface TemporalClaim {
  /** True of all behaviours that count: fairness, mostly. */
  readonly given: readonly Temporal[];
  readonly property: Temporal;
  /**
   * Which lasso is told: one with few states, as far as that can be found in little time, or one with a shortest way to its loop.
   * The first, unless given.
   */
  readonly shortest?: 'lasso' | 'prefix' | undefined;
}

export type TemporalVerdict = {
  /** In how many states behaviours can be that violate the property if they stay among them. */
  readonly suspects: number;
} & ({ readonly holds: true } | { readonly holds: false; readonly lasso: Lasso });

/**
 * Searches a finite graph for a behaviour that violates a property. Time and memory grow linearly with states and steps, times
 * the number of conditions; strong fairness can ask for that many rounds, and each part that waits for something for twice as much.
 * The answers of atoms are remembered from one claim to the next.
 */
export function temporalChecker(graph: Steps, atoms: GraphAtoms): (claim: TemporalClaim) => TemporalVerdict {
  const test = tester(graph, atoms);
  return ({ given, property, shortest }) => {
    const violation = and([...given.map((formula) => normalForm(formula)), normalForm(property, false)]);
    let best: Lasso | undefined;
    let suspects = 0;
    for (const items of casesOf(violation)) {
      const { reached, loops } = caseSearch(graph, test, items);
      for (const loop of loops) {
        suspects += loop.states.length;
        best = lassoIn(graph, reached, loop, best, shortest) ?? best;
      }
    }
    if (best === undefined) return { holds: true, suspects };
    return { holds: false, suspects, lasso: shortest === 'prefix' ? best : rolledUp(best) };
  };
}

type MakeTest = (formula: Normal) => Test;

/** A phase that may last for ever, and what a loop in it must be like. */
interface LoopPhase {
  readonly phase: number;
  readonly states: Int32Array;
  readonly allowed: (step: number, from: number) => boolean;
  readonly demands: readonly Demand[];
}

/** Looks for behaviours that satisfy all of some formulas, none of which is a choice between others. */
function caseSearch(
  graph: Steps,
  test: MakeTest,
  items: readonly Normal[],
): { readonly reached: Reach; readonly loops: readonly LoopPhase[] } {
  const of = <Type extends Normal['type']>(...types: Type[]): readonly Extract<Normal, { type: Type }>[] =>
    items.filter((item): item is Extract<Normal, { type: Type }> => types.some((type) => type === item.type));
  const { phases, starts } = phasesOf(of('always', 'eventually'));
  const tested = phases.map(({ stay, moves }) => ({
    stay: test(stay),
    moves: moves.map(({ when, to }) => ({ when: test(when), to })),
  }));
  const reached = reach(graph, tested, starts, test(and(items.filter(isMomentary))));
  const settled = of('settles').map(({ body }) => body);
  const demands = [
    ...of('strong').map(({ enabled, step }): Demand => ({ given: test(enabled), wanted: test(step) })),
    ...of('recurs').map(({ body }): Demand => ({ wanted: test(body) })),
  ];
  const loopIn = ({ stay, again }: Phase, phase: number): readonly LoopPhase[] => {
    if (again === undefined) return [];
    const all = test(and([stay, ...settled]));
    const states = reached.within(phase).filter((state) => all.holds(state, -1));
    const more = again.filter(({ key }) => key !== yes.key).map((body): Demand => ({ wanted: test(body) }));
    return [{ phase, states, allowed: allowedBy(all), demands: [...more, ...demands] }];
  };
  return { reached, loops: phases.flatMap(loopIn) };
}

function allowedBy({ ofSteps, holds }: Test): LoopPhase['allowed'] {
  return ofSteps ? (step, from) => holds(from, step) : () => true;
}

/** A lasso through a loop of a phase, if there is a shorter one than the best. */
function lassoIn(
  graph: Steps,
  reached: Reach,
  { phase, states, allowed, demands }: LoopPhase,
  best: Lasso | undefined,
  shortest: TemporalClaim['shortest'] = 'lasso',
): Lasso | undefined {
  if (states.length === 0) return undefined;
  const fair = fairStates(graph, states, allowed, demands);
  const cycles = cycleSearch(graph, fair, allowed, demands);
  const length = ({ prefix, cycle }: Lasso): number =>
    prefix.length + (shortest === 'lasso' ? cycle.length : 0);
  let [found, most] = [undefined as Lasso | undefined, best === undefined ? Infinity : length(best)];
  for (const state of states) {
    if (fair[state] === 0) continue;
    const { start, steps: prefix } = reached.path(phase, state);
    // Nothing behind it can be shorter, or what could be is not worth its time.
    if (prefix.length >= most || cycles.looked() > 4 * graph.size + 10_000) break;
    const lasso: Lasso = { start, prefix, cycle: cycles.from(state) };
    if (length(lasso) >= most) continue;
    [found, most] = [lasso, length(lasso)];
  }
  return found;
}

/** The same behaviour with a shorter way to its loop, where that ends as the loop does. */
function rolledUp({ start, prefix, cycle }: Lasso): Lasso {
  let count = 0;
  while (count < prefix.length && prefix.at(-1 - count) === cycle.at(-1 - (count % cycle.length))) count++;
  const turn = count % Math.max(1, cycle.length);
  return {
    start,
    prefix: prefix.slice(0, prefix.length - count),
    cycle: [...cycle.slice(cycle.length - turn), ...cycle.slice(0, cycle.length - turn)],
  };
}

/** Finds cycles that meet all demands, from states that have one. */
interface CycleSearch {
  /**
   * It goes to the nearest state or step that meets a demand not met so far, until all are met, and back.
   *
   * @returns the indices of its steps; none if staying in the state will do
   */
  readonly from: (start: number) => readonly number[];
  /** How many states were looked at for all of them. */
  readonly looked: () => number;
}

function cycleSearch(
  graph: Steps,
  fair: FairStates,
  allowed: (step: number, from: number) => boolean,
  demands: readonly Demand[],
): CycleSearch {
  const tree = searchTree(graph.size);
  const made = new Map<number, readonly Demand[]>();
  /** The demands that are made in a component. */
  const madeIn = (component: number): readonly Demand[] => {
    const isThere = ({ given }: Demand): boolean =>
      given === undefined || fair.some((id, state) => id === component && given.holds(state, -1));
    const found = made.get(component) ?? demands.filter(isThere);
    made.set(component, found);
    return found;
  };
  let looked = 0;
  return {
    looked: () => looked,
    from(start) {
      const component = fair[start] as number;
      const mayTake = (step: number, from: number): boolean =>
        fair[graph.targets[step] as number] === component && allowed(step, from);
      const walk = (
        from: number,
        wanted: (step: number, to: number, from: number) => boolean,
      ): readonly number[] => {
        const way = shortestWay(graph, tree, from, mayTake, wanted);
        if (way === undefined) throw new Error('a component is not strongly connected');
        looked += tree.visited().length;
        tree.clear();
        return way;
      };

      let pending = madeIn(component).filter(({ wanted }) => !wanted.holds(start, -1));
      let here = start;
      const cycle: number[] = [];
      while (pending.length > 0) {
        const way = walk(here, (step, to, from) => pending.some((demand) => metBy(demand, step, to, from)));
        for (const step of way) {
          const from = here;
          here = graph.targets[step] as number;
          cycle.push(step);
          pending = pending.filter((demand) => !metBy(demand, step, here, from));
        }
      }
      return here === start ? cycle : [...cycle, ...walk(here, (_, to) => to === start)];
    },
  };
}

function metBy({ wanted }: Demand, step: number, to: number, from: number): boolean {
  return (wanted.ofSteps && wanted.holds(from, step)) || wanted.holds(to, -1);
}

/** A thing that a loop must do. */
interface Demand {
  /** It must be in such a state or take such a step … */
  readonly wanted: Test;
  /** … if it is in such a state; always, unless given. */
  readonly given?: Test | undefined;
}

/** States that share a number above 0 are joined by fair cycles among themselves; at a state with 0, there is none. */
type FairStates = Int32Array;

/** States that are looked at together, and the number that each of them bears meanwhile. */
interface Region {
  readonly states: Int32Array;
  readonly id: number;
}

/**
 * Finds where behaviours can go round for ever, and meet all demands. In a strongly connected component a cycle can pass every
 * state and take every step, which is the best it can do for each demand but one: one that is made in some states there and not
 * met. Then these states are left out, and what remains is split anew. One state is a component too: behaviours may stay in it.
 *
 * @param states where cycles may pass, each once
 */
function fairStates(
  graph: Steps,
  states: Int32Array,
  allowed: (step: number, from: number) => boolean,
  demands: readonly Demand[],
): FairStates {
  const region = new Int32Array(graph.size);
  const fair = new Int32Array(graph.size);
  const split = splitter(graph, allowed);
  let ids = 0;
  const mark = (members: Int32Array): Region => {
    ids++;
    for (const state of members) region[state] = ids;
    return { states: members, id: ids };
  };

  const work = [mark(states)];
  for (let next = work.pop(); next !== undefined; next = work.pop()) {
    const { id } = next;
    const components = split(next.states, (state) => region[state] === id);
    let start = 0;
    for (const end of components.ends) {
      const component = mark(components.states.subarray(start, end));
      start = end;
      const obstacle = demands.find((demand) => !canMeet(graph, component, region, allowed, demand));
      if (obstacle === undefined) {
        for (const state of component.states) fair[state] = component.id;
      } else if (obstacle.given !== undefined) {
        const { given } = obstacle;
        for (const state of component.states) if (given.holds(state, -1)) region[state] = 0;
        const rest = component.states.filter((state) => region[state] !== 0);
        if (rest.length > 0) work.push(mark(rest));
      }
    }
  }
  return fair;
}

/** Whether a cycle through all of a component meets a demand. */
function canMeet(
  { offsets, targets }: Steps,
  { states, id }: Region,
  region: Int32Array,
  allowed: (step: number, from: number) => boolean,
  { wanted, given }: Demand,
): boolean {
  if (states.some((state) => wanted.holds(state, -1))) return true;
  if (given !== undefined && !states.some((state) => given.holds(state, -1))) return true;
  if (!wanted.ofSteps) return false;
  return states.some((from) => {
    const end = offsets[from + 1] as number;
    for (let step = offsets[from] as number; step < end; step++) {
      const to = targets[step] as number;
      if (to !== from && region[to] === id && wanted.holds(from, step) && allowed(step, from)) return true;
    }
    return false;
  });
}
