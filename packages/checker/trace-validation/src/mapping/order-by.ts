// The `orderBy` field of a mapping, which orders events by their timestamps instead of their lines.
import { InputError, type Json } from '@synod/tla';
import { longNumberText } from '../read/exact-numbers.js';
import { describeValue } from '../read/field-errors.js';
import { renumberByTime, sortByTime } from '../time-order.js';
import { compareTimes, timeText } from '../times.js';
import type { TraceEvent } from '../trace.js';
import { Absent, convert } from './convert.js';
import type { MappingFile } from './file.js';
import type { Rule } from './rule.js';
import { compileTemplate, type Scope, type Template } from './template.js';
import { readable } from './unreadable.js';

/** How the timestamps of a log determine the order of its events. */
export interface TimeOrder {
  /** The times of an event. Absent if the rules give them, and only the automatic `seq` follows them. */
  readonly times?: { readonly start: Template; readonly end: Template };
  /** Whether a line holds a batch of records. */
  readonly isBatched: boolean;
}

/**
 * Compiles `orderBy`, or its default for OTLP, whose files are in no particular order.
 *
 * @returns undefined if the timestamps do not change the order of the lines
 */
export function readTimeOrder(mapping: MappingFile, scope: Scope): TimeOrder | undefined {
  const { orderBy, order, format, split, every, lines } = mapping;
  const isOtlp =
    (typeof format === 'string' && format.startsWith('otlp')) ||
    /^\$\.resource(?:Spans|Logs)\b/.test(split ?? '');
  const isBatched = isOtlp || split !== undefined;
  const rules = lines.filter(({ ignore }) => ignore !== true).map((rule) => ({ ...every, ...rule }));
  const ownOrder = (['seq', 'clock', 'start', 'end'] as const).find((field) =>
    rules.some((rule) => rule[field] !== undefined && !(field === 'seq' && rule.seq === 'count')),
  );
  if (orderBy !== undefined) {
    const conflict = order === undefined ? ownOrder : 'order';
    if (conflict !== undefined)
      scope.fail('orderBy', `cannot be combined with "${conflict}", because it sets the order by itself.`);
    return { times: compileTimes(orderBy, scope), isBatched };
  }
  if (isOtlp && order === undefined && ownOrder === undefined)
    return { times: { start: otlpTime('start', 'end'), end: otlpTime('end', 'start') }, isBatched };
  const isCounted = rules.every(({ seq }) => seq === 'count');
  return isBatched && order === 'interval' && isCounted ? { isBatched } : undefined;
}

function compileTimes(orderBy: unknown, scope: Scope): NonNullable<TimeOrder['times']> {
  const compile = (json: unknown, path: string): Template => {
    if (!JSON.stringify(json).includes('$'))
      scope.fail(
        path,
        `expected the path of a timestamp, such as "$.time", but found ${describeValue(json)}.`,
      );
    const template = compileTemplate(json, path, scope);
    return (context) => {
      const value = template(context);
      // An event without a time has no place in the order, so the value is never optional.
      return value instanceof Absent ? new Absent(value.reason) : toTime(value, scope);
    };
  };
  if (typeof orderBy === 'string' || Object.hasOwn(orderBy ?? {}, '#from')) {
    const time = compile(orderBy, 'orderBy');
    return { start: time, end: time };
  }
  const { start, end, ...others } = (orderBy ?? {}) as { readonly [field: string]: unknown };
  if (start === undefined || end === undefined || Object.keys(others).length > 0)
    scope.fail('orderBy', 'expected the path of a timestamp, or {"start": …, "end": …} with two paths.');
  return { start: compile(start, 'orderBy.start'), end: compile(end, 'orderBy.end') };
}

/** Reads a number, a string of digits or a timestamp, without rounding. A timestamp becomes Unix nanoseconds. */
function toTime(json: Json, { timeZone }: Pick<Scope, 'timeZone'> = {}): Json | Absent {
  if (typeof json === 'number' || longNumberText(json) !== undefined) return json;
  if (typeof json !== 'string' || !/^-?\d{1,100}(?:\.\d{1,100})?$/.test(json))
    return convert(json, 'nanoseconds', timeZone);
  return json.length <= 15 ? Number(json) : { '#decimal': json };
}

const unknownTime = new Absent('the record has no timestamp', true);

/** One end of a span, or the time of a log record. OTLP writes an unknown time as 0, or omits it. */
function otlpTime(side: 'start' | 'end', otherSide: 'start' | 'end'): Template {
  const fields = [`${side}TimeUnixNano`, `${otherSide}TimeUnixNano`, 'timeUnixNano', 'observedTimeUnixNano'];
  return ({ line }) => {
    for (const field of fields) {
      const value = (line as { readonly [field: string]: Json } | null)?.[field] ?? 0;
      if (value !== 0 && value !== '0') return toTime(readable(value));
    }
    return unknownTime;
  };
}

/** Adds `start` and `end` to the events of a rule. */
export function withTimes(rule: Rule, { times }: Partial<TimeOrder> = {}): Rule {
  if (times === undefined || rule.ignore) return rule;
  return { ...rule, fields: new Map([...rule.fields, ['start', times.start], ['end', times.end]]) };
}

/**
 * Puts all events of a log in the order of their timestamps.
 *
 * @param source `part` is set if the events will be merged with those of other logs
 * @throws InputError if an event ends before it starts, or lacks a timestamp that it needs
 */
export function applyTimeOrder(
  events: readonly TraceEvent[],
  { times, isBatched }: TimeOrder,
  { file, part }: { readonly file: string; readonly part?: boolean | undefined },
): readonly TraceEvent[] {
  if (times === undefined) return renumberByTime(events);
  // OTLP records without any timestamps have only their line order.
  if (part !== true && events.every(({ start }) => start === undefined))
    return sortByTime([{ events: events.map((event, i) => ({ ...event, start: i, end: i })), file }]);
  for (const event of events) {
    const problem =
      event.start === undefined
        ? 'this record has no timestamp, so it cannot be ordered. Set "orderBy" in the mapping, or "order": "total" for line order.'
        : compareTimes(event, 'start', event, 'end') > 0 &&
          `this event starts at ${timeText(event, 'start')}, after its end at ${timeText(event, 'end')}.`;
    if (problem !== false) throw new InputError('trace-order', problem, event.place);
  }
  return sortByTime([{ events, file, isBatched }]);
}
