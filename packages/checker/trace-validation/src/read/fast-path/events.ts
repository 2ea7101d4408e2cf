import { TupleTable } from '@synod/spec/internal';
import type { Observation, Pattern } from '@synod/state-space/internal';
import { type Json, type Place } from '@synod/tla';
import { ByteMemo, type ByteSpan, decodeUtf8, droppedPaths, hashBytes } from '@synod/tla/internal';
import { readPattern } from '../../pattern/read.js';
import type { EventParameters, EventPayload, TraceEvent } from '../../trace.js';
import { entryOverhead } from '../bounded-cache.js';
import { mayHaveLongNumber } from '../exact-numbers.js';
import { mayRepeatKeys } from '../repeated-keys.js';
import { nameEnd, parseCount, scanValue, skipBlanks } from './scan.js';

/** The size limit of each cache: parameters, observations and values. */
const maxCacheBytes = 48 * 1024 * 1024;

/** Lines up to this many bytes are cached whole, because a trace with short lines has few distinct lines. */
const maxCachedLineBytes = 64;

/** Takes the place of the action's ID in the payload of an event with `"step": false`. */
const noStep = -4;

const noObservation: Observation = new Map();

/** Creates an event without a clock or times, with the same hidden class as those of the full parser. */
export function eventOf(
  { action, parameters, step, state, derived }: EventPayload,
  process: string | undefined,
  seq: number | undefined,
  place: Place,
): TraceEvent {
  return {
    action,
    parameters,
    step,
    state,
    derived,
    process,
    seq,
    clock: undefined,
    start: undefined,
    end: undefined,
    place,
  };
}

/**
 * A fast path that recognizes events in the bytes of typical lines. It caches the field values of events that the full
 * parser produced. It never accepts a line that the parser would reject or read differently.
 */
export class FastEventParser {
  /** The distinct event payloads (action, parameters and observed values), by ID. */
  readonly payloads: EventPayload[] = [];
  /** The process of the last line read. */
  process: string | undefined;
  /** The `seq` of the last line read, or -1. */
  seq = -1;
  /** An estimate of what the caches hold, in the units of `BoundedCache`. */
  size = 0;
  readonly #fields = new EventFields();
  readonly #strings = new ByteMemo<string>(maxCacheBytes);
  readonly #parameters = new ByteMemo<EventParameters>(maxCacheBytes);
  readonly #observations = new ByteMemo<Observation>(maxCacheBytes);
  readonly #values = new ByteMemo<Pattern>(maxCacheBytes);
  readonly #lines = new ByteMemo<{ readonly payloadId: number; readonly process: string | undefined }>(
    100_000,
  );
  readonly #tuples = new TupleTable(4);
  readonly #tuple = new Int32Array(4);
  readonly #span: ByteSpan = { end: 0, hash: 0 };
  #uncachedCount = 0;

  /** Returns the payload ID of the line from `start` to `end`, or -1 if it needs a full parse. */
  read(bytes: Uint8Array, start: number, end: number): number {
    // After a line with `seq`, the next line is very unlikely to be a repeat.
    if (end - start > maxCachedLineBytes || this.seq >= 0) return this.#readFields(bytes, start, end);
    const span = { end, hash: hashBytes(bytes, start, end) };
    const cachedId = this.#lines.find(bytes, start, span);
    if (cachedId >= 0) {
      this.process = this.#lines.at(cachedId).process;
      return this.#lines.at(cachedId).payloadId;
    }
    const payloadId = this.#readFields(bytes, start, end);
    if (payloadId >= 0 && this.seq < 0)
      this.#lines.add(bytes, start, span, { payloadId, process: this.process });
    return payloadId;
  }

  #readFields(bytes: Uint8Array, start: number, end: number): number {
    if (!this.#fields.find(bytes, start, end, this.#lookUpCached)) return -1;
    const { starts } = this.#fields;
    const action = this.#find(fieldIndex.action, bytes);
    const params = this.#find(fieldIndex.params, bytes);
    const process = this.#find(fieldIndex.process, bytes);
    if (action < -1 || params < -1 || process < -1 || (params >= 0 && action < 0)) return -1;
    this.seq = -1;
    if ((starts[fieldIndex.seq] as number) >= 0) {
      this.seq = parseCount(
        bytes,
        starts[fieldIndex.seq] as number,
        (this.#fields.spans[fieldIndex.seq] as ByteSpan).end,
      );
      if (this.seq < 0) return -1;
    }
    if ((starts[fieldIndex.meta] as number) >= 0 && !this.#isIgnorable(bytes, fieldIndex.meta)) return -1;
    const state = this.#observation(fieldIndex.state, bytes);
    const derived = this.#observation(fieldIndex.derived, bytes);
    if (state < -1 || derived < -1) return -1;
    if (action < 0 && this.#sizeOf(state) === 0 && this.#sizeOf(derived) === 0) return -1;
    this.process = process < 0 ? undefined : this.#strings.at(process);
    const step = starts[fieldIndex.step] as number;
    if (step < 0) return this.#payloadId(action, params, state, derived);
    // The only JSON value that starts with "f" is false.
    const isValid = action < 0 && bytes[step] === 102 && this.#isIgnorable(bytes, fieldIndex.step);
    return isValid ? this.#payloadId(noStep, params, state, derived) : -1;
  }

  /** Caches the fields of an event that was fully parsed, and returns its payload ID. */
  cacheEvent(bytes: Uint8Array, start: number, end: number, event: TraceEvent): number {
    const { action, parameters, state, derived, process } = event;
    this.size += end - start + entryOverhead;
    if (!this.#fields.find(bytes, start, end, this.#lookUpCached)) return this.#addUncached(event);
    const ids = [
      this.#add(fieldIndex.action, bytes, this.#strings, action),
      this.#add(fieldIndex.params, bytes, this.#parameters, parameters),
      this.#add(fieldIndex.state, bytes, this.#observations, state),
      this.#add(fieldIndex.derived, bytes, this.#observations, derived),
    ] as const;
    this.#add(fieldIndex.process, bytes, this.#strings, process);
    if (ids.some((id) => id < -1)) return this.#addUncached(event);
    const [actionId, ...others] = ids;
    return this.#payloadId(event.step === false ? noStep : actionId, ...others);
  }

  /** Returns the ID of a field's value; -1 if the event lacks the field, -2 if the value is not cached. */
  #find(field: number, bytes: Uint8Array): number {
    const start = this.#fields.starts[field] as number;
    if (start < 0) return -1;
    const cachedId = this.#fields.cachedIds[field] as number;
    if (cachedId >= 0) return cachedId;
    const id = this.#table(field).find(bytes, start, this.#fields.spans[field] as ByteSpan);
    return id < 0 ? -2 : id;
  }

  #add<T>(field: number, bytes: Uint8Array, table: ByteMemo<T>, value: T | undefined): number {
    const cachedId = this.#find(field, bytes);
    if (cachedId !== -2 || value === undefined) return cachedId;
    const id = table.add(
      bytes,
      this.#fields.starts[field] as number,
      this.#fields.spans[field] as ByteSpan,
      value,
    );
    return id < 0 ? -2 : id;
  }

  #table(field: number): Pick<ByteMemo<unknown>, 'find' | 'again'> {
    if (field === fieldIndex.action || field === fieldIndex.process) return this.#strings;
    return field === fieldIndex.params ? this.#parameters : this.#observations;
  }

  /** `again` checks whether the value that the cache predicts from its previous match is at `start`. */
  readonly #lookUpCached: CachedValueLookup = (field, bytes, start, span) =>
    field > fieldIndex.derived ? -1 : this.#table(field).again(bytes, start, span);

  #payloadId(action: number, params: number, state: number, derived: number): number {
    // Assign the elements one by one: `set` and `fill` are not inlined, and this runs for every line.
    const tuple = this.#tuple;
    tuple[0] = action;
    tuple[1] = params;
    tuple[2] = state;
    tuple[3] = derived;
    const id = this.#tuples.add(tuple);
    if (id < this.payloads.length) return id;
    this.size += entryOverhead / 4;
    this.payloads.push({
      action: action < 0 ? undefined : this.#strings.at(action),
      parameters: params < 0 ? undefined : this.#parameters.at(params),
      step: action === noStep ? false : undefined,
      state: state < 0 ? noObservation : this.#observations.at(state),
      derived: derived < 0 ? noObservation : this.#observations.at(derived),
    });
    return id;
  }

  /** Assigns a payload ID to an event whose fields could not be cached. */
  #addUncached({ action, parameters, step, state, derived }: EventPayload): number {
    this.#tuple.set([-3, this.#uncachedCount++, 0, 0]);
    this.payloads.push({ action, parameters, step, state, derived });
    return this.#tuples.add(this.#tuple);
  }

  #sizeOf(observation: number): number {
    return observation < 0 ? 0 : this.#observations.at(observation).size;
  }

  /** Returns the ID of an observation, assembling it from cached values if necessary. */
  #observation(field: number, bytes: Uint8Array): number {
    const cachedId = this.#find(field, bytes);
    if (cachedId !== -2) return cachedId;
    const start = this.#fields.starts[field] as number;
    const span = this.#fields.spans[field] as ByteSpan;
    const observation = this.#parseObservation(bytes, start, span.end);
    if (observation === undefined) return -2;
    // The values are shared, so only the text is new.
    this.size += ((span.end - start) >> 3) + entryOverhead / 2;
    const id = this.#observations.add(bytes, start, span, observation);
    return id < 0 ? -2 : id;
  }

  #parseObservation(bytes: Uint8Array, start: number, end: number): Observation | undefined {
    const observation = new Map<string, Pattern>();
    let i = bytes[start] === 123 ? skipBlanks(bytes, start + 1) : end;
    while (i < end && bytes[i] === 34) {
      const close = nameEnd(bytes, i, end);
      if (close < 0) return undefined;
      const name = String.fromCharCode(...bytes.subarray(i + 1, close));
      // JSON.parse puts numeric keys first, and treats __proto__ specially.
      if (!/^[A-Za-z]/.test(name) || observation.has(name)) return undefined;
      i = skipBlanks(bytes, close + 1);
      if (bytes[i] !== 58) return undefined;
      i = skipBlanks(bytes, i + 1);
      const value = this.#value(bytes, i, end);
      if (value === undefined) return undefined;
      observation.set(name, value);
      i = skipBlanks(bytes, this.#span.end);
      if (bytes[i] === 125) return i + 1 === end ? observation : undefined;
      if (bytes[i] !== 44) return undefined;
      i = skipBlanks(bytes, i + 1);
    }
    return undefined;
  }

  #value(bytes: Uint8Array, start: number, limit: number): Pattern | undefined {
    const span = this.#span;
    if (!scanValue(bytes, start, limit, span)) return undefined;
    const cachedId = this.#values.find(bytes, start, span);
    if (cachedId >= 0) return this.#values.at(cachedId);
    try {
      const text = decodeUtf8(bytes.subarray(start, span.end));
      if (text === undefined) return undefined;
      const json = JSON.parse(text) as Json;
      if (mayRepeatKeys(text, json)) return undefined;
      // A long fraction may have been rounded to an integer.
      if (text.includes('.') && mayHaveLongNumber(text)) return undefined;
      const pattern = readPattern(json, '', {});
      this.size += text.length + entryOverhead;
      this.#values.add(bytes, start, span, pattern);
      return pattern;
    } catch {
      // The full parser reports the error and its location.
      return undefined;
    }
  }

  /** Whether a field is JSON, without a note of dropped values for the full parser to collect. */
  #isIgnorable(bytes: Uint8Array, field: number): boolean {
    const text = bytes.subarray(this.#fields.starts[field], (this.#fields.spans[field] as ByteSpan).end);
    try {
      return droppedPaths(JSON.parse(decodeUtf8(text) ?? '')).length === 0;
    } catch {
      return false;
    }
  }
}

/** The event fields that the fast path handles, by index. */
const fieldNames = ['action', 'params', 'state', 'derived', 'process', 'seq', 'meta', 'step'] as const;

/** The index of each field. */
const fieldIndex = {
  action: 0,
  params: 1,
  state: 2,
  derived: 3,
  process: 4,
  seq: 5,
  meta: 6,
  step: 7,
} as const;

const names: readonly Uint8Array[] = fieldNames.map((name) => new TextEncoder().encode(name));

/** Returns the ID of the cached value at `offset` and stores its end in `span`, or returns -1. */
type CachedValueLookup = (field: number, bytes: Uint8Array, offset: number, span: ByteSpan) => number;

/** Locates the fields of an event in its line. */
class EventFields {
  /** The start offset of each field's value, or -1 if the event lacks it. */
  readonly starts: Int32Array = new Int32Array(fieldNames.length);
  readonly spans: readonly ByteSpan[] = fieldNames.map(() => ({ end: 0, hash: 0 }));
  /** The cached ID of each field's value, or -1. */
  readonly cachedIds: Int32Array = new Int32Array(fieldNames.length);

  /**
   * Locates the fields of the line from `start` to `end`.
   *
   * @returns whether the line is an object with only known fields and no duplicates. The values are not validated
   */
  find(bytes: Uint8Array, start: number, end: number, lookUpCached: CachedValueLookup): boolean {
    for (let field = 0; field < fieldNames.length; field++) this.starts[field] = -1;
    let offset = skipBlanks(bytes, start);
    if (bytes[offset] !== 123) return false;
    offset = skipBlanks(bytes, offset + 1);
    for (;;) {
      if (bytes[offset] !== 34) return false;
      const close = nameEnd(bytes, offset, end);
      const fieldId = close < 0 ? -1 : fieldOf(bytes, offset + 1, close);
      if (fieldId < 0 || (this.starts[fieldId] as number) >= 0) return false;
      offset = skipBlanks(bytes, close + 1);
      if (bytes[offset] !== 58) return false;
      offset = skipBlanks(bytes, offset + 1);
      const span = this.spans[fieldId] as ByteSpan;
      const cachedId = lookUpCached(fieldId, bytes, offset, span);
      if (cachedId < 0 && !scanValue(bytes, offset, end, span)) return false;
      this.starts[fieldId] = offset;
      this.cachedIds[fieldId] = cachedId;
      offset = skipBlanks(bytes, span.end);
      if (bytes[offset] === 125) return skipBlanks(bytes, offset + 1) === end;
      if (bytes[offset] !== 44) return false;
      offset = skipBlanks(bytes, offset + 1);
    }
  }
}

function fieldOf(bytes: Uint8Array, start: number, end: number): number {
  for (let index = 0; index < names.length; index++) {
    const name = names[index] as Uint8Array;
    if (name.length !== end - start || name[0] !== bytes[start]) continue;
    let i = 1;
    while (i < name.length && name[i] === bytes[start + i]) i += 1;
    if (i === name.length) return index;
  }
  return -1;
}
