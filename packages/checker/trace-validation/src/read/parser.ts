import { IntList } from '@synod/spec/internal';
import type { TraceHeader } from '@synod/state-space/internal';
import type { Place } from '@synod/tla';
import type { ParameterOptions } from '../pattern/read.js';
import type { EventLog, EventPayload, Trace, TraceEvent } from '../trace.js';
import { inBatches, maxBatchEvents } from './batches.js';
import { eventOf, FastEventParser } from './fast-path/events.js';
import { TraceLineReader } from './line-reader.js';
import { type Line, LineSplitter } from './split-lines.js';
import type { TraceSource } from './stream.js';

/**
 * Parses a trace in Synod's format from chunks of bytes. It accepts the same input as {@link TraceLineReader}, but for
 * a totally ordered trace it is several times faster and stores only a few bytes per event.
 */
export class TraceParser {
  readonly #source: Pick<TraceSource, 'file' | 'part'>;
  readonly #reader: TraceLineReader;
  readonly #fastParser = new FastEventParser();
  readonly #columns: EventColumns;
  readonly #events: TraceEvent[] = [];
  readonly #lines: LineSplitter;
  /** Whether the fast path applies, which depends on the header. */
  #usesFastPath = false;

  constructor(source: Pick<TraceSource, 'file' | 'part'> & ParameterOptions) {
    this.#source = source;
    this.#lines = new LineSplitter(source.file, true);
    this.#reader = new TraceLineReader(source);
    this.#columns = new EventColumns(this.#fastParser.payloads, source.file);
  }

  push(chunk: Uint8Array | string): void {
    this.#lines.setChunk(chunk);
    while (this.#lines.next()) this.#read();
  }

  /** Call after the last chunk. */
  finish(): Trace {
    for (const line of this.#lines.end()) this.#parse(line, 0, 0);
    const reader = this.#reader;
    this.#store(reader.finish(), 0, 0);
    const { warnings, leftOut: skippedLines } = reader;
    const header = reader.header as TraceHeader;
    if (!this.#usesFastPath) return { header, events: this.#events, warnings, leftOut: skippedLines };
    const log = this.#columns;
    return {
      header,
      get events() {
        return log.events();
      },
      log,
      warnings,
      leftOut: skippedLines,
    };
  }

  #read(): void {
    const lines = this.#lines;
    const { buffer, from: start, contentEnd: last } = lines;
    const fastParser = this.#fastParser;
    const payloadId =
      this.#usesFastPath && !this.#reader.isInsideValue ? fastParser.read(buffer, start, last) : -1;
    if (payloadId >= 0) {
      const { process, seq } = fastParser;
      const needsLocation = process !== undefined || seq >= 0;
      this.#reader.addFastPathEvent(
        process,
        seq < 0 ? undefined : seq,
        needsLocation ? lines.place() : noLocation,
      );
      this.#columns.push(payloadId, lines.line, process, seq);
      return;
    }
    const line = lines.text();
    // Exclude the trailing comma of an array element.
    if (line !== undefined) this.#parse(line, start, buffer[last - 1] === 44 ? last - 1 : last);
  }

  /** Fully parses a line. Its event is cached for the fast path if it spans exactly the bytes `start` to `end`. */
  #parse(line: Line, start: number, end: number): void {
    const skipped = this.#reader.leftOut.length;
    const events = this.#reader.line(line);
    const { header, leftOut } = this.#reader;
    this.#usesFastPath = header?.order === 'total' && this.#source.part !== true;
    this.#store(events, start, leftOut.length === skipped ? end : start);
  }

  #store(events: readonly TraceEvent[], start: number, end: number): void {
    for (const event of events) {
      const { line = this.#lines.line } = event.place;
      if (!this.#usesFastPath) this.#events.push(event);
      else if (events.length === 1 && line === this.#lines.line && end > start)
        this.#columns.add(this.#fastParser.cacheEvent(this.#lines.buffer, start, end, event), line, event);
      else this.#columns.add(this.#fastParser.cacheEvent(empty, 0, 0, event), line, event);
    }
  }
}

/** The events of a trace, a few at a time. Unlike `events`, it leaves a long trace compact. */
export function batchesOf(trace: Trace): Iterable<readonly TraceEvent[]> {
  return trace.log instanceof EventColumns ? trace.log.batches() : inBatches(trace.events);
}

/** Events with neither a process nor a `seq` never appear in error messages, so they need no location. */
const noLocation = {};

const empty = new Uint8Array();

/** Stores a file's events as columns of numbers, and materializes objects on demand. */
class EventColumns implements EventLog {
  /** The distinct event payloads. `saidBy` returns an event's index in this array. */
  readonly said: readonly EventPayload[];
  readonly #file: string;
  readonly #payloadIds = new IntList();
  readonly #lines = new IntList();
  /** The process and `seq` of each event. The arrays stay empty until some event has these fields. */
  readonly #processes: (string | undefined)[] = [];
  readonly #seqs: number[] = [];
  /** Events with a vector clock or timestamps, which the columns cannot hold. */
  readonly #fullEvents = new Map<number, TraceEvent>();
  /** The events materialized so far. */
  readonly #materialized = new Map<number, TraceEvent>();
  #all: readonly TraceEvent[] | undefined;

  constructor(payloads: readonly EventPayload[], file: string) {
    this.said = payloads;
    this.#file = file;
  }

  get length(): number {
    return this.#payloadIds.length;
  }

  saidBy(index: number): number {
    return this.#payloadIds.at(index);
  }

  place(index: number): Place {
    return { file: this.#file, line: this.#lines.at(index) };
  }

  push(payloadId: number, line: number, process: string | undefined, seq: number): void {
    if (process !== undefined) this.#processes[this.length] = process;
    if (seq >= 0) this.#seqs[this.length] = seq;
    this.#payloadIds.push(payloadId);
    this.#lines.push(line);
  }

  /** Adds an event that is already an object. */
  add(payloadId: number, line: number, event: TraceEvent): void {
    const { process, seq = -1, clock, start, end } = event;
    if (clock !== undefined || start !== undefined || end !== undefined)
      this.#fullEvents.set(this.length, event);
    this.push(payloadId, line, process, seq);
  }

  event(index: number): TraceEvent {
    return (
      this.#all?.[index] ?? this.#materialized.getOrInsertComputed(index, () => this.#materialize(index))
    );
  }

  stamped(): Iterable<TraceEvent> {
    return this.#fullEvents.values();
  }

  events(): readonly TraceEvent[] {
    this.#all ??= Array.from(
      { length: this.length },
      (_, index) => this.#materialized.get(index) ?? this.#materialize(index),
    );
    return this.#all;
  }

  *batches(): Generator<readonly TraceEvent[]> {
    for (let start = 0; start < this.length; start += maxBatchEvents) {
      const batch: TraceEvent[] = [];
      const end = Math.min(this.length, start + maxBatchEvents);
      for (let index = start; index < end; index++) batch.push(this.#materialize(index));
      yield batch;
    }
  }

  #materialize(index: number): TraceEvent {
    const fullEvent = this.#fullEvents.get(index);
    if (fullEvent !== undefined) return fullEvent;
    const payload = this.said[this.saidBy(index)] as EventPayload;
    return eventOf(payload, this.#processes[index], this.#seqs[index], this.place(index));
  }
}

/**
 * Reads a trace in Synod's trace format, version 1.
 *
 * @throws InputError with file, line and field for invalid input, and for a trace without events
 */
export async function readTrace(source: TraceSource): Promise<Trace> {
  const reader = new TraceParser(source);
  for await (const chunk of source.chunks) reader.push(chunk);
  return reader.finish();
}
