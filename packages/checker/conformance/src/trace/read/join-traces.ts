import {
  InputError,
  isTuple,
  type Json,
  key,
  type Place,
  set,
  TlaSet,
  type TlaValue,
  toJson,
} from '@synod/tla';
import { matches, type Pattern, type PatternEntry, wholePattern } from '../pattern.js';
import { readWhole } from '../read-pattern.js';
import type { Observation, Trace, TraceHeader } from '../trace.js';
import { fieldText, printable } from './event-object.js';
import { type FindPosition, logPositions } from './log-positions.js';

/**
 * The traces of several files as one execution. Their headers must agree on `spec`, `constants` and `order`, which is
 * not `"total"`. What they hide is hidden in the whole; what they say of the initial state is said together. A process
 * may have logged to several of them: its log is joined by `seq`.
 *
 * @param traces as `readTrace` gives them when it is told that they are parts
 * @throws InputError that names two files, for headers that do not fit together, for a `seq` that is missing or there
 *   twice, and for clocks that do not rise
 */
export function joinTraces(traces: readonly Trace[]): Trace {
  const [first, ...others] = traces;
  if (first === undefined) throw new InputError('no-files', 'There are no traces to be joined.');
  for (const part of others) {
    checkAgreement(first.header, part.header);
    refuseTotalOrder(first, part);
  }
  const events = traces.flatMap((trace) => trace.events);
  const find: FindPosition = (process, seq) =>
    events.find((event) => event.process === process && event.seq === seq)?.place;
  const positions = logPositions(first.header.order, find);
  for (const event of events) positions.add(event);
  positions.finish();
  const gap = traces.find(({ header }) => header.gap !== undefined)?.header.gap;
  const models = new Set(traces.flatMap((trace) => trace.header.model ?? []));
  // Files that name several name none.
  return {
    header: {
      ...first.header,
      model: models.size === 1 ? [...models][0] : undefined,
      init: joinInit(traces),
      ...(gap && { gap }),
      hidden: [...new Set(traces.flatMap((trace) => trace.header.hidden))],
    },
    events,
    warnings: traces.flatMap((trace) => trace.warnings),
    leftOut: traces.flatMap((trace) => trace.leftOut ?? []),
  };
}

function refuseTotalOrder(first: Trace, part: Trace): void {
  if (part.header.order !== 'total') return;
  const other = logPlace(first).file ?? 'the other file';
  const message = `with "total", the steps of this file and of ${other} cannot be ordered. Logs of several processes need "clock" or "interval". Join the parts of a rotated log with "cat OLDER NEWER | synod validate -"`;
  throw disagreement(['order'], message, logPlace(part));
}

/** The place of the header, or the log file if the header is in a mapping. */
function logPlace({ header: { place }, events }: Trace): Place {
  const file = events[0]?.place.file ?? place.file;
  return file === place.file ? place : { file };
}

function checkAgreement(whole: TraceHeader, part: TraceHeader): void {
  const { place } = part;
  const other = whole.place.file ?? 'the other file';
  const agree = 'files that are one execution agree on it';
  if (part.order !== whole.order) {
    throw disagreement(
      ['order'],
      `it is "${part.order}" here and "${whole.order}" in ${other}; ${agree}`,
      place,
    );
  }
  const [here, there] = [part.spec, whole.spec].map((spec) => printable(spec ?? 'not given'));
  if (here !== there)
    throw disagreement(['spec'], `it is ${here} here and ${there} in ${other}; ${agree}`, place);
  for (const name of new Set([...whole.constants.keys(), ...part.constants.keys()])) {
    const [value, before] = [constantText(part, name), constantText(whole, name)];
    if (value === before) continue;
    const message = `it is ${printable(value)} here and ${printable(before)} in ${other}; ${agree}`;
    throw disagreement(['constants', name], message, place);
  }
}

function constantText({ constants, place }: TraceHeader, name: string): string {
  const value = constants.get(name);
  return value === undefined
    ? 'not given'
    : key(asSets(readWhole(value, fieldText(['constants', name]), place)));
}

/** In constants, an array may stand for a set, whose elements come in any order. */
function asSets(value: TlaValue): TlaValue {
  if (value instanceof TlaSet) return set(value.elements.map(asSets));
  return isTuple(value) ? set(value.map(asSets)) : value;
}

/** Joins the facts that all files tell about the initial state. */
function joinInit(traces: readonly Trace[]): Observation {
  const joined = new Map<string, Pattern>();
  traces.forEach(({ header: { init, place } }, index) => {
    for (const [name, pattern] of init) {
      const before = joined.get(name);
      const both = before === undefined ? pattern : mergePatterns(before, pattern);
      if (both === undefined) {
        const other = traces
          .slice(0, index)
          .findLast(({ header }) => contradicts(header.init.get(name), pattern));
        const file = other?.header.place.file ?? 'what the files before';
        throw disagreement(['init', name], `it contradicts ${file}`, place);
      }
      joined.set(name, both);
    }
  });
  return joined;
}

function contradicts(one: Pattern | undefined, other: Pattern): boolean {
  return one !== undefined && mergePatterns(one, other) === undefined;
}

function disagreement(field: readonly string[], message: string, place: Place): InputError {
  return new InputError('together', `${fieldText(field)}: ${message}.`, place);
}

/** A pattern that says what two patterns say. Undefined if they contradict each other. */
export function mergePatterns(one: Pattern, other: Pattern): Pattern | undefined {
  if (one.type === 'whole') return fits(other, one) ? one : undefined;
  if (other.type === 'whole') return fits(one, other) ? other : undefined;
  if (one.type === 'at' && other.type === 'at') return mergeEntries(one.entries, other.entries);
  if (one.type === 'contains' && other.type === 'contains') {
    const elements = [...one.elements, ...other.elements];
    return { type: 'contains', elements, json: { '#contains': elements.map(({ json }) => json) } };
  }
  // The only value that can match both an object and `#contains` is the empty set.
  const emptySet = wholePattern(set([]), { '#set': [] });
  return fits(one, emptySet) && fits(other, emptySet) ? emptySet : undefined;
}

function fits(pattern: Pattern, whole: Pattern & { readonly type: 'whole' }): boolean {
  return matches(pattern, whole.value);
}

function mergeEntries(one: readonly PatternEntry[], other: readonly PatternEntry[]): Pattern | undefined {
  const entries = new Map(one.map((entry) => [entry.key, entry]));
  for (const entry of other) {
    const before = entries.get(entry.key);
    const pattern = before === undefined ? entry.pattern : mergePatterns(before.pattern, entry.pattern);
    if (pattern === undefined) return undefined;
    entries.set(entry.key, { ...entry, pattern });
  }
  const merged = [...entries.values()];
  return { type: 'at', entries: merged, json: jsonOf(merged) };
}

function jsonOf(entries: readonly PatternEntry[]): Json {
  const named = entries.flatMap(({ argument, pattern: { json } }) =>
    typeof argument === 'string' && !argument.startsWith('#') ? [[argument, json] as const] : [],
  );
  if (named.length === entries.length) return Object.fromEntries(named);
  return { '#map': entries.map(({ argument, pattern }) => [toJson(argument), pattern.json]) };
}
