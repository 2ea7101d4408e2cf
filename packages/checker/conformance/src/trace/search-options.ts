import { InputError, type Place } from '@synod/tla';
import type { TraceEvent } from './trace.js';

/** How far a search may go. */
export interface SearchOptions {
  /** The most states that may be possible at one place of a total order, or pairs of a cut and a state in a partial one. */
  readonly maxFrontier?: number;
  /**
   * How many pairs of a partial order are looked at before it is worth finding out which events commute; and how many states
   * that hidden steps lead to, for every 20 events, before those are looked at first that the next event needs.
   */
  readonly patience?: number;
  /** Whether the time is over. Asked often. */
  readonly expired?: () => boolean;
}

/** The limit where none is given. */
export const defaultMaxFrontier = 1_000_000;

/** The patience where none is given. */
export const defaultPatience = 20_000;

/** The error of a search that has reached a limit. */
export function limitReached(what: string, place: Place | undefined): InputError {
  return new InputError('limit', what, place);
}

/** Says that there is no more time, and where the search was. */
export function outOfTime(matched: number, place: Place | undefined): InputError {
  return limitReached(
    `time ran out when ${matched === 1 ? '1 event' : `${matched} events`} had been matched: give a longer --timeout.`,
    place,
  );
}

/** The error where hidden steps lead to more states than may be possible. */
export function tooManyHidden(most: number): InputError {
  const message = `hidden steps lead to more than ${most} states: give a greater --max-frontier, or log more of what happens.`;
  return limitReached(message, undefined);
}

/** The message where nobody knows yet how far the search was. */
export const noMoreTime = 'time ran out: give a longer --timeout.';

/**
 * Does something that may come to a limit, and says where it was if the limit itself does not.
 *
 * @param matched how many events have been matched by then
 */
export function limitedAt<T>(place: Place | undefined, matched: () => number, work: () => T): T {
  try {
    return work();
  } catch (error) {
    if (!(error instanceof InputError) || error.code !== 'limit' || error.place.file !== undefined)
      throw error;
    if (error.message === noMoreTime) throw outOfTime(matched(), place);
    throw new InputError(error.code, error.message, place, { cause: error });
  }
}

/** Events matched so far: how many of each process's log, in the order of the processes. */
export type Cut = readonly number[];

/** How many events a cut has. */
export function cutSize(cut: Cut): number {
  return cut.reduce((sum, count) => sum + count, 0);
}

/** A cut that some behaviour matches and that none goes beyond. */
export interface MaximalCut {
  readonly cut: Cut;
  /** The states that are possible after it, before any hidden step, as numbers of the space. None if `init` matches no initial state. */
  readonly states: readonly number[];
}

/** The result of a search. */
export interface Outcome {
  readonly conforms: boolean;
  /** The most events that some behaviour matches. */
  readonly matched: number;
  /** If it diverges: every maximal cut, those with most events first. */
  readonly maximal: readonly MaximalCut[];
  /** If it diverges: the first event that no behaviour matches. */
  readonly first: TraceEvent | undefined;
  /** How many pairs of a cut and a state were looked at. */
  readonly visited: number;
}

/** The result of searching a partial order. */
export interface PartialResult {
  /** The last pair of a behaviour that takes every event; undefined if none does. */
  readonly end: Found | undefined;
  /** The pairs that nothing follows, if no behaviour takes every event: every maximal cut is among their cuts. */
  readonly stuck: readonly Found[];
  readonly visited: number;
}

/** The states that one behaviour goes through: an initial one, then one immediately after each event it takes. */
export interface Walk {
  readonly start: number;
  /** The process that each event is of, and the state after it. */
  readonly steps: readonly { readonly process: number; readonly state: number }[];
}

/** A pair of a cut and a state. */
export interface Found {
  readonly cut: Cut;
  readonly state: number;
  /** How it was reached, if that was kept: by the last so many events, if a number is given. */
  walk(most?: number): Walk | undefined;
}
