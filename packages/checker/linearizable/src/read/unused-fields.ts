import { HistoryError, type HistoryEvent } from '../history.js';
import { canonical, isRecord, isSame } from '../values.js';
import type { ParsedEvent } from './events.js';
import { orderByTime } from './timestamps.js';

/** A field that the check ignores, and the first line that has it. */
export interface UnusedField {
  readonly field: string;
  readonly line: number | undefined;
}

/** Jepsen's `node` and `index` cannot change a verdict, provided that the indexes increase. */
const knownFields: ReadonlySet<string> = new Set([
  'process',
  'type',
  'f',
  'value',
  'key',
  'time',
  'node',
  'index',
]);

const maxListed = 20;

function unknownFields({ fields }: ParsedEvent): readonly string[] {
  return Object.keys(fields).filter((field) => !knownFields.has(field) && fields[field] !== null);
}

/** The fields of a program's events that would have changed the check of a file, or that no check reads. */
export function unusedFieldsOf(events: readonly HistoryEvent[]): readonly string[] {
  const parsed = [...withFields(events)];
  const unused = new Set(findUnusedFields(parsed).map(({ field }) => field));
  const { sorted, unusable } = orderByTime(parsed.filter(({ fields }) => fields['time'] !== undefined));
  if ((sorted ?? unusable) !== undefined) unused.add('time');
  // In a file, a null key and a missing one name the same object.
  const hasCallOn = (key: unknown): boolean =>
    parsed.some((event) => event.type === 'invoke' && event.key === key);
  if (hasCallOn(null) && hasCallOn(undefined)) unused.add('key');
  return [...unused];
}

/** The events of a program's clients, as if they were read from a file. */
function* withFields(events: readonly HistoryEvent[]): Iterable<ParsedEvent> {
  for (const { process, type, f, key, line: _line, ...fields } of events) {
    if (process === 'nemesis') continue;
    const time: unknown = fields.time;
    const isNumeric = typeof time === 'bigint' || time instanceof Date;
    yield {
      process,
      type,
      f,
      key: comparableKey(key),
      fields: isNumeric ? { ...fields, time: Number(time) } : fields,
    };
  }
}

function comparableKey(key: unknown): unknown {
  try {
    return key !== null && typeof key === 'object' ? canonical(key) : key;
  } catch {
    // An object may have private fields, which only a custom model can compare.
    return 'object';
  }
}

/** Lists the unread fields of invocations and results. Those of `fail` and `info` events only describe an error. */
export function findUnusedFields(events: Iterable<ParsedEvent>): readonly UnusedField[] {
  const firstLines = new Map<string, number | undefined>();
  const invocations = new Map<ParsedEvent['process'], ParsedEvent>();
  let lastIndex = -Infinity;
  for (const event of events) {
    const { process, type, key, fields, line } = event;
    if (type === 'fail' || type === 'info') continue;
    if (type === 'invoke') invocations.set(process, event);
    const unused = [...unknownFields(event)];
    if (key !== undefined && !isSame(key, invocations.get(process)?.key ?? null)) unused.push('key');
    const index = fields['index'] ?? lastIndex;
    if (typeof index === 'number' && index >= lastIndex) lastIndex = index;
    else unused.push('index');
    for (const field of unused)
      if (!firstLines.has(field) && firstLines.size < maxListed) firstLines.set(field, line);
  }
  return Array.from(firstLines, ([field, line]) => ({ field, line }));
}

export const returnsValue: RegExp = /^(?:read|get|dequeue|drain|holds)$/;
const namesResult = /^(?:out|output|results?|responses?|ret|return|returned)$/i;
const namesLatency =
  /^(?:latency|elapsed|took|rtt|duration(?=.))(?:time)?(?:[mun]?s|millis|micros|nanos|seconds)?$/;
const namesMetadata: readonly RegExp[] = [
  /^(?:duration|time|timestamp|ts|(?:start|started|end|ended|finished|completed)(?:at|time))(?:[mun]s)?$/,
  /^(?:node|server|host|replica|client|worker|thread)(?:id|name)?$/,
  /^(?:(?:trace|span|request|correlation)id|attempts?|retries|ms)$/,
];

function leaves(value: unknown): readonly unknown[] {
  return Array.isArray(value) || isRecord(value) ? Object.values(value).flatMap(leaves) : [value];
}

/**
 * The fields that describe a call, as a latency or a server's name does. Their values cannot prove it, because a faulty
 * read may return anything. So the name must be a known one, and an operation that is not a read must have it too.
 */
function metadataFields(events: readonly ParsedEvent[]): ReadonlySet<string> {
  const writes = events.filter(({ f }) => !returnsValue.test(f));
  const written = new Set(
    writes
      .filter(({ type }) => type === 'invoke')
      .flatMap((event) => leaves(event.value ?? unknownFields(event).map((field) => event.fields[field])))
      .map(String),
  );
  const isMetadata = (field: string): boolean => {
    const name = field.replace(/[-_]/g, '').toLowerCase();
    if (namesLatency.test(name)) return true;
    if (!namesMetadata.some((pattern) => pattern.test(name))) return false;
    // The object under test may itself store servers or timestamps.
    const values = events.flatMap(({ fields }) => leaves(fields[field] ?? []));
    return !values.some((value) => written.has(String(value)));
  };
  const candidates = new Set(writes.filter(({ type }) => type === 'ok').flatMap(unknownFields));
  return new Set([...candidates].filter(isMetadata));
}

/**
 * A missing `value` is read as null, so results under another name would be checked as a history of nulls.
 *
 * @throws HistoryError `syntax` if no result of an operation has a `value`, and another field seems to hold it
 */
export function assertResultsAreRead(events: readonly ParsedEvent[]): void {
  const withValues = new Set(
    events.filter(({ type, value }) => type === 'ok' && value !== undefined).map(({ f }) => f),
  );
  const invocations = new Map<ParsedEvent['process'], ParsedEvent>();
  let metadata: ReadonlySet<string> | undefined;
  const mayBeResult = (field: string): boolean => {
    metadata ??= metadataFields(events);
    return !metadata.has(field);
  };
  for (const event of events) {
    const { process, type, f, line } = event;
    if (type === 'invoke') invocations.set(process, event);
    if (type !== 'ok' || withValues.has(f)) continue;
    // A field that the invocation has too, such as a host or a timestamp, is not a result.
    const added = unknownFields(event).filter(
      (field) => (invocations.get(process)?.fields[field] ?? null) === null,
    );
    const suspects = returnsValue.test(f)
      ? added.filter(mayBeResult)
      : added.filter((field) => withValues.size === 0 && namesResult.test(field));
    if (suspects.length === 0) continue;
    const names = suspects.map((field) => JSON.stringify(field)).join(', ');
    const message = `no result of ${JSON.stringify(f)} has a "value", and ${names} would be ignored; put arguments and results in "value", and write an empty result as "value": null`;
    throw new HistoryError('syntax', message, { line });
  }
}
