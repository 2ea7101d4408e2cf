import { type Label, type Paths, type StateGraph, shortestPaths } from '@synod/spec';
import { identityIds, type StateValues, stateValues } from '@synod/state-space/internal';
import { key } from '@synod/tla';
import { type InitialDivergence, pathTo, type Side, type Sides, type StepDivergence } from './divergence.js';

/** One side of a comparison: a graph to compare with the expected graph. */
export interface OtherSide {
  /** `actual` is the TypeScript specification's graph, and `compiled` is the graph from Synod's TLA+ compiler. */
  readonly side: Exclude<Side, 'expected'>;
  readonly graph: StateGraph;
  /** The states with an ID below this were fully expanded. Default: all states. */
  readonly expanded?: number;
}

/** The result of comparing the states and transitions of several sides. */
export interface SidesComparison {
  readonly divergences: readonly (InitialDivergence | StepDivergence)[];
  /** For each other side, maps the expected graph's state IDs to that side's, or to -1. */
  readonly localIds: readonly Int32Array[];
  /** Shortest paths in the expected graph. */
  readonly paths: Paths;
}

/**
 * Compares the initial states, states and labelled transitions of several graphs of one specification. A state that
 * only some sides have is reported as a transition to it from a common state. Differing transitions are grouped by
 * action and by which sides have them; each group is reported once, with its shortest path and a count.
 */
export function compareSides(expected: StateGraph, otherSides: readonly OtherSide[]): SidesComparison {
  const { sides, size } = alignStates(expected, otherSides);
  const paths = shortestPaths(expected);
  const mismatches = new Map<string, Mismatch>();
  const compare = createStepComparer(sides, size);
  for (const state of paths.order) compare(state, mismatches);
  const steps = Array.from(mismatches.values(), (mismatch) => stepDivergence(sides, paths, mismatch));
  return {
    divergences: [...initialDivergences(sides, size), ...steps],
    localIds: sides.slice(1).map(({ localIds }) => localIds),
    paths,
  };
}

/** A graph without the values of its states. */
export type Transitions = Pick<
  StateGraph,
  'size' | 'initial' | 'labels' | 'offsets' | 'stepLabels' | 'targets'
>;

/** A graph whose states have IDs that are common to all sides. */
interface AlignedSide<Graph extends Transitions = StateGraph> {
  readonly side: Side;
  readonly graph: Graph;
  readonly expanded: number;
  /** The common ID of each state: its ID in the expected graph, or a larger one if that graph lacks it. */
  readonly commonIds: Int32Array;
  /** Maps the first side's state IDs to this graph's, or to -1. */
  readonly localIds: Int32Array;
}

/**
 * Assigns common IDs to the states of all graphs, starting with the expected one. `size` is the total number of states.
 */
function alignStates(
  expected: StateGraph,
  otherSides: readonly OtherSide[],
): { readonly sides: readonly AlignedSide[]; readonly size: number } {
  const identity = identityIds(expected.size);
  const sides: AlignedSide[] = [
    { side: 'expected', graph: expected, expanded: expected.size, commonIds: identity, localIds: identity },
  ];
  const unexpected = new Map<string, number>();
  let { size } = expected;
  for (const { side, graph, expanded = graph.size } of otherSides) {
    const localIds = new Int32Array(expected.size).fill(-1);
    const commonIds = Int32Array.from({ length: graph.size }, (_, state) => {
      const values = graph.values(state);
      const expectedId = expected.find(values);
      if (expectedId >= 0) localIds[expectedId] = state;
      if (expectedId >= 0) return expectedId;
      // With only two graphs, no other side can share this state, so it need not be stored.
      if (otherSides.length === 1) return size++;
      const text = values.map(key).join('\n');
      const id = unexpected.get(text) ?? size++;
      unexpected.set(text, id);
      return id;
    });
    sides.push({ side, graph, expanded, commonIds, localIds });
  }
  return { sides, size };
}

function initialDivergences(sides: readonly AlignedSide[], size: number): readonly InitialDivergence[] {
  return initialMismatches(sides, size).map(({ graph, state, ...attribution }) => ({
    type: 'initial',
    ...attribution,
    state: stateValues(graph, state),
  }));
}

/** An initial state that some sides lack, with its ID in a graph that has it. */
interface InitialMismatch<Graph> extends Pick<InitialDivergence, 'onlyIn' | 'sides'> {
  readonly graph: Graph;
  readonly state: number;
}

function initialMismatches<Graph extends Transitions>(
  sides: readonly AlignedSide<Graph>[],
  size: number,
): readonly InitialMismatch<Graph>[] {
  const allSides = sides.reduce((bits, { side }) => bits | bitOf[side], 0);
  const presentIn = new Uint8Array(size);
  for (const { side, graph, commonIds } of sides) {
    for (const state of graph.initial) {
      const id = commonIds[state] as number;
      presentIn[id] = (presentIn[id] as number) | bitOf[side];
    }
  }
  const mismatches: InitialMismatch<Graph>[] = [];
  for (const { graph, commonIds } of sides) {
    for (const state of graph.initial) {
      const id = commonIds[state] as number;
      if (presentIn[id] === allSides) continue;
      mismatches.push({ ...attributeToSides(presentIn[id] as number, allSides), graph, state });
      // Report it only once, even if other sides have it too.
      presentIn[id] = allSides;
    }
  }
  return mismatches;
}

/** The first transition of an action that some sides have and others lack. */
interface Mismatch {
  /** Bit masks of the sides that have the transition, and of the sides that were compared. */
  readonly presentIn: number;
  readonly compared: number;
  readonly state: number;
  readonly label: string;
  /** The transition's index in the graph of the first side that has it. */
  readonly step: number;
  count: number;
}

/**
 * Returns a function that compares the transitions from one state, across the sides that have that state.
 *
 * @param isTolerated whether a side may have a transition that the others lack
 */
function createStepComparer(
  sides: readonly AlignedSide<Transitions>[],
  size: number,
  isTolerated?: (difference: StepDifference) => boolean,
): (state: number, mismatches: Map<string, Mismatch>) => void {
  const keys = new Map<string, number>();
  const labelId = (label: Label): number => keys.get(label.key) ?? keys.set(label.key, keys.size).size - 1;
  const labels = sides.map(({ graph }) => Int32Array.from(graph.labels, labelId));
  return (state, mismatches) => {
    // Maps each transition, encoded as `label * size + target`, to the sides that have it.
    const presentIn = new Map<number, number>();
    let compared = 0;
    // Report the TypeScript specification's transitions first.
    for (let i = sides.length - 1; i >= 0; i--) {
      const { side, graph, localIds, expanded, commonIds } = sides[i] as AlignedSide<Transitions>;
      const localId = localIds[state] as number;
      if (localId < 0 || localId >= expanded) continue;
      const bit = bitOf[side];
      compared |= bit;
      for (
        let edge = graph.offsets[localId] as number;
        edge < (graph.offsets[localId + 1] as number);
        edge++
      ) {
        const label = labels[i]?.[graph.stepLabels[edge] as number] as number;
        const code = label * size + (commonIds[graph.targets[edge] as number] as number);
        presentIn.set(code, (presentIn.get(code) ?? 0) | bit);
      }
    }
    for (const [code, bits] of presentIn)
      if (bits !== compared) recordMismatch(state, code, bits, compared, mismatches);
  };

  function recordMismatch(
    state: number,
    code: number,
    presentIn: number,
    compared: number,
    mismatches: Map<string, Mismatch>,
  ): void {
    const first = firstSide(presentIn);
    const index = sides.findIndex(({ side }) => side === first);
    const { graph, localIds, commonIds } = sides[index] as AlignedSide<Transitions>;
    let edge = graph.offsets[localIds[state] as number] as number;
    const currentCode = (): number =>
      (labels[index]?.[graph.stepLabels[edge] as number] as number) * size +
      (commonIds[graph.targets[edge] as number] as number);
    while (currentCode() !== code) edge++;
    if (isTolerated?.({ onlyIn: first, state, step: edge }) === true) return;
    const label = graph.labels[graph.stepLabels[edge] as number] as Label;
    const id = `${presentIn}/${compared} ${label.action}`;
    const existing = mismatches.get(id);
    if (existing === undefined)
      mismatches.set(id, { presentIn, compared, state, label: label.key, step: edge, count: 1 });
    else existing.count++;
  }
}

function stepDivergence(
  sides: readonly AlignedSide[],
  paths: Paths,
  { presentIn, compared, state, label, step, count }: Mismatch,
): StepDivergence {
  const targets = (side: Side): readonly StateValues[] => {
    const { graph, localIds } = sides.find((candidate) => candidate.side === side) ?? {};
    const localId = localIds?.[state] ?? -1;
    return graph === undefined || localId < 0
      ? []
      : targetsOf(graph, localId, label).map((to) => stateValues(graph, to));
  };
  const attribution = attributeToSides(presentIn, compared);
  const { graph } = sides.find(({ side }) => side === attribution.onlyIn) as AlignedSide;
  return {
    type: 'step',
    ...attribution,
    path: pathTo((sides[0] as AlignedSide).graph, paths, state),
    label: graph.labels[graph.stepLabels[step] as number] as Label,
    target: stateValues(graph, graph.targets[step] as number),
    expectedTargets: targets('expected'),
    actualTargets: targets('actual'),
    ...(attribution.sides === undefined ? {} : { compiledTargets: targets('compiled') }),
    count,
  };
}

/** The successors of a state under the label with this key. */
export function targetsOf(graph: Transitions, state: number, label: string): readonly number[] {
  // Several transitions can have the same label and target if action parameters are omitted.
  const targets = new Set<number>();
  for (let i = graph.offsets[state] as number; i < (graph.offsets[state + 1] as number); i++) {
    if (graph.labels[graph.stepLabels[i] as number]?.key === label) targets.add(graph.targets[i] as number);
  }
  return [...targets];
}

/** The bit for each side in a mask. */
const bitOf: { readonly [side in Side]: number } = { expected: 1, actual: 2, compiled: 4 };

const sideOrder: readonly Side[] = ['expected', 'compiled', 'actual'];

function sidesOf(bits: number): readonly Side[] {
  return sideOrder.filter((side) => (bits & bitOf[side]) !== 0);
}

/** The first side in a mask, in the order expected, actual, compiled. */
function firstSide(bits: number): Side {
  return (bits & 1) !== 0 ? 'expected' : (bits & 2) !== 0 ? 'actual' : 'compiled';
}

/** Names the sides that have a state or transition. Unless `compiled` was compared, one name is enough. */
function attributeToSides(
  presentIn: number,
  compared: number,
): { readonly onlyIn: Side; readonly sides?: Sides } {
  const onlyIn = firstSide(presentIn);
  if ((compared & bitOf.compiled) === 0) return { onlyIn };
  return { onlyIn, sides: { has: sidesOf(presentIn), lacks: sidesOf(compared & ~presentIn) } };
}

/** The result of comparing two state graphs. */
export interface GraphComparison {
  readonly divergences: readonly (InitialDivergence | StepDivergence)[];
  /** Maps the expected graph's state IDs to the actual graph's, or to -1. */
  readonly same: Int32Array;
  /** Shortest paths in the expected graph. */
  readonly paths: Paths;
}

/**
 * Compares the initial states, states and labelled transitions of two graphs of one specification. A state that only
 * one graph has is reported as a transition to it from a common state. For each action, the differing transition with
 * the shortest path is reported, with a count.
 *
 * @param expanded the states of `actual` with an ID below this were fully expanded
 */
export function compareGraphs(
  expected: StateGraph,
  actual: StateGraph,
  expanded: number = actual.size,
): GraphComparison {
  const { divergences, localIds, paths } = compareSides(expected, [
    { side: 'actual', graph: actual, expanded },
  ]);
  return { divergences, same: localIds[0] as Int32Array, paths };
}

/** A transition that only one of two graphs has. */
export interface StepDifference {
  readonly onlyIn: Side;
  /** The state at which the graphs were compared. */
  readonly state: number;
  /** The transition's index in the graph that has it. */
  readonly step: number;
}

/** A graph in which several states may correspond to one state of the expected graph. */
export interface ProjectedGraph {
  readonly graph: Transitions;
  /** The states with an ID below this were fully expanded. */
  readonly expanded: number;
  /** Each state's ID in the expected graph, or a larger one if that graph lacks it. */
  readonly views: Int32Array;
}

/**
 * Like `compareGraphs`, but compares each state of the second graph separately with its view. Of the differing transitions, it
 * returns only those of the first such state.
 */
export function compareProjection(
  expected: StateGraph,
  { graph, expanded, views }: ProjectedGraph,
  isTolerated: (difference: StepDifference) => boolean,
): { readonly initial: readonly InitialMismatch<Transitions>[]; readonly steps: readonly StepDifference[] } {
  const size = views.reduce((max, view) => Math.max(max, view + 1), expected.size);
  const sides: readonly AlignedSide<Transitions>[] = [
    { side: 'actual', graph, expanded, commonIds: views, localIds: identityIds(graph.size) },
    {
      side: 'expected',
      graph: expected,
      expanded: expected.size,
      commonIds: identityIds(expected.size),
      localIds: views,
    },
  ];
  const mismatches = new Map<string, Mismatch>();
  const compare = createStepComparer(sides, size, isTolerated);
  for (let state = 0; state < expanded && mismatches.size === 0; state++) compare(state, mismatches);
  return {
    initial: initialMismatches(sides, size),
    steps: Array.from(mismatches.values(), ({ presentIn, state, step }) => ({
      onlyIn: firstSide(presentIn),
      state,
      step,
    })),
  };
}
