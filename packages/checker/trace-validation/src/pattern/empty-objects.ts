// In a trace, an object constrains only the keys that it lists, so `{}` is a wildcard that matches every function.
// `JSON.stringify` also writes `{}` for every Map, so such a match may be accidental. To detect this, the trace is
// validated again with exact matching, in which `{}` matches only empty values.

import type { Observation, Pattern } from '@synod/state-space/internal';
import { formatError, InputError, type Place } from '@synod/tla';
import type { Check, EventKind } from '../search/bind.js';
import type { EventPayload, Trace, TraceEvent } from '../trace.js';
import { readExactPattern } from './read.js';

/** Whether a pattern contains a `{}` that matches any function. */
export function hasWildcard(pattern: Pattern | undefined): boolean {
  if (pattern?.type === 'contains') return pattern.elements.some(hasWildcard);
  if (pattern?.type !== 'at') return false;
  return pattern.entries.length === 0 || pattern.entries.some((entry) => hasWildcard(entry.pattern));
}

const empty = readExactPattern({}, '', {});

/** The pattern with each `{}` restricted to the empty set and the empty function. */
function withoutWildcards(pattern: Pattern): Pattern {
  if (pattern.type === 'contains') return { ...pattern, elements: pattern.elements.map(withoutWildcards) };
  if (pattern.type !== 'at') return pattern;
  if (pattern.entries.length === 0) return empty;
  const entries = pattern.entries.map((entry) => ({ ...entry, pattern: withoutWildcards(entry.pattern) }));
  return { ...pattern, entries };
}

/** The checks with each `{}` restricted to empty values. */
export function exactChecks(checks: readonly Check[]): readonly Check[] {
  return checks.map((check) => ({ ...check, pattern: withoutWildcards(check.pattern) }));
}

/** Restricts each `{}` in an event kind to empty values. Returns the same object if it contains no `{}`. */
export function exactKind(kind: EventKind): EventKind {
  const { steps, checks } = kind;
  if (steps.parameters.some(hasWildcard)) {
    const parameters = steps.parameters.map((pattern) => pattern && withoutWildcards(pattern));
    return { ...kind, steps: { ...steps, parameters }, checks: exactChecks(checks) };
  }
  // Reuse the `steps` object, because state spaces cache query results by object identity.
  return checks.some(({ pattern }) => hasWildcard(pattern)) ? { ...kind, checks: exactChecks(checks) } : kind;
}

/** Restricts each `{}` in a trace to empty values. Returns undefined if the trace contains no `{}`. */
export function exactTrace({ header, events, warnings }: Trace): Trace | undefined {
  const fields = [...wildcardFields('init', header.init), ...events.flatMap(eventWildcards)];
  if (fields.length === 0) return undefined;
  return { header: { ...header, init: exactValues(header.init) }, events: events.map(exactEvent), warnings };
}

function exactValues(values: Observation): Observation {
  return new Map(Array.from(values, ([name, pattern]) => [name, withoutWildcards(pattern)]));
}

function exactEvent(event: TraceEvent): TraceEvent {
  const { parameters, state, derived } = event;
  return {
    ...event,
    parameters:
      parameters?.by === 'name'
        ? { by: 'name', values: exactValues(parameters.values) }
        : parameters && { by: 'position', values: parameters.values.map(withoutWildcards) },
    state: exactValues(state),
    derived: exactValues(derived),
  };
}

function wildcardFields(
  field: string,
  values: Iterable<readonly [string | number, Pattern]>,
): readonly string[] {
  return [...values]
    .filter(([, pattern]) => hasWildcard(pattern))
    .map(([name]) => (typeof name === 'number' ? `${field}[${name}]` : `${field}.${name}`));
}

function eventWildcards({ parameters, state, derived }: EventPayload): readonly string[] {
  return [
    ...wildcardFields('params', parameters?.values.entries() ?? []),
    ...wildcardFields('state', state),
    ...wildcardFields('derived', derived),
  ];
}

/**
 * The warning for a trace that conforms only if some `{}` matches a non-empty function.
 *
 * @param unmatched the first event that fails if `{}` means empty; undefined if no initial state matches
 * @param earlier the first event with a `{}`, if the trace no longer has it
 */
export function wildcardWarning(
  trace: Trace,
  unmatched: TraceEvent | undefined,
  earlier?: TraceEvent,
): string {
  const hasAny = (event: TraceEvent): boolean => eventWildcards(event).length > 0;
  // The event that fails may have no `{}` itself, if an earlier one left the state undetermined.
  const event = unmatched && (hasAny(unmatched) ? unmatched : (earlier ?? trace.events.find(hasAny)));
  return event === undefined
    ? emptyObjectWarningText(wildcardFields('init', trace.header.init), trace.header.place)
    : emptyObjectWarningText(eventWildcards(event), event.place);
}

/** The warning for fields in which `{}` matched a non-empty function. */
export function emptyObjectWarningText(fields: readonly string[], place: Place = {}): string {
  const message = `${fields.join(' or ')}: {} is a wildcard, and matched a non-empty function without checking its entries. JSON.stringify writes {} for every Map: log its entries as {"#map":[[key,value],…]}, write [] for an empty function, or omit the field.`;
  return formatError(new InputError('empty-object', message, place));
}

export function usesWildcard(kind: EventKind): boolean {
  return exactKind(kind) !== kind;
}
