import type { Observation } from '@synod/state-space/internal';
import { formatError, InputError, type Json, type Place } from '@synod/tla';
import { LazyParameters, LazyPatterns } from './pattern/plain-values.js';
import { hasClocks } from './stamps.js';
import type { EventParameters, EventPayload, Trace, TraceEvent } from './trace.js';

/** Returns an event by index. Events of a long trace are materialized on demand. */
export function eventAt(trace: Trace, index: number): TraceEvent | undefined {
  const { log } = trace;
  if (log === undefined) return trace.events[index];
  return index < log.length ? log.event(index) : undefined;
}

/** The current fields of a log that is being read, with some events. */
export function traceOf(
  { header, warnings, leftOut, records }: Omit<Trace, 'events'>,
  events: readonly TraceEvent[],
): Trace {
  return { header, warnings, leftOut, records, events };
}

/** Returns the number of events in a trace without materializing them. */
export function eventCount(trace: Trace): number {
  return trace.log?.length ?? trace.events.length;
}

/** Serializes a trace: the header, then one line per event. Undefined fields are omitted. */
export function traceLines({ header, events }: Trace): readonly string[] {
  const { spec, constants, model, init, hidden, repeatable, order } = header;
  const first = {
    trace: 1,
    spec,
    constants: constants.size === 0 ? undefined : Object.fromEntries(constants),
    model,
    init: init.size === 0 ? undefined : observationJson(init),
    hidden: hidden.length === 0 ? undefined : hidden,
    repeatable,
    order: order === 'total' ? undefined : order,
  };
  return [JSON.stringify(first), ...events.map(eventText)];
}

function eventText(event: TraceEvent): string {
  const { process, seq, clock, start, end, exact } = event;
  const clocks = clock && Object.fromEntries(clock);
  const text = JSON.stringify({ process, seq, clock: clocks, start, end, ...payloadJson(event) });
  // JSON.stringify would round the timestamps, so substitute the full-precision text from `exact`.
  return exact === undefined
    ? text
    : text.replace(`"start":${start},"end":${end}`, `"start":${exact.start},"end":${exact.end}`);
}

/** Serializes the payload of an event. */
export function payloadJson({ action, parameters, step, state, derived }: EventPayload): {
  readonly action?: string;
  readonly params?: Json;
  readonly step?: false;
  readonly state?: ObservationJson;
  readonly derived?: ObservationJson;
} {
  return {
    ...(action === undefined ? {} : { action }),
    ...(parameters === undefined ? {} : { params: parametersJson(parameters) }),
    ...(step === undefined ? {} : { step }),
    ...(state.size === 0 ? {} : { state: observationJson(state) }),
    ...(derived.size === 0 ? {} : { derived: observationJson(derived) }),
  };
}

export function parametersJson(parameters: EventParameters): Json {
  if (parameters instanceof LazyParameters) return parameters.patterns.json;
  return parameters.by === 'name'
    ? observationJson(parameters.values)
    : parameters.values.map(({ json }) => json);
}

interface ObservationJson {
  readonly [name: string]: Json;
}

/** Builds no patterns. */
export function observationJson(observation: Observation): ObservationJson {
  if (observation instanceof LazyPatterns) return observation.json;
  return Object.fromEntries(Array.from(observation, ([name, { json }]) => [name, json]));
}

/** Whether the `meta` of a header or an event indicates that earlier steps were not traced. */
export function isMidRun(meta: unknown): boolean {
  return typeof meta === 'object' && meta !== null && 'midRun' in meta && meta.midRun === true;
}

/** If the trace marks untraced steps (`midRun`), returns the reason why a divergence is inconclusive. */
export function gapReason(trace: Trace): string | undefined {
  const { gap, order } = trace.header;
  // Only events with vector clocks can have `midRun`. Scanning other traces could materialize all their events.
  const place = gap ?? (hasClocks(order) ? trace.events.find(({ midRun }) => midRun)?.place : undefined);
  return place && gapText(place);
}

/** The reason for an inconclusive verdict, given the line that is marked with `midRun`. */
export function gapText(place: Place): string {
  const message =
    'steps before this line were not traced, so a later event that the specification rejects may be correct. Enable tracing on all members from their first start, and keep it enabled.';
  return formatError(new InputError('missing-events', message, place));
}
