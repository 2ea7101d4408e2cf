import type { DivergenceReport, EventReport, MismatchReport } from '@synod/trace-validation/internal';

/** One process's events around a divergence. */
export interface Lane {
  /** Undefined for the single lane of a total order. */
  readonly process: string | undefined;
  /** The number of its events that match. */
  readonly matched: number;
  readonly events: readonly EventReport[];
  /** The numbers of events omitted before and after `events`. */
  readonly earlier: number;
  readonly later?: number;
}

/**
 * Reports a divergence in the format of the search. A monitor follows one order and never has a complete state, so there
 * is one prefix, without states.
 *
 * @param next the events that cannot follow the prefix
 */
export function singlePrefixDivergence(
  matched: number,
  next: readonly MismatchReport[],
  lanes: readonly Lane[],
): DivergenceReport {
  const [first] = next;
  if (first === undefined) throw new Error('expected a diverging run to have a rejected event');
  return {
    first: first.event,
    prefixes: [{ matched, cut: lanes.map((lane) => lane.matched), states: [], stateCount: 1, next }],
    prefixCount: 1,
    lanes: lanes.map(({ process, events, earlier, later = 0 }) => ({
      ...(process !== undefined && { process }),
      events,
      ...(earlier > 0 && { earlier }),
      ...(later > 0 && { later }),
    })),
  };
}
