import { HistoryError } from '../history.js';
import { isRecord, isSame } from '../values.js';
import type { ParsedEvent } from './events.js';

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

/** Lists the unread fields of invocations and results. Those of `fail` and `info` events only describe an error. */
export function findUnusedFields(events: readonly ParsedEvent[]): readonly UnusedField[] {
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

const returnsValue = /^(?:read|get|dequeue|drain|holds)$/;
const namesResult = /^(?:out|output|results?|responses?|ret|return|returned)$/i;
const namesValue = /^(?:v|val|values|res|resp|reply|data|body|payload)$/i;
const namesTiming = /^(?:latency|duration|elapsed|took|timestamp)|(?:[a-z][MUN]|_[mun])s$/;

function leaves(value: unknown): readonly unknown[] {
  return Array.isArray(value) || isRecord(value) ? Object.values(value).flatMap(leaves) : [value];
}

/**
 * Returns a test of whether a field of a read describes the call, as a latency or a server's name does. Writes have such
 * a field too. But they may also echo or acknowledge their argument in the field where reads return it.
 */
function metadataTest(events: readonly ParsedEvent[]): (field: string, value: unknown) => boolean {
  const written = new Set<unknown>();
  const ofWrites = new Map<string, Set<unknown>>();
  const argumentsOf = new Map<ParsedEvent['process'], readonly unknown[]>();
  for (const event of events.filter(({ f }) => !returnsValue.test(f))) {
    const { process, type, value, fields } = event;
    if (type === 'invoke') {
      const args = leaves(value ?? unknownFields(event).map((field) => fields[field]));
      argumentsOf.set(process, args);
      for (const leaf of args) written.add(leaf);
    }
    for (const field of type === 'ok' ? unknownFields(event) : [])
      for (const leaf of leaves(fields[field]))
        if (argumentsOf.get(process)?.includes(leaf) !== true)
          ofWrites.set(field, (ofWrites.get(field) ?? new Set()).add(leaf));
  }
  return (field, value) => {
    if (namesTiming.test(field)) return true;
    const seen = ofWrites.get(field);
    if (seen === undefined || namesResult.test(field) || namesValue.test(field)) return false;
    const [sample] = seen;
    const isAlike = typeof value === 'object' || typeof value === typeof sample;
    return isAlike && leaves(value).every((leaf) => seen.has(leaf) || !written.has(leaf));
  };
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
  let isMetadata: ReturnType<typeof metadataTest> | undefined;
  const mayBeResult = (field: string, { fields }: ParsedEvent): boolean => {
    isMetadata ??= metadataTest(events);
    return !isMetadata(field, fields[field]);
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
      ? added.filter((field) => mayBeResult(field, event))
      : added.filter((field) => withValues.size === 0 && namesResult.test(field));
    if (suspects.length === 0) continue;
    const names = suspects.map((field) => JSON.stringify(field)).join(', ');
    const message = `no result of ${JSON.stringify(f)} has a "value", and ${names} would be ignored; put arguments and results in "value", and write an empty result as "value": null`;
    throw new HistoryError('syntax', message, { line });
  }
}
