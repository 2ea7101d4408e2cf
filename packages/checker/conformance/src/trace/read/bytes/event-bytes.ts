import { TupleTable } from '@synod/spec';
import { ByteMemo, type ByteSpan, hashBytes, type Json } from '@synod/tla';
import type { Pattern } from '../../pattern.js';
import { readPattern } from '../../read-pattern.js';
import type { EventParameters, Observation, Said, TraceEvent } from '../../trace.js';
import { nameEnd, scanValue, skipBlanks, wholeNumber } from './json-bytes.js';

/** How many bytes are kept of parameters, of observations and of values each. */
const mostBytes = 48 * 1024 * 1024;

/** Lines of up to so many bytes are looked up whole: a trace that says little has few different ones. */
const shortLine = 64;

const nothing: Observation = new Map();

/**
 * Reads events from the bytes of their lines, where the lines are such as programs write them; what is new in a line is
 * learned from the event that was parsed of it. Never reads what a parser would refuse, or reads it otherwise.
 */
export class EventBytes {
  /** The contents of the events, by number. */
  readonly said: Said[] = [];
  /** Of the line read last. */
  process: string | undefined;
  /** -1 if it has none. */
  seq = -1;
  readonly #fields = new EventFields();
  readonly #texts = new ByteMemo<string>(mostBytes);
  readonly #parameters = new ByteMemo<EventParameters>(mostBytes);
  readonly #observations = new ByteMemo<Observation>(mostBytes);
  readonly #values = new ByteMemo<Pattern>(mostBytes);
  readonly #lines = new ByteMemo<{ readonly said: number; readonly process: string | undefined }>(100_000);
  readonly #tuples = new TupleTable(4);
  readonly #tuple = new Int32Array(4);
  readonly #span: ByteSpan = { end: 0, hash: 0 };
  readonly #decoder = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });
  #others = 0;

  /** The number of what the event in the line from `start` to `end` says; -1 if the line is to be parsed. */
  read(bytes: Uint8Array, start: number, end: number): number {
    // After a line with `seq`, the next is hardly one that was there before.
    if (end - start > shortLine || this.seq >= 0) return this.#byFields(bytes, start, end);
    const span = { end, hash: hashBytes(bytes, start, end) };
    const known = this.#lines.find(bytes, start, span);
    if (known >= 0) {
      this.process = this.#lines.at(known).process;
      return this.#lines.at(known).said;
    }
    const said = this.#byFields(bytes, start, end);
    if (said >= 0 && this.seq < 0) this.#lines.add(bytes, start, span, { said, process: this.process });
    return said;
  }

  #byFields(bytes: Uint8Array, start: number, end: number): number {
    if (!this.#fields.find(bytes, start, end, this.#guess)) return -1;
    const { starts } = this.#fields;
    const action = this.#find(fieldAt.action, bytes);
    const params = this.#find(fieldAt.params, bytes);
    const process = this.#find(fieldAt.process, bytes);
    if (action < -1 || params < -1 || process < -1 || (params >= 0 && action < 0)) return -1;
    this.seq = -1;
    if ((starts[fieldAt.seq] as number) >= 0) {
      this.seq = wholeNumber(
        bytes,
        starts[fieldAt.seq] as number,
        (this.#fields.spans[fieldAt.seq] as ByteSpan).end,
      );
      if (this.seq < 0) return -1;
    }
    if ((starts[fieldAt.meta] as number) >= 0 && !this.#isJson(bytes, fieldAt.meta)) return -1;
    const state = this.#observation(fieldAt.state, bytes);
    const derived = this.#observation(fieldAt.derived, bytes);
    if (state < -1 || derived < -1) return -1;
    if (action < 0 && this.#sizeOf(state) === 0 && this.#sizeOf(derived) === 0) return -1;
    this.process = process < 0 ? undefined : this.#texts.at(process);
    return this.#number(action, params, state, derived);
  }

  /** Learns from an event that was parsed from a line. Returns the number of what it says. */
  learn(bytes: Uint8Array, start: number, end: number, event: TraceEvent): number {
    const { action, parameters, state, derived, process } = event;
    if (!this.#fields.find(bytes, start, end, this.#guess)) return this.#other(event);
    const numbers = [
      this.#add(fieldAt.action, bytes, this.#texts, action),
      this.#add(fieldAt.params, bytes, this.#parameters, parameters),
      this.#add(fieldAt.state, bytes, this.#observations, state),
      this.#add(fieldAt.derived, bytes, this.#observations, derived),
    ] as const;
    this.#add(fieldAt.process, bytes, this.#texts, process);
    return numbers.some((number) => number < -1) ? this.#other(event) : this.#number(...numbers);
  }

  /** The number of what stands in a field; -1 if the event does not have it, -2 if it is not known. */
  #find(field: number, bytes: Uint8Array): number {
    const start = this.#fields.starts[field] as number;
    if (start < 0) return -1;
    const known = this.#fields.known[field] as number;
    if (known >= 0) return known;
    const number = this.#table(field).find(bytes, start, this.#fields.spans[field] as ByteSpan);
    return number < 0 ? -2 : number;
  }

  #add<T>(field: number, bytes: Uint8Array, table: ByteMemo<T>, value: T | undefined): number {
    const found = this.#find(field, bytes);
    if (found !== -2 || value === undefined) return found;
    const number = table.add(
      bytes,
      this.#fields.starts[field] as number,
      this.#fields.spans[field] as ByteSpan,
      value,
    );
    return number < 0 ? -2 : number;
  }

  #table(field: number): Pick<ByteMemo<unknown>, 'find' | 'again'> {
    if (field === fieldAt.action || field === fieldAt.process) return this.#texts;
    return field === fieldAt.params ? this.#parameters : this.#observations;
  }

  readonly #guess: Guess = (field, bytes, start, span) =>
    field > fieldAt.derived ? -1 : this.#table(field).again(bytes, start, span);

  #number(action: number, params: number, state: number, derived: number): number {
    // `set` and `fill` are calls out of optimised code, which this would make for each line.
    const tuple = this.#tuple;
    tuple[0] = action;
    tuple[1] = params;
    tuple[2] = state;
    tuple[3] = derived;
    const number = this.#tuples.add(tuple);
    if (number < this.said.length) return number;
    this.said.push({
      action: action < 0 ? undefined : this.#texts.at(action),
      parameters: params < 0 ? undefined : this.#parameters.at(params),
      state: state < 0 ? nothing : this.#observations.at(state),
      derived: derived < 0 ? nothing : this.#observations.at(derived),
    });
    return number;
  }

  /** A number for what is said in a line that nothing was learned from. */
  #other({ action, parameters, state, derived }: Said): number {
    this.#tuple.set([-3, this.#others++, 0, 0]);
    this.said.push({ action, parameters, state, derived });
    return this.#tuples.add(this.#tuple);
  }

  #sizeOf(observation: number): number {
    return observation < 0 ? 0 : this.#observations.at(observation).size;
  }

  /** The number of an observation, which may be put together from values that are known. */
  #observation(field: number, bytes: Uint8Array): number {
    const found = this.#find(field, bytes);
    if (found !== -2) return found;
    const start = this.#fields.starts[field] as number;
    const span = this.#fields.spans[field] as ByteSpan;
    const observation = this.#members(bytes, start, span.end);
    if (observation === undefined) return -2;
    const number = this.#observations.add(bytes, start, span, observation);
    return number < 0 ? -2 : number;
  }

  #members(bytes: Uint8Array, start: number, end: number): Observation | undefined {
    const observation = new Map<string, Pattern>();
    let i = bytes[start] === 123 ? skipBlanks(bytes, start + 1) : end;
    while (i < end && bytes[i] === 34) {
      const close = nameEnd(bytes, i, end);
      if (close < 0) return undefined;
      const name = String.fromCharCode(...bytes.subarray(i + 1, close));
      // Parsed objects have numbers first, and what is called __proto__ is not a field.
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
    const known = this.#values.find(bytes, start, span);
    if (known >= 0) return this.#values.at(known);
    try {
      const json = JSON.parse(this.#decoder.decode(bytes.subarray(start, span.end))) as Json;
      const pattern = readPattern(json, '', {});
      this.#values.add(bytes, start, span, pattern);
      return pattern;
    } catch {
      // Whoever parses the line says what is wrong, and where.
      return undefined;
    }
  }

  #isJson(bytes: Uint8Array, field: number): boolean {
    const text = bytes.subarray(this.#fields.starts[field], (this.#fields.spans[field] as ByteSpan).end);
    try {
      JSON.parse(this.#decoder.decode(text));
      return true;
    } catch {
      return false;
    }
  }
}

/** The fields of an event that are read from bytes, by the order of their numbers. */
const fieldNames = ['action', 'params', 'state', 'derived', 'process', 'seq', 'meta'] as const;

/** The number of each of these fields. */
const fieldAt = { action: 0, params: 1, state: 2, derived: 3, process: 4, seq: 5, meta: 6 } as const;

const names: readonly Uint8Array[] = fieldNames.map((name) => new TextEncoder().encode(name));

/** Says what stands at `at` if it is known there; then `span` has its end. -1 if it is not. */
type Guess = (field: number, bytes: Uint8Array, at: number, span: ByteSpan) => number;

/** Where the fields of an event stand in its line. */
class EventFields {
  /** For each field, where its value begins; -1 if the event does not have it. */
  readonly starts: Int32Array = new Int32Array(fieldNames.length);
  readonly spans: readonly ByteSpan[] = fieldNames.map(() => ({ end: 0, hash: 0 }));
  /** The known number of the field's value; -1 if it has none. */
  readonly known: Int32Array = new Int32Array(fieldNames.length);

  /**
   * Finds the fields of the line from `start` to `end`.
   *
   * @returns whether it is an object of these fields, each at most once, as far as that shows without parsing values
   */
  find(bytes: Uint8Array, start: number, end: number, guess: Guess): boolean {
    for (let field = 0; field < fieldNames.length; field++) this.starts[field] = -1;
    let at = skipBlanks(bytes, start);
    if (bytes[at] !== 123) return false;
    at = skipBlanks(bytes, at + 1);
    for (;;) {
      if (bytes[at] !== 34) return false;
      const close = nameEnd(bytes, at, end);
      const found = close < 0 ? -1 : fieldOf(bytes, at + 1, close);
      if (found < 0 || (this.starts[found] as number) >= 0) return false;
      at = skipBlanks(bytes, close + 1);
      if (bytes[at] !== 58) return false;
      at = skipBlanks(bytes, at + 1);
      const span = this.spans[found] as ByteSpan;
      const known = guess(found, bytes, at, span);
      if (known < 0 && !scanValue(bytes, at, end, span)) return false;
      this.starts[found] = at;
      this.known[found] = known;
      at = skipBlanks(bytes, span.end);
      if (bytes[at] === 125) return skipBlanks(bytes, at + 1) === end;
      if (bytes[at] !== 44) return false;
      at = skipBlanks(bytes, at + 1);
    }
  }
}

function fieldOf(bytes: Uint8Array, start: number, end: number): number {
  for (let number = 0; number < names.length; number++) {
    const name = names[number] as Uint8Array;
    if (name.length !== end - start || name[0] !== bytes[start]) continue;
    let i = 1;
    while (i < name.length && name[i] === bytes[start + i]) i += 1;
    if (i === name.length) return number;
  }
  return -1;
}
