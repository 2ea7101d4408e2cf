import type { StateGraph } from '@synod/spec';
import type { CoverageCount } from './coverage-report.js';
import type { TraceCoverage } from './trace-coverage.js';

/** The parts of a graph that a suite has exercised. `perhaps` may include parts that were surely taken. */
export interface Tally {
  readonly stepsTaken: Bits;
  readonly stepsPerhaps: Bits;
  readonly statesTaken: Bits;
  readonly statesPerhaps: Bits;
  readonly actionsTaken: Set<string>;
  readonly actionsPerhaps: Set<string>;
}

export function noTally({ size, targets }: StateGraph): Tally {
  return {
    stepsTaken: noBits(targets.length),
    stepsPerhaps: noBits(targets.length),
    statesTaken: noBits(size),
    statesPerhaps: noBits(size),
    actionsTaken: new Set(),
    actionsPerhaps: new Set(),
  };
}

/** Adds what one execution exercised. @returns how many of the steps it surely took are new */
export function addTrace(tally: Tally, { steps, states, actions }: TraceCoverage): number {
  for (const step of steps.perhaps) addBit(tally.stepsPerhaps, step);
  for (const state of states.taken) addBit(tally.statesTaken, state);
  for (const state of states.perhaps) addBit(tally.statesPerhaps, state);
  for (const action of actions.taken) tally.actionsTaken.add(action);
  for (const action of actions.perhaps) tally.actionsPerhaps.add(action);
  return steps.taken.filter((step) => addBit(tally.stepsTaken, step)).length;
}

/** Adds what another suite exercised of the same graph. */
export function addTally(tally: Tally, other: Tally): void {
  for (const set of ['stepsTaken', 'stepsPerhaps', 'statesTaken', 'statesPerhaps'] as const) {
    addBits(tally[set], other[set]);
  }
  for (const set of ['actionsTaken', 'actionsPerhaps'] as const) {
    for (const action of other[set]) tally[set].add(action);
  }
}

/** The same, `perhaps` without what was surely taken. */
export function settled(tally: Tally): Tally {
  return {
    ...tally,
    stepsPerhaps: bitsWithout(tally.stepsPerhaps, tally.stepsTaken),
    statesPerhaps: bitsWithout(tally.statesPerhaps, tally.statesTaken),
    actionsPerhaps: new Set([...tally.actionsPerhaps].filter((action) => !tally.actionsTaken.has(action))),
  };
}

/** How many there are of each kind, of a tally that is settled. */
export function countsOf(
  tally: Tally,
  graph: StateGraph,
): { readonly actions: CoverageCount; readonly steps: CoverageCount; readonly states: CoverageCount } {
  const { actionsTaken, actionsPerhaps } = tally;
  return {
    actions: { total: actionsIn(graph).length, taken: actionsTaken.size, perhaps: actionsPerhaps.size },
    steps: counted(graph.targets.length, tally.stepsTaken, tally.stepsPerhaps),
    states: counted(graph.size, tally.statesTaken, tally.statesPerhaps),
  };
}

function counted(total: number, taken: Bits, perhaps: Bits): CoverageCount {
  return { total, taken: countBits(taken), perhaps: countBits(perhaps) };
}

/** The actions that label steps of a graph, sorted. */
export function actionsIn({ labels, stepLabels }: StateGraph): readonly string[] {
  const used = new Set(stepLabels);
  const actions = new Set(labels.flatMap(({ action }, i) => (used.has(i) && action !== '' ? [action] : [])));
  return [...actions].toSorted();
}

/** A set of the numbers from 0 up to some size: bit `i` of byte `i >> 3` from the lowest is number `i`. */
export type Bits = Uint8Array;

export function noBits(size: number): Bits {
  return new Uint8Array(Math.ceil(size / 8));
}

export function hasBit(bits: Bits, number: number): boolean {
  return (((bits[number >> 3] as number) >> (number & 7)) & 1) === 1;
}

/** @returns whether the number is new */
export function addBit(bits: Bits, number: number): boolean {
  if (hasBit(bits, number)) return false;
  bits[number >> 3] = (bits[number >> 3] as number) | (1 << (number & 7));
  return true;
}

/** Adds all that another set of the same size has. */
export function addBits(bits: Bits, others: Bits): void {
  others.forEach((byte, i) => {
    bits[i] = (bits[i] as number) | byte;
  });
}

/** Those of a set that are not in another one of the same size. */
export function bitsWithout(bits: Bits, others: Bits): Bits {
  return bits.map((byte, i) => byte & ~(others[i] as number));
}

/** How many numbers there are in a set. */
export function countBits(bits: Bits): number {
  let count = 0;
  for (const byte of bits) for (let rest = byte; rest !== 0; rest &= rest - 1) count++;
  return count;
}

/** A set as text. */
export function textOfBits(bits: Bits): string {
  return Buffer.from(bits).toString('base64');
}

/** The set of a text that {@link textOfBits} wrote for sets of this size; nothing if it cannot be one. */
export function bitsOfText(text: string, size: number): Bits | undefined {
  const bytes = Math.ceil(size / 8);
  if (text.length !== Math.ceil(bytes / 3) * 4) return undefined;
  const bits = Uint8Array.from(Buffer.from(text, 'base64'));
  // If this program would write the bits differently, the text has been changed. Bits beyond the last number
  // are a change too.
  if (bits.length !== bytes || textOfBits(bits) !== text) return undefined;
  const beyond = size % 8;
  return beyond > 0 && (bits[bytes - 1] as number) >> beyond > 0 ? undefined : bits;
}
