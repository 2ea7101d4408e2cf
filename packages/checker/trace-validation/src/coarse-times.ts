// OpenTelemetry's JavaScript SDK truncates the start of a span to a millisecond, and adds the exact duration. Spans that
// ran one after the other then seem to overlap, and would conform in any order.
import { timeText } from './times.js';
import type { Trace, TraceEvent } from './trace.js';

/**
 * Orders the OTLP events that may overlap only because of that truncation, as their file lists them.
 *
 * @returns undefined if the trace has no truncated times, or no concurrent events
 */
export function withoutTruncationOverlap(trace: Trace): Trace | undefined {
  if (trace.header.byTime !== true || trace.header.order === 'total') return undefined;
  if (!trace.events.some(isTruncated)) return undefined;
  const events = trace.events.map((event, position) => {
    if (!isTruncated(event)) return event;
    // The position breaks ties, as a fraction of a nanosecond.
    const rest = `000000.${String(position).padStart(10, '0')}`;
    const start = timeText(event, 'start').slice(0, 13) + rest;
    const end = timeText(event, 'end').slice(0, 13) + rest;
    return { ...event, start: Number(start), end: Number(end), exact: { start, end } };
  });
  return { ...trace, events };
}

export function isTruncated(event: TraceEvent): boolean {
  return event.scope !== undefined && /^\d{13}000000$/.test(timeText(event, 'start'));
}
