import type { Observation, Pattern, TraceHeader } from '@synod/state-space/internal';
import { formatError, InputError, isTuple, key, type Place, set, TlaSet, type TlaValue } from '@synod/tla';
import { readOrKeep } from '../pattern/any-json.js';
import { mergePatterns } from '../pattern/merge.js';
import { readCompleteValue } from '../pattern/read.js';
import { sumRecords } from '../report/record-counts.js';
import { hasClocks } from '../stamps.js';
import { narrowOrder, sortByTime } from '../time-order.js';
import type { Trace } from '../trace.js';
import { formatFieldPath, printable } from './field-errors.js';
import { createSequenceChecker, type FindEvent } from './sequence-numbers.js';

/**
 * Joins the traces of several files into one execution. Their headers must agree on `spec`, `constants` and `order`,
 * and `order` must not be `"total"`. The result has the union of their hidden (unlogged) and repeatable actions, and the
 * conjunction of their constraints on the initial state. A process may span several files; its events are ordered by
 * their sequence numbers (`seq`).
 *
 * @param traces traces that were read with `part: true`
 * @throws InputError, naming both files, for incompatible headers, a missing or duplicate `seq`, or a clock that does
 * not increase
 */
export function joinTraces(traces: readonly Trace[]): Trace {
  return joinParts(traces, false);
}

/** @param mayBeUnordered whether totally ordered files are accepted, and concatenated */
export function joinParts(traces: readonly Trace[], mayBeUnordered: boolean): Trace {
  assertJoinable(traces, mayBeUnordered);
  const first = traces[0] as Trace;
  const events = traces.every(({ header }) => header.byTime === true)
    ? sortByTime(traces.map((trace) => ({ events: trace.events, file: '' })))
    : traces.flatMap((trace) => trace.events);
  const find: FindEvent = (process, seq) =>
    events.find((event) => event.process === process && event.seq === seq)?.place;
  const sequenceChecker = createSequenceChecker(first.header.order, find);
  // Each instance of a partitioned log is numbered on its own, and checked when it is validated.
  if (first.header.partition === undefined) for (const event of events) sequenceChecker.add(event);
  sequenceChecker.finish();
  return narrowOrder({ ...joinLogs(traces), events });
}

/** Checks that the headers agree, and that the events can be ordered. Without partitions, it needs only the first event of each. */
export function assertJoinable(traces: readonly Trace[], mayBeUnordered: boolean): void {
  const [first, ...rest] = traces;
  if (first === undefined) throw new InputError('no-files', 'There are no traces to join.');
  for (const part of rest) checkAgreement(first.header, part.header);
  const [active, otherActive] = traces.filter((trace) => trace.events.length > 0);
  if (!mayBeUnordered && first.header.partition === undefined && active && otherActive)
    assertPartialOrder(active, otherActive);
  if (first.header.partition !== undefined && first.header.order === 'total') assertSeparateInstances(traces);
  if (active === undefined && joinLoggedClocks(traces).loggedClocks !== undefined) {
    const message =
      'the mapping produces no events from any of the logs. Check the paths and values in "when".';
    throw new InputError('mapping-fits-nothing', message, first.header.place);
  }
}

/**
 * Joins everything but the events.
 *
 * @throws InputError if the constraints on the initial state contradict each other
 */
export function joinLogs(traces: readonly Trace[]): Omit<Trace, 'events'> {
  const first = traces[0] as Trace;
  const gap = traces.find(({ header }) => header.gap !== undefined)?.header.gap;
  const models = new Set(traces.flatMap((trace) => trace.header.model ?? []));
  const repeatable = [...new Set(traces.flatMap((trace) => trace.header.repeatable ?? []))];
  const mixed = mixedOrderWarning(traces.map(({ header }) => header));
  // If the files name different models, none is used.
  return {
    header: {
      ...first.header,
      ...(mixed !== undefined && { order: 'clock' }),
      ...joinLoggedClocks(traces),
      model: models.size === 1 ? [...models][0] : undefined,
      init: joinInit(traces),
      dropped: traces.flatMap(({ header }) => header.dropped ?? []),
      ...(gap && { gap }),
      ...(repeatable.length > 0 && { repeatable }),
      hidden: [...new Set(traces.flatMap((trace) => trace.header.hidden))],
    },
    warnings: traces.flatMap((trace) => trace.warnings).concat(mixed ?? []),
    leftOut: traces.flatMap((trace) => trace.leftOut ?? []),
    records: sumRecords(traces.map(({ records }) => records)),
  };
}

/** Says so if only some files of a run declare that their clocks cover all communication. */
export function mixedOrderWarning(headers: readonly TraceHeader[]): string | undefined {
  const clock = headers.find(({ order }) => order === 'clock');
  const causal = headers.find(({ order }) => order === 'causal');
  if (clock === undefined || causal === undefined) return undefined;
  const message = `order: "clock" here, but "causal" in ${causal.place.file ?? 'another file'}, so the run counts as "clock": it conforms if any order of its events does.`;
  return formatError(new InputError('together', message, clock.place));
}

function joinLoggedClocks(traces: readonly Trace[]): Pick<TraceHeader, 'loggedClocks'> {
  const entries = traces.flatMap(({ header }) => [...(header.loggedClocks ?? [])]);
  const loggedClocks = new Map(entries);
  for (const [process, entry] of entries) {
    const other = loggedClocks.get(process) ?? entry;
    const logged = Math.max(entry.logged, other.logged);
    loggedClocks.set(process, { ...(entry.seen > other.seen ? entry : other), logged });
  }
  return entries.length === 0 ? {} : { loggedClocks };
}

function assertPartialOrder(first: Trace, part: Trace): void {
  if (part.header.order !== 'total') return;
  const firstFile = sourceLocation(first).file ?? 'the other file';
  const message = `with "total", the steps of this file and of ${firstFile} cannot be ordered. Logs of several processes need "clock" or "interval", or "orderBy" in their mapping. For the parts of a rotated log, set "rotation" in the mapping, or use "cat OLDER NEWER | synod validate -"`;
  throw disagreement(['order'], message, sourceLocation(part));
}

/** Totally ordered logs can be joined if they are shards: no instance has events in two of them. */
function assertSeparateInstances(traces: readonly Trace[]): void {
  const owners = new Map<string | undefined, Trace>();
  for (const trace of traces) {
    for (const { key: instance, place } of trace.events) {
      const owner = owners.getOrInsertComputed(instance, () => trace);
      if (owner === trace) continue;
      const message = `instance ${printable(instance ?? '')} also has events in ${sourceLocation(owner).file}, and with "total" the lines of two files cannot be ordered. Set "orderBy" in the mapping, or "order" to "clock" or "interval". For the parts of a rotated log, set "rotation"`;
      throw disagreement(['order'], message, place);
    }
  }
}

/** The location of the header, or the log file if the header comes from a mapping. */
function sourceLocation({ header: { place }, events }: Trace): Place {
  const file = events[0]?.place.file ?? place.file;
  return file === place.file ? place : { file };
}

/** Headers with different keys cannot be joined. */
export function joinKey(header: TraceHeader): string {
  const { spec, order, byTime, constants, meta } = header;
  // Each configuration of a replicated log is a run of its own.
  const configuration: unknown = spec === 'ReplicatedLog' && Object(meta).configuration;
  const values = [...constants.keys()].toSorted().map((name) => [name, constantText(header, name)]);
  return JSON.stringify([spec, byTime ? 'time' : hasClocks(order) || order, values, configuration]);
}

function checkAgreement(first: TraceHeader, part: TraceHeader): void {
  const { place } = part;
  const firstFile = first.place.file ?? 'the other file';
  const agree = 'all files of one run must agree';
  if (part.order !== first.order && !(hasClocks(part.order) && hasClocks(first.order))) {
    throw disagreement(
      ['order'],
      `"${part.order}" here, but "${first.order}" in ${firstFile}; ${agree}`,
      place,
    );
  }
  if (JSON.stringify(part.partition?.by) !== JSON.stringify(first.partition?.by))
    throw disagreement(['partitionBy'], `differs from ${firstFile}; ${agree}`, place);
  const [partSpec, firstSpec] = [part.spec, first.spec].map((spec) => printable(spec ?? 'not set'));
  if (partSpec !== firstSpec)
    throw disagreement(['spec'], `${partSpec} here, but ${firstSpec} in ${firstFile}; ${agree}`, place);
  for (const name of new Set([...first.constants.keys(), ...part.constants.keys()])) {
    const [value, firstValue] = [constantText(part, name), constantText(first, name)];
    if (value === firstValue) continue;
    const message = `${printable(value)} here, but ${printable(firstValue)} in ${firstFile}; ${agree}`;
    throw disagreement(['constants', name], message, place);
  }
}

function constantText({ constants, place }: TraceHeader, name: string): string {
  const value = constants.get(name);
  if (value === undefined) return 'not set';
  const read = (): string =>
    key(asSets(readCompleteValue(value, formatFieldPath(['constants', name]), place)));
  return readOrKeep(value, read, () => JSON.stringify(value));
}

/** In constants, an array may denote a set, whose elements may come in any order. */
function asSets(value: TlaValue): TlaValue {
  if (value instanceof TlaSet) return set(value.elements.map(asSets));
  return isTuple(value) ? set(value.map(asSets)) : value;
}

/** Conjoins the constraints of all files on the initial state. */
function joinInit(traces: readonly Trace[]): Observation {
  const joined = new Map<string, Pattern>();
  traces.forEach(({ header: { init, place } }, index) => {
    for (const [name, pattern] of init) {
      const before = joined.get(name);
      const merged = before === undefined ? pattern : mergePatterns(before, pattern);
      if (merged === undefined) {
        const conflicting = traces
          .slice(0, index)
          .findLast(({ header }) => contradicts(header.init.get(name), pattern));
        const file = conflicting?.header.place.file ?? 'the preceding files';
        throw disagreement(['init', name], `contradicts ${file}`, place);
      }
      joined.set(name, merged);
    }
  });
  return joined;
}

export function contradicts(a: Pattern | undefined, b: Pattern): boolean {
  return a !== undefined && mergePatterns(a, b) === undefined;
}

function disagreement(field: readonly string[], message: string, place: Place): InputError {
  return new InputError('together', `${formatFieldPath(field)}: ${message}.`, place);
}
