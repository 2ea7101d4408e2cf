import { type Label, type Paths, type StateGraph, shortestPaths } from '@synod/spec';
import { key } from '@synod/tla';
import {
  type InitialDivergence,
  pathTo,
  type Side,
  type Sides,
  type StateValues,
  type StepDivergence,
  stateValues,
} from '../../divergence.js';

/** A graph to be held against the expected one. */
export interface OtherSide {
  readonly side: Exclude<Side, 'expected'>;
  readonly graph: StateGraph;
  /** How many of its states, in their order, have all their steps in it: all, if it is not said. */
  readonly expanded?: number;
}

/** The result of comparing the states and steps of several sides. */
export interface SidesComparison {
  readonly divergences: readonly (InitialDivergence | StepDivergence)[];
  /** For each of the other sides: for each state of the expected graph, the same state there, or -1. */
  readonly same: readonly Int32Array[];
  /** Shortest paths in the expected graph, through states that all have. */
  readonly paths: Paths;
}

/**
 * Compares the initial states, the states and the labelled steps of graphs of one specification. A state that not all
 * have shows as a step to it from a state that they have; of the differing steps of an action that the same sides have
 * and lack, the one with the shortest path is reported, with how many there are.
 */
export function compareSides(expected: StateGraph, others: readonly OtherSide[]): SidesComparison {
  const { sides, size } = numbering(expected, others);
  const paths = shortestPaths(expected);
  const found = new Map<string, Mismatch>();
  const compare = stepComparer(sides, size);
  for (const state of paths.order) compare(state, found);
  const steps = Array.from(found.values(), (mismatch) => stepDivergence(sides, paths, mismatch));
  return {
    divergences: [...initialDivergences(sides, size), ...steps],
    same: sides.slice(1).map(({ same }) => same),
    paths,
  };
}

/** The states of a graph as all sides number them. */
interface Numbered extends Required<Omit<OtherSide, 'side'>> {
  readonly side: Side;
  /** For each state, its number: that of the expected graph, and a larger one if that has it not. */
  readonly numbers: Int32Array;
  /** For each state of the expected graph, the same state here, or -1. */
  readonly same: Int32Array;
}

/** Numbers the states of all graphs: the expected one comes first. Also says how many states there are in all. */
function numbering(
  expected: StateGraph,
  others: readonly OtherSide[],
): { readonly sides: readonly Numbered[]; readonly size: number } {
  const own = Int32Array.from({ length: expected.size }, (_, state) => state);
  const sides: Numbered[] = [
    { side: 'expected', graph: expected, expanded: expected.size, numbers: own, same: own },
  ];
  const unexpected = new Map<string, number>();
  let { size } = expected;
  for (const { side, graph, expanded = graph.size } of others) {
    const same = new Int32Array(expected.size).fill(-1);
    const numbers = Int32Array.from({ length: graph.size }, (_, state) => {
      const values = graph.values(state);
      const there = expected.find(values);
      if (there >= 0) same[there] = state;
      if (there >= 0) return there;
      // Of two graphs one alone can have it: then nobody asks for it again.
      if (others.length === 1) return size++;
      const text = values.map(key).join('\n');
      const known = unexpected.get(text) ?? size++;
      unexpected.set(text, known);
      return known;
    });
    sides.push({ side, graph, expanded, numbers, same });
  }
  return { sides, size };
}

function initialDivergences(sides: readonly Numbered[], size: number): readonly InitialDivergence[] {
  const all = sides.reduce((bits, { side }) => bits | bitOf[side], 0);
  const has = new Uint8Array(size);
  for (const { side, graph, numbers } of sides) {
    for (const state of graph.initial) {
      const number = numbers[state] as number;
      has[number] = (has[number] as number) | bitOf[side];
    }
  }
  const found: InitialDivergence[] = [];
  for (const { graph, numbers } of sides) {
    for (const state of graph.initial) {
      const number = numbers[state] as number;
      if (has[number] === all) continue;
      found.push({ type: 'initial', ...told(has[number] as number, all), state: stateValues(graph, state) });
      // The other sides that have it need not tell it again.
      has[number] = all;
    }
  }
  return found;
}

/** The first step of an action that some sides have and others lack. */
interface Mismatch {
  /** The sides, as bits: those that have it, and those that were asked. */
  readonly has: number;
  readonly asked: number;
  readonly state: number;
  readonly label: string;
  /** The step, in the graph of the side that is asked first. */
  readonly step: number;
  count: number;
}

/** Compares the steps of one state on the sides that have the state. */
function stepComparer(
  sides: readonly Numbered[],
  size: number,
): (state: number, found: Map<string, Mismatch>) => void {
  const keys = new Map<string, number>();
  const number = (label: Label): number => keys.get(label.key) ?? keys.set(label.key, keys.size).size - 1;
  const labels = sides.map(({ graph }) => Int32Array.from(graph.labels, number));
  return (state, found) => {
    // A step as one number, its label and then its target; for each the sides that have it.
    const has = new Map<number, number>();
    let asked = 0;
    // Report the steps of the code first.
    for (let i = sides.length - 1; i >= 0; i--) {
      const { side, graph, same, expanded, numbers } = sides[i] as Numbered;
      const there = same[state] as number;
      if (there < 0 || there >= expanded) continue;
      const bit = bitOf[side];
      asked |= bit;
      for (let at = graph.offsets[there] as number; at < (graph.offsets[there + 1] as number); at++) {
        const label = labels[i]?.[graph.stepLabels[at] as number] as number;
        const code = label * size + (numbers[graph.targets[at] as number] as number);
        has.set(code, (has.get(code) ?? 0) | bit);
      }
    }
    for (const [code, bits] of has) if (bits !== asked) note(state, code, bits, asked, found);
  };

  function note(state: number, code: number, has: number, asked: number, found: Map<string, Mismatch>): void {
    const first = firstOf(has);
    const index = sides.findIndex(({ side }) => side === first);
    const { graph, same, numbers } = sides[index] as Numbered;
    let at = graph.offsets[same[state] as number] as number;
    const codeAt = (): number =>
      (labels[index]?.[graph.stepLabels[at] as number] as number) * size +
      (numbers[graph.targets[at] as number] as number);
    while (codeAt() !== code) at++;
    const label = graph.labels[graph.stepLabels[at] as number] as Label;
    const id = `${has}/${asked} ${label.action}`;
    const known = found.get(id);
    if (known === undefined) found.set(id, { has, asked, state, label: label.key, step: at, count: 1 });
    else known.count++;
  }
}

function stepDivergence(
  sides: readonly Numbered[],
  paths: Paths,
  { has, asked, state, label, step, count }: Mismatch,
): StepDivergence {
  const targets = (side: Side): readonly StateValues[] => {
    const { graph, same } = sides.find((candidate) => candidate.side === side) ?? {};
    const there = same?.[state] ?? -1;
    return graph === undefined || there < 0
      ? []
      : targetsOf(graph, there, label).map((to) => stateValues(graph, to));
  };
  const whose = told(has, asked);
  const { graph } = sides.find(({ side }) => side === whose.onlyIn) as Numbered;
  return {
    type: 'step',
    ...whose,
    path: pathTo((sides[0] as Numbered).graph, paths, state),
    label: graph.labels[graph.stepLabels[step] as number] as Label,
    target: stateValues(graph, graph.targets[step] as number),
    expectedTargets: targets('expected'),
    actualTargets: targets('actual'),
    ...(whose.sides === undefined ? {} : { compiledTargets: targets('compiled') }),
    count,
  };
}

function targetsOf(graph: StateGraph, state: number, label: string): readonly number[] {
  // Labels without their parameters may be the same.
  const targets = new Set<number>();
  for (let i = graph.offsets[state] as number; i < (graph.offsets[state + 1] as number); i++) {
    if (graph.labels[graph.stepLabels[i] as number]?.key === label) targets.add(graph.targets[i] as number);
  }
  return [...targets];
}

/** Sides as bits. */
const bitOf: { readonly [side in Side]: number } = { expected: 1, actual: 2, compiled: 4 };

const order: readonly Side[] = ['expected', 'compiled', 'actual'];

/** The sides whose bits are set. */
function sidesOf(bits: number): readonly Side[] {
  return order.filter((side) => (bits & bitOf[side]) !== 0);
}

/** The side that is asked first. */
function firstOf(bits: number): Side {
  return (bits & 1) !== 0 ? 'expected' : (bits & 2) !== 0 ? 'actual' : 'compiled';
}

/** Names the sides that have something. If only two sides were asked, one name is enough. */
function told(has: number, asked: number): { readonly onlyIn: Side; readonly sides?: Sides } {
  const onlyIn = firstOf(has);
  if ((asked & bitOf.compiled) === 0) return { onlyIn };
  return { onlyIn, sides: { has: sidesOf(has), lacks: sidesOf(asked & ~has) } };
}

/** The result of comparing two state graphs. */
export interface GraphComparison {
  readonly divergences: readonly (InitialDivergence | StepDivergence)[];
  /** For each state of the expected graph, the same state of the actual one, or -1. */
  readonly same: Int32Array;
  /** Shortest paths in the expected graph, through states that both have. */
  readonly paths: Paths;
}

/**
 * Compares the initial states, the states and the labelled steps of two graphs of one specification. A state
 * that only one side has shows as a step to it from a state that both have; of the differing steps of an action
 * the one with the shortest path is reported, with how many there are.
 *
 * @param expanded how many states of the actual graph, in their order, have all their steps in it
 */
export function compareGraphs(
  expected: StateGraph,
  actual: StateGraph,
  expanded: number = actual.size,
): GraphComparison {
  const { divergences, same, paths } = compareSides(expected, [{ side: 'actual', graph: actual, expanded }]);
  return { divergences, same: same[0] as Int32Array, paths };
}
