import { isStressTest } from '@synod/state-space/core/internal';
import type { TraceHeader } from '@synod/state-space/internal';

/**
 * A trace with at most `maxListedEvents` events is listed in full. A longer one shows `contextEvents` on each side of
 * the divergence.
 */
export const maxListedEvents = 10_000;
export const contextEvents = 1000;

/** A run with no more events keeps them all, because its report lists them if it fails. */
export const maxKeptEvents: number = isStressTest ? 4 : maxListedEvents;

/** The number of events that are kept on each side of a divergence. */
export const windowEvents: number = isStressTest ? 3 : contextEvents;

/** The number of events between checkpoints. */
export const blockEvents: number = isStressTest ? 3 : 250;

/**
 * The length up to which a run is matched whole. The order that a search of concurrent events finds shows in reports.
 * Hidden and repeated steps are rarely matched in place, and blocks alone save less than a second search can cost.
 */
export function maxWholeEvents({ order, hidden, repeatable = [] }: TraceHeader): number {
  return order === 'total' && hidden.length + repeatable.length === 0 ? blockEvents : maxKeptEvents;
}

/** The number of later events that guide a guess of the hidden steps. */
export const lookaheadEvents: number = isStressTest ? 1 : 32;

/** The length up to which a run is kept for the explanations that search all of it, such as `--shrink`. */
export const maxExplainedEvents = 100_000;

/** The number of concurrent events that may wait for one that has not been read. */
export const maxWaitingEvents: number = isStressTest ? 12 : 20_000;
