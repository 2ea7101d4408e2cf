import type { StateGraph } from '@synod/spec';
import { addBit, addBits, type Bits, bitsWithout, countBits, emptyBits } from './bit-set.js';
import type { TraceCoverage } from './per-trace.js';
import type { CoverageCount } from './report.js';

/** The parts of a graph that a suite has covered. The `…Perhaps` sets may overlap the `…Taken` sets. */
export interface Tally {
  readonly stepsTaken: Bits;
  readonly stepsPerhaps: Bits;
  readonly statesTaken: Bits;
  readonly statesPerhaps: Bits;
  readonly actionsTaken: Set<string>;
  readonly actionsPerhaps: Set<string>;
}

export function emptyTally({ size, targets }: StateGraph): Tally {
  return {
    stepsTaken: emptyBits(targets.length),
    stepsPerhaps: emptyBits(targets.length),
    statesTaken: emptyBits(size),
    statesPerhaps: emptyBits(size),
    actionsTaken: new Set(),
    actionsPerhaps: new Set(),
  };
}

/**
 * Adds one trace's coverage.
 *
 * @returns the number of newly covered transitions
 */
export function addTrace(tally: Tally, { steps, states, actions }: TraceCoverage): number {
  for (const step of steps.perhaps) addBit(tally.stepsPerhaps, step);
  for (const state of states.taken) addBit(tally.statesTaken, state);
  for (const state of states.perhaps) addBit(tally.statesPerhaps, state);
  for (const action of actions.taken) tally.actionsTaken.add(action);
  for (const action of actions.perhaps) tally.actionsPerhaps.add(action);
  return steps.taken.filter((step) => addBit(tally.stepsTaken, step)).length;
}

/** Merges another suite's coverage of the same graph. */
export function addTally(tally: Tally, other: Tally): void {
  for (const set of ['stepsTaken', 'stepsPerhaps', 'statesTaken', 'statesPerhaps'] as const) {
    addBits(tally[set], other[set]);
  }
  for (const set of ['actionsTaken', 'actionsPerhaps'] as const) {
    for (const action of other[set]) tally[set].add(action);
  }
}

/** Returns a copy whose possibly covered sets exclude everything that is certainly covered. */
export function normalizeTally(tally: Tally): Tally {
  return {
    ...tally,
    stepsPerhaps: bitsWithout(tally.stepsPerhaps, tally.stepsTaken),
    statesPerhaps: bitsWithout(tally.statesPerhaps, tally.statesTaken),
    actionsPerhaps: new Set([...tally.actionsPerhaps].filter((action) => !tally.actionsTaken.has(action))),
  };
}

/** Counts the actions, transitions and states of a normalized tally. */
export function countsOf(
  tally: Tally,
  graph: StateGraph,
): { readonly actions: CoverageCount; readonly steps: CoverageCount; readonly states: CoverageCount } {
  const { actionsTaken, actionsPerhaps } = tally;
  return {
    actions: { total: actionsIn(graph).length, taken: actionsTaken.size, perhaps: actionsPerhaps.size },
    steps: countCovered(graph.targets.length, tally.stepsTaken, tally.stepsPerhaps),
    states: countCovered(graph.size, tally.statesTaken, tally.statesPerhaps),
  };
}

function countCovered(total: number, taken: Bits, perhaps: Bits): CoverageCount {
  return { total, taken: countBits(taken), perhaps: countBits(perhaps) };
}

/** The sorted names of the actions that label a graph's transitions. */
export function actionsIn({ labels, stepLabels }: StateGraph): readonly string[] {
  const used = new Set(stepLabels);
  const actions = new Set(labels.flatMap(({ action }, i) => (used.has(i) && action !== '' ? [action] : [])));
  return [...actions].toSorted();
}
