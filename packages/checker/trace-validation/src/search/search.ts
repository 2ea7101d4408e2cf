import { DeadlineError, limitError } from '@synod/state-space/core/internal';
import { InputError, type Place } from '@synod/tla';
import type { TraceEvent } from '../trace.js';

/** Limits on a trace validation search. */
export interface SearchOptions {
  /**
   * The maximum number of possible states at one position of a totally ordered trace, or of (cut, state) pairs in one
   * search level of a partially ordered trace. Default: 1,000,000.
   */
  readonly maxFrontier?: number;
  /**
   * The threshold for switching search strategy. For a partial order, it is the number of pairs visited before
   * partial-order reduction starts. For a total order, best-first search starts once hidden (unlogged) steps reach this
   * many states per 20 events. Default: 20,000.
   */
  readonly patience?: number;
  /** Polled frequently. The search stops once it returns true. */
  readonly expired?: () => boolean;
}

export const defaultMaxFrontier = 1_000_000;

export const defaultStrategyThreshold = 20_000;

/** The timeout error, with the search's progress. */
export function timeoutError(matched: number, place: Place | undefined): InputError {
  return limitError(
    `timed out after matching ${matched === 1 ? '1 event' : `${matched} events`}. Increase --timeout.`,
    place,
  );
}

/** The error for hidden steps that exceed the frontier limit, or that of the memory. */
export function hiddenLimitError(states: number, action: string | undefined, isMemory: boolean): InputError {
  const cause = action === undefined ? '' : `, most of them by ${action}`;
  const remedy = isMemory ? 'They do not fit in memory, so' : 'Increase --max-frontier, or';
  return limitError(
    `hidden steps lead to more than ${states} states${cause}. ${remedy} log more actions or state.`,
    undefined,
  );
}

/**
 * Runs a task, and adds a location to any `limit` error that lacks one.
 *
 * @param matched returns the number of events matched so far
 */
export function withLimitLocation<T>(place: Place | undefined, matched: () => number, work: () => T): T {
  try {
    return work();
  } catch (error) {
    throw locatedLimit(error, place, matched());
  }
}

/** Adds a location to a `limit` error that lacks one. Any other error is returned as it is. */
export function locatedLimit(error: unknown, place: Place | undefined, matched: number): unknown {
  if (!(error instanceof InputError) || error.code !== 'limit' || error.place.file !== undefined)
    return error;
  if (error instanceof DeadlineError) return timeoutError(matched, place);
  return new InputError(error.code, error.message, place, { cause: error });
}

/** A prefix of a partial order: the number of events matched for each process. */
export type Cut = readonly number[];

/** The number of events in a cut. */
export function cutSize(cut: Cut): number {
  return cut.reduce((sum, count) => sum + count, 0);
}

/** A cut that some behaviour matches and that no matching cut extends. */
export interface MaximalCut {
  readonly cut: Cut;
  /** The IDs of the possible states after the cut, before any hidden step. Empty if `init` matches no initial state. */
  readonly states: readonly number[];
}

/** The result of a search. */
export interface Outcome {
  readonly conforms: boolean;
  /** The maximum number of events that some behaviour matches. */
  readonly matched: number;
  /** For a diverging trace, every maximal cut, largest first. */
  readonly maximal: readonly MaximalCut[];
  /** For a diverging trace, the first event that no behaviour matches. */
  readonly first: TraceEvent | undefined;
  /** The number of (cut, state) pairs visited. */
  readonly visited: number;
}

/** The result of searching a partial order. */
export interface PartialResult {
  /** The last (cut, state) pair of a behaviour that matches every event; undefined if there is none. */
  readonly end: SearchNode | undefined;
  /** The pairs that have no successor, if no behaviour matches every event. Their cuts include every maximal cut. */
  readonly deadEnds: readonly SearchNode[];
  readonly visited: number;
}

/** The result of a search that may give up. */
export interface Attempt extends PartialResult {
  /** False if it left out pairs, and found no behaviour among the others. */
  readonly isDecided: boolean;
}

/** The states of one matching behaviour: an initial state, then the state directly after each event. */
export interface Walk {
  readonly start: number;
  /** The process of each event, and the state after it. */
  readonly steps: readonly { readonly process: number; readonly state: number }[];
}

/** The processes of some events, from the last to the first. */
export type Trail = { readonly process: number; readonly previous: Trail } | undefined;

/** A (cut, state) pair. */
export interface SearchNode {
  readonly cut: Cut;
  readonly state: number;
  /** An order that leads here, if only that was stored. */
  readonly trail?: Trail;
  /** Returns the path to this pair, if it was stored. `maxSteps` limits the path to its last events. */
  walk(maxSteps?: number): Walk | undefined;
}
