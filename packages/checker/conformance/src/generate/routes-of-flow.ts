import type { Paths, StateGraph } from '@synod/spec';

/**
 * Takes a flow apart into as many routes as begin in it: each goes on until there is no step left, and then all cycles that
 * it comes by are taken in. Hierholzer, Über die Möglichkeit, einen Linienzug ohne Wiederholung … zu umfahren, 1873.
 * Cycles that no route comes by get routes of their own, with a shortest way to them.
 *
 * @param times how often each step is to be taken
 * @param starts how many routes begin in each state
 */
export function routesOfFlow(
  { graph, paths }: Ground,
  times: Int32Array,
  starts: Int32Array,
): readonly Route[] {
  const { offsets, targets, initial } = graph;
  const left = times.slice();
  const cursors = offsets.slice(0, -1);
  const nextStep = (state: number): number => {
    const end = offsets[state + 1] as number;
    let step = cursors[state] as number;
    while (step < end && left[step] === 0) step++;
    cursors[state] = step;
    if (step === end) return -1;
    left[step] = (left[step] as number) - 1;
    return step;
  };
  const walk = (from: number, steps: number[]): void => {
    let state = from;
    for (let step = nextStep(state); step >= 0; step = nextStep(state)) {
      steps.push(step);
      state = targets[step] as number;
    }
  };
  const withCycles = ({ start, steps }: Route): Route => {
    const way = [...steps];
    const reversed: number[] = [];
    for (;;) {
      walk(targets[way.at(-1) ?? -1] ?? start, way);
      const step = way.pop();
      if (step === undefined) break;
      reversed.push(step);
    }
    return { start, steps: reversed.toReversed() };
  };
  const plain: Route[] = [];
  for (const start of initial) {
    for (let i = 0; i < (starts[start] as number); i++) {
      const steps: number[] = [];
      walk(start, steps);
      plain.push({ start, steps });
    }
  }
  const routes = plain.map(withCycles);
  for (const state of paths.order) {
    const { steps } = withCycles({ start: state, steps: [] });
    if (steps.length > 0) routes.push({ start: paths.start(state), steps: [...paths.to(state), ...steps] });
  }
  return routes;
}

/** A behaviour as a graph has it: an initial state, and indices of steps. */
export interface Route {
  readonly start: number;
  readonly steps: readonly number[];
}

/** How many steps routes have, all together. */
export function eventsOf(routes: readonly Route[]): number {
  return routes.reduce((sum, { steps }) => sum + steps.length, 0);
}

/** A graph as behaviours are generated from it. */
export interface Ground {
  readonly graph: StateGraph;
  readonly paths: Paths;
  /** The state that each step begins in. */
  readonly sources: Int32Array;
  /** 1 for the steps that a behaviour can take, if it must not be longer than is allowed. */
  readonly usable: Uint8Array;
  /** No behaviour has more steps; Infinity if they may have any number. */
  readonly longest: number;
}

/** The graph with the steps that behaviours of a length can take: those that begin in states nearer than that. */
export function groundOf(graph: StateGraph, paths: Paths, longest: number): Ground {
  const { offsets, targets, size } = graph;
  const sources = new Int32Array(targets.length);
  const usable = new Uint8Array(targets.length);
  for (let state = 0; state < size; state++) {
    const distance = paths.distances[state] as number;
    const [begin, end] = [offsets[state] as number, offsets[state + 1] as number];
    sources.fill(state, begin, end);
    if (distance >= 0 && distance < longest) usable.fill(1, begin, end);
  }
  return { graph, paths, sources, usable, longest };
}

/** How many states are looked at for something near that is not covered. */
const mostLookedAt = 2000;

/**
 * Finds a shortest way from a state to a step that is wanted, that step included; nothing if it is longer than is said, or
 * too far to look for.
 */
export function searcher(
  { graph, usable }: Ground,
  isWanted: (step: number) => boolean,
): (from: number, longest: number) => readonly number[] | undefined {
  const { offsets, targets, size } = graph;
  const seen = new Int32Array(size);
  const arrivals = new Int32Array(size);
  const parents = new Int32Array(size);
  let round = 0;
  return (from, longest) => {
    round++;
    seen[from] = round;
    arrivals[from] = -1;
    let level = [from];
    let lookedAt = 0;
    for (let length = 1; length <= longest && level.length > 0 && lookedAt < mostLookedAt; length++) {
      const next: number[] = [];
      for (const state of level) {
        lookedAt++;
        for (let step = offsets[state] as number; step < (offsets[state + 1] as number); step++) {
          if (usable[step] === 0) continue;
          if (isWanted(step)) return [...wayTo(state), step];
          const to = targets[step] as number;
          if (seen[to] === round) continue;
          seen[to] = round;
          arrivals[to] = step;
          parents[to] = state;
          next.push(to);
        }
      }
      level = next;
    }
    return undefined;
  };

  function wayTo(state: number): readonly number[] {
    const steps: number[] = [];
    for (let at = state; (arrivals[at] as number) >= 0; at = parents[at] as number) {
      steps.push(arrivals[at] as number);
    }
    return steps.toReversed();
  }
}
