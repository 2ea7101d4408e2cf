import { describe, InputError, type Place } from '@synod/tla';
import type { Trace } from './trace.js';

/** Whether the `meta` of a header or an event says that earlier steps were not traced. */
export function isMidRun(meta: unknown): boolean {
  return typeof meta === 'object' && meta !== null && 'midRun' in meta && meta.midRun === true;
}

/** Why a rejected event does not prove that this trace diverges; undefined if no gap is marked. */
export function gapReason(trace: Trace): string | undefined {
  const { gap, order } = trace.header;
  // Only events with clocks can be marked, and those of a long total order are created on demand.
  const place = gap ?? (order === 'clock' ? trace.events.find(({ midRun }) => midRun)?.place : undefined);
  return place && gapText(place);
}

/** The reason for an inconclusive verdict, given the line that is marked with `midRun`. */
export function gapText(place: Place): string {
  const message =
    'steps before this line were not traced, so a later event that the specification rejects may be correct. Enable tracing on all members from their first start, and keep it enabled.';
  return describe(new InputError('missing-events', message, place));
}
