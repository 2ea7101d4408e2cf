import type { StateGraph } from '@synod/spec';
import { addBit, addBits, type Bits, bitsWithout, countBits, emptyBits } from './bit-set.js';
import type { TraceCoverage } from './per-trace.js';
import type { CoverageCount } from './report.js';

/**
 * The parts of a state graph that a suite of traces has covered. A trace can match several behaviours, so a part can be
 * certainly covered (`taken` in reports) or possibly covered (`perhaps`). The two sets may overlap.
 */
export interface Tally {
  readonly coveredSteps: Bits;
  readonly possiblyCoveredSteps: Bits;
  readonly coveredStates: Bits;
  readonly possiblyCoveredStates: Bits;
  readonly coveredActions: Set<string>;
  readonly possiblyCoveredActions: Set<string>;
}

export function emptyTally({ size, targets }: StateGraph): Tally {
  return {
    coveredSteps: emptyBits(targets.length),
    possiblyCoveredSteps: emptyBits(targets.length),
    coveredStates: emptyBits(size),
    possiblyCoveredStates: emptyBits(size),
    coveredActions: new Set(),
    possiblyCoveredActions: new Set(),
  };
}

/**
 * Adds one trace's coverage.
 *
 * @returns the number of newly covered transitions
 */
export function addTrace(tally: Tally, { steps, states, actions }: TraceCoverage): number {
  for (const step of steps.perhaps) addBit(tally.possiblyCoveredSteps, step);
  for (const state of states.taken) addBit(tally.coveredStates, state);
  for (const state of states.perhaps) addBit(tally.possiblyCoveredStates, state);
  for (const action of actions.taken) tally.coveredActions.add(action);
  for (const action of actions.perhaps) tally.possiblyCoveredActions.add(action);
  return steps.taken.filter((step) => addBit(tally.coveredSteps, step)).length;
}

/** Merges another suite's coverage of the same graph. */
export function addTally(tally: Tally, other: Tally): void {
  for (const set of [
    'coveredSteps',
    'possiblyCoveredSteps',
    'coveredStates',
    'possiblyCoveredStates',
  ] as const) {
    addBits(tally[set], other[set]);
  }
  for (const set of ['coveredActions', 'possiblyCoveredActions'] as const) {
    for (const action of other[set]) tally[set].add(action);
  }
}

/** Returns a copy whose possibly covered sets exclude everything that is certainly covered. */
export function normalizeTally(tally: Tally): Tally {
  return {
    ...tally,
    possiblyCoveredSteps: bitsWithout(tally.possiblyCoveredSteps, tally.coveredSteps),
    possiblyCoveredStates: bitsWithout(tally.possiblyCoveredStates, tally.coveredStates),
    possiblyCoveredActions: new Set(
      [...tally.possiblyCoveredActions].filter((action) => !tally.coveredActions.has(action)),
    ),
  };
}

/** Counts the actions, transitions and states of a normalized tally. */
export function countsOf(
  tally: Tally,
  graph: StateGraph,
): { readonly actions: CoverageCount; readonly steps: CoverageCount; readonly states: CoverageCount } {
  const { coveredActions, possiblyCoveredActions } = tally;
  return {
    actions: {
      total: actionsIn(graph).length,
      taken: coveredActions.size,
      perhaps: possiblyCoveredActions.size,
    },
    steps: countCovered(graph.targets.length, tally.coveredSteps, tally.possiblyCoveredSteps),
    states: countCovered(graph.size, tally.coveredStates, tally.possiblyCoveredStates),
  };
}

function countCovered(total: number, covered: Bits, possiblyCovered: Bits): CoverageCount {
  return { total, taken: countBits(covered), perhaps: countBits(possiblyCovered) };
}

/** The sorted names of the actions that label a graph's transitions. */
export function actionsIn({ labels, stepLabels }: StateGraph): readonly string[] {
  const used = new Set(stepLabels);
  const actions = new Set(labels.flatMap(({ action }, i) => (used.has(i) && action !== '' ? [action] : [])));
  return [...actions].toSorted();
}
