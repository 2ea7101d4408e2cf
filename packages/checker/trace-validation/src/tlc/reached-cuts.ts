import type { TlaValue } from '@synod/tla';
import type { EventOrder } from '../order.js';
import { firstUnmatched } from '../run/validate.js';
import { type Cut, cutSize, type MaximalCut, type Outcome } from '../search/search.js';

/** TLC's result for one trace. */
export interface TlcOutcome extends Pick<Outcome, 'conforms' | 'matched' | 'first'> {
  /**
   * For a diverging trace, every maximal cut, largest first. A cut is a prefix of the trace, given as the number of
   * matched events per process.
   */
  readonly maximal: readonly TlcMaximalCut[];
}

export interface TlcMaximalCut extends Pick<MaximalCut, 'cut'> {
  /** The possible states after the cut, before any unlogged step. Each state lists the variables' values in order. */
  readonly states: readonly (readonly TlaValue[])[];
}

/** A line printed by the generated trace-validation module: a cut that TLC reached, and a state directly after it. */
export interface ReachedCut {
  /** The index of the trace, from 0. */
  readonly trace: number;
  /** The cut as canonical text. */
  readonly cut: string;
  /** The values of the variables, as a tuple in TLC's syntax. */
  readonly state: string;
}

/**
 * Parses a line of TLC's output as a `ReachedCut`. Returns undefined for a line that the specification itself printed.
 */
export function parseReachedCut(line: string, tag: string): ReachedCut | undefined {
  const start = `<<"${tag}", `;
  if (!line.startsWith(start)) return undefined;
  const cutStart = line.indexOf('<<', start.length);
  const cutEnd = line.indexOf('>>', cutStart);
  return {
    trace: Number(line.slice(start.length, cutStart - 2)) - 1,
    cut: line.slice(cutStart + 2, cutEnd),
    state: line.slice(cutEnd + 4, -2),
  };
}

/** Parses the text of a cut. */
export function cutOf(text: string): Cut {
  return text.split(', ').map(Number);
}

/** Builds a trace's outcome from its maximal cuts. There are none if no initial state matches. */
export function tlcOutcome(order: EventOrder, maximal: readonly TlcMaximalCut[]): TlcOutcome {
  const [largest] = maximal;
  const events = order.logs.reduce((sum, log) => sum + log.length, 0);
  const matched = largest === undefined ? 0 : cutSize(largest.cut);
  if (matched === events) return { conforms: true, matched, maximal: [], first: undefined };
  const emptyCut = { cut: order.logs.map(() => 0), states: [] };
  const cuts = largest === undefined ? [emptyCut] : maximal;
  const first = firstUnmatched(
    order,
    cuts.map(({ cut }) => ({ cut, states: [] })),
  );
  return { conforms: false, matched, maximal: cuts, first };
}
