// A coverage report identifies states and steps by number. Earlier versions numbered the graph of a compiled specification differently:
// they sorted each state's steps by label and target, and their compiler could emit the successors of some actions before all
// others. Those actions are not recorded in the report, so subsets of actions are tried. The digest rules out a wrong guess.
import type { Label, StateGraph } from '@synod/spec';
import { addBit, type Bits, emptyBits, hasBit } from './bit-set.js';
import { graphDigest } from './graph-digest.js';
import { actionOf } from './lattice.js';
import { actionsIn, type Tally } from './tally.js';

/** For each state number and step number of a stored report, the corresponding number in the current graph. */
export interface Numbering {
  readonly states: readonly number[];
  readonly steps: readonly number[];
}

/** The search gives up after hashing this many states and steps in total, which takes a few seconds. */
const maxHashed = 5_000_000;

/** Finds the earlier numbering under which the graph has the given digest, if there is one. */
export function legacyNumbering(graph: StateGraph, digest: string): Numbering | undefined {
  let hashed = 0;
  for (const firstActions of subsetsBySize(actionsIn(graph))) {
    const candidate = renumber(graph, new Set(firstActions));
    if (graphDigest(candidate.graph) === digest) return candidate;
    hashed += graph.size + graph.targets.length;
    if (hashed > maxHashed) break;
  }
  return undefined;
}

/** Translates the coverage bit sets from an earlier numbering to the current one. */
export function translateTally(tally: Tally, { states, steps }: Numbering): Tally {
  return {
    ...tally,
    coveredSteps: translate(tally.coveredSteps, steps),
    possiblyCoveredSteps: translate(tally.possiblyCoveredSteps, steps),
    coveredStates: translate(tally.coveredStates, states),
    possiblyCoveredStates: translate(tally.possiblyCoveredStates, states),
  };
}

function translate(bits: Bits, numbers: readonly number[]): Bits {
  const translated = emptyBits(numbers.length);
  for (const [stored, current] of numbers.entries()) if (hasBit(bits, stored)) addBit(translated, current);
  return translated;
}

/** Numbers states and labels breadth first, following the steps of `firstActions` before the others. */
function renumber(
  graph: StateGraph,
  firstActions: ReadonlySet<string>,
): Numbering & { readonly graph: StateGraph } {
  const [states, labels] = [createInterner(), createInterner()];
  const rank = (step: number): number => (firstActions.has(actionOf(graph, step)) ? 0 : 1);
  const initial = graph.initial.map(states.intern);
  const offsets = [0];
  const edges: { readonly step: number; readonly label: number; readonly target: number }[] = [];
  // The array grows during the iteration.
  for (const state of states.items) {
    const [start, end] = [graph.offsets[state] as number, graph.offsets[state + 1] as number];
    const outgoing = Array.from({ length: end - start }, (_, i) => start + i)
      .sort((a, b) => rank(a) - rank(b))
      .map((step) => ({
        step,
        label: labels.intern(graph.stepLabels[step] as number),
        target: states.intern(graph.targets[step] as number),
      }));
    for (const edge of outgoing.sort((a, b) => a.label - b.label || a.target - b.target)) edges.push(edge);
    offsets.push(edges.length);
  }
  return {
    states: states.items,
    steps: edges.map(({ step }) => step),
    graph: {
      ...graph,
      size: states.items.length,
      initial,
      labels: labels.items.map((label) => graph.labels[label] as Label),
      offsets: Int32Array.from(offsets),
      stepLabels: Int32Array.from(edges, ({ label }) => label),
      targets: Int32Array.from(edges, ({ target }) => target),
      values: (state) => graph.values(states.items[state] as number),
      find: (values) => states.items.indexOf(graph.find(values)),
    },
  };
}

/** Assigns IDs to items in order of first occurrence. */
function createInterner(): {
  readonly items: readonly number[];
  readonly intern: (item: number) => number;
} {
  const items: number[] = [];
  const numbers: number[] = [];
  return { items, intern: (item) => (numbers[item] ??= items.push(item) - 1) };
}

function* subsetsBySize(items: readonly string[]): Iterable<readonly string[]> {
  for (let size = 0; size <= items.length; size++) yield* combinations(items, size);
}

function* combinations(items: readonly string[], size: number): Iterable<readonly string[]> {
  if (size === 0) return yield [];
  for (const [i, item] of items.entries()) {
    for (const rest of combinations(items.slice(i + 1), size - 1)) yield [item, ...rest];
  }
}
