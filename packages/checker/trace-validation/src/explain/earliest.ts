// A wrong event also blocks the processes that wait for its own, as for a lock. Timestamps or one file show which came first.
import { type EventOrder, nextEvents } from '../order.js';
import type { Cut, MaximalCut } from '../search/search.js';
import { compareTimes } from '../times.js';
import type { Trace, TraceEvent } from '../trace.js';

/** Compares some events by when they ended, if the trace shows that. */
export function chronology(
  { header }: Trace,
  events: readonly TraceEvent[],
): ((a: TraceEvent, b: TraceEvent) => number) | undefined {
  if (header.order === 'interval') return (a, b) => compareTimes(a, 'end', b, 'end');
  const isOneFile = events.every(({ place }) => place.file === events[0]?.place.file);
  return isOneFile ? (a, b) => (a.place.line ?? 0) - (b.place.line ?? 0) : undefined;
}

/** The earliest event that no order allows along with the earlier ones, and a cut that has those. */
export function earliestFailure(
  { trace, order }: { readonly trace: Trace; readonly order: EventOrder },
  maximal: readonly MaximalCut[],
): { readonly cut: Cut; readonly event: TraceEvent } | undefined {
  const blocked = maximal.map(({ cut }) =>
    nextEvents(order, cut).map(({ process, index }) => order.event(process, index) as TraceEvent),
  );
  const compare = chronology(trace, blocked.flat());
  if (compare === undefined) return undefined;
  return maximal
    .map(({ cut }, i) => ({ cut, event: blocked[i]?.toSorted(compare)[0] as TraceEvent }))
    .toSorted((a, b) => compare(b.event, a.event))[0];
}
