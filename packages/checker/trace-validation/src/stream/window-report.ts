import type { DivergenceReport, EventReport } from '../report.js';

/**
 * Translates the report on a window of a totally ordered run to positions in the run.
 *
 * @param before the number of events before the window
 * @param after the number of events after it
 */
export function placeInRun(divergence: DivergenceReport, before: number, after: number): DivergenceReport {
  const { first, prefixes, lanes, suggestions, shrunk } = divergence;
  const moved = (event: EventReport): EventReport => ({ ...event, index: before + event.index });
  return {
    ...divergence,
    first: moved(first),
    prefixes: prefixes.map((prefix) => ({
      ...prefix,
      matched: before + prefix.matched,
      cut: [before + prefix.matched],
      ...(prefix.behaviour && {
        behaviour: prefix.behaviour.map((step) =>
          step.event === undefined ? step : { ...step, event: before + step.event },
        ),
        ...omitted('earlier', before + (prefix.earlier ?? 0)),
      }),
      next: prefix.next.map((mismatch) => ({ ...mismatch, event: moved(mismatch.event) })),
    })),
    lanes: lanes.map(({ earlier = 0, events, later = 0 }) => ({
      ...omitted('earlier', before + earlier),
      events: events.map(moved),
      ...omitted('later', after + later),
    })),
    ...(suggestions && {
      suggestions: suggestions.map((found) => ({
        ...found,
        matched: before + found.matched,
        conforms: found.conforms && after === 0,
      })),
    }),
    // The remaining events do not start in an initial state, so they are not a trace.
    ...(shrunk && before > 0 && { shrunk: { shortest: false, events: shrunk.events.map(moved), lines: [] } }),
  };
}

function omitted(name: 'earlier' | 'later', count: number): object {
  return count === 0 ? {} : { [name]: count };
}
