import type { TraceHeader } from '@synod/state-space/internal';
import { InputError, type Json, type Place } from '@synod/tla';
import { zod } from '#libraries';
import { isMidRun } from '../events.js';
import { isComparable, keepingAnyJson, takesAnyJson } from '../pattern/any-json.js';
import { type PatternReader, readCompleteValue } from '../pattern/read.js';
import type { TraceEvent } from '../trace.js';
import { checkFields } from './check-fields.js';
import { extractExactTimes } from './exact-numbers.js';
import { describeValue, formatFieldPath } from './field-errors.js';
import { type EventLine, eventSchema, type HeaderLine, headerSchema } from './line-schema.js';

// Valid lines are recognized without the zod schema, which is slow to load. All other lines go to the schema, which
// provides the error messages. A test checks that the two agree.

type Check = (value: unknown) => boolean;

const isName: Check = (value) => typeof value === 'string' && value !== '';
const isCount: Check = (value) => Number.isSafeInteger(value) && (value as number) >= 0;
const isObject = (value: unknown): value is object =>
  typeof value === 'object' && value !== null && !Array.isArray(value);
const isAnything: Check = () => true;

const headerFields: ReadonlyMap<string, Check> = new Map(
  Object.entries<Check>({
    trace: (value) => value === 1,
    spec: isName,
    constants: isObject,
    model: isName,
    init: isObject,
    hidden: (value) => Array.isArray(value) && value.every(isName),
    repeatable: (value) => Array.isArray(value) && value.every(isName),
    order: (value) => value === 'total' || value === 'clock' || value === 'causal' || value === 'interval',
    meta: isAnything,
  }),
);

const eventFields: ReadonlyMap<string, Check> = new Map(
  Object.entries<Check>({
    action: isName,
    params: (value) => typeof value === 'object' && value !== null,
    step: (value) => value === false,
    state: isObject,
    derived: isObject,
    process: isName,
    seq: isCount,
    clock: (value) => isObject(value) && Object.values(value).every(isCount),
    start: Number.isFinite,
    end: Number.isFinite,
    meta: isAnything,
  }),
);

/** Fast check for a valid header. If it returns true, the schema would accept the line too. */
export function isValidHeaderFast(json: unknown): json is HeaderLine {
  return hasValidFields(json, headerFields) && 'trace' in json && 'spec' in json;
}

/** Fast check for a valid event. If it returns true, the schema would accept the line too. */
export function isValidEventFast(json: unknown): json is EventLine {
  if (!hasValidFields(json, eventFields)) return false;
  const { action, params, step, state, derived } = json as EventLine;
  if (action !== undefined) return step === undefined;
  return params === undefined && Object.keys(state ?? {}).length + Object.keys(derived ?? {}).length > 0;
}

function hasValidFields(json: unknown, fields: ReadonlyMap<string, Check>): json is object {
  if (!isObject(json)) return false;
  // Unlike Object.entries, this loop allocates nothing, and it runs for every line.
  for (const field in json) {
    const value = (json as { readonly [field: string]: unknown })[field];
    if (fields.get(field)?.(value) !== true) return false;
  }
  return true;
}

/**
 * Parses a trace header. A {@link PatternReader} parses and validates its values.
 *
 * @throws InputError that names the invalid field
 */
export function readHeader(json: unknown, values: PatternReader, place: Place): TraceHeader {
  if (typeof json !== 'object' || json === null || !Object.hasOwn(json, 'trace')) {
    const message =
      'the first line must be the header: an object with "trace": 1 and the name of the TLA+ module in "spec".';
    throw new InputError('trace-header', message, place);
  }
  const version = (json as { readonly trace: unknown }).trace;
  if (version !== 1) {
    const message = `trace: unsupported format version ${describeValue(version)}; expected 1.`;
    throw new InputError('trace-version', message, place);
  }
  const context = { subject: 'the header', knownFields: [...headerFields.keys()], place };
  const header = isValidHeaderFast(json)
    ? json
    : checkFields(json, headerSchema(zod(), uncheckedValues()), context);
  const constants = new Map(Object.entries(header.constants ?? {}) as [string, Json][]);
  const isLenient = takesAnyJson(header.spec);
  for (const [name, value] of constants)
    if (!isLenient || !isComparable(value))
      readCompleteValue(value, formatFieldPath(['constants', name]), place);
  return {
    format: 'synod',
    spec: header.spec,
    constants,
    model: header.model,
    init: (isLenient ? keepingAnyJson(values) : values).observation(header.init, 'init', place),
    hidden: [...new Set(header.hidden)],
    ...(header.repeatable === undefined ? {} : { repeatable: [...new Set(header.repeatable)] }),
    order: header.order ?? 'total',
    ...(header.order === 'total' && { declaresTotalOrder: true }),
    ...(header.meta === undefined ? {} : { meta: header.meta as Json }),
    ...(isMidRun(header.meta) && { gap: place }),
    place,
  };
}

/**
 * Parses a trace event. A {@link PatternReader} parses and validates its values.
 *
 * @throws InputError that names the invalid field
 */
export function readEvent(json: unknown, values: PatternReader, place: Place): TraceEvent {
  const { line, exact } = extractExactTimes(json);
  const event = isValidEventFast(line)
    ? line
    : checkFields(line, eventSchema(zod(), uncheckedValues()), {
        subject: 'the event',
        knownFields: [...eventFields.keys()],
        place,
      });
  // An explicit literal gives all events the same hidden class, which is several times faster than spreading.
  const read: TraceEvent = {
    action: event.action,
    parameters: event.params === undefined ? undefined : values.parameters(event.params, place),
    step: event.step,
    state: values.observation(event.state, 'state', place),
    derived: values.observation(event.derived, 'derived', place),
    process: event.process,
    seq: event.seq,
    clock: event.clock === undefined ? undefined : readClock(event.clock, place),
    start: event.start,
    end: event.end,
    place,
  };
  if (event.clock !== undefined && isMidRun(event.meta)) return { ...read, exact, midRun: true };
  return exact === undefined ? read : { ...read, exact };
}

function readClock(clock: NonNullable<EventLine['clock']>, place: Place): ReadonlyMap<string, number> {
  // zod does not validate the key `__proto__`.
  if (Object.hasOwn(clock, '__proto__')) {
    throw new InputError('trace-field', 'clock: __proto__ is not a valid process name.', place);
  }
  const entries = new Map<string, number>();
  for (const process in clock) entries.set(process, clock[process] as number);
  return entries;
}

function uncheckedValues(): Parameters<typeof headerSchema>[1] {
  const any = zod().unknown();
  return { complete: any, observed: any };
}
