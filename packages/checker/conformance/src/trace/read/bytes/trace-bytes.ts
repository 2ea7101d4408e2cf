import { IntList } from '@synod/spec';
import type { Place } from '@synod/tla';
import { madeOnce } from '../../../once.js';
import type { EventLog, Said, Trace, TraceEvent, TraceHeader } from '../../trace.js';
import { type Line, LineSplitter } from '../lines.js';
import { TraceLineReader, type TraceSource } from '../stream-trace.js';
import { EventBytes } from './event-bytes.js';

/**
 * Reads a trace in its own format from its bytes, piece by piece: what {@link TraceLineReader} reads, several times as fast where the
 * order is total, and with a few bytes kept for each event.
 */
export class TraceBytes {
  readonly #source: Pick<TraceSource, 'file' | 'part'>;
  readonly #reader: TraceLineReader;
  readonly #known = new EventBytes();
  readonly #columns: LogColumns;
  readonly #events: TraceEvent[] = [];
  readonly #lines: LineSplitter;
  /** Whether events are read from their bytes: known with the header. */
  #fast = false;

  constructor(source: Pick<TraceSource, 'file' | 'part'>) {
    this.#source = source;
    this.#lines = new LineSplitter(source.file);
    this.#reader = new TraceLineReader(source);
    this.#columns = new LogColumns(this.#known.said, source.file);
  }

  push(chunk: Uint8Array | string): void {
    this.#lines.take(chunk);
    while (this.#lines.next()) this.#read();
  }

  /** After the last piece. */
  finish(): Trace {
    for (const line of this.#lines.end()) this.#parse(line, 0, 0);
    const reader = this.#reader;
    this.#keep(reader.finish(), 0, 0);
    const { warnings, leftOut } = reader;
    const header = reader.header as TraceHeader;
    if (!this.#fast) return { header, events: this.#events, warnings, leftOut };
    const log = this.#columns;
    return {
      header,
      get events() {
        return log.events();
      },
      log,
      warnings,
      leftOut,
    };
  }

  #read(): void {
    const lines = this.#lines;
    const { buffer, from: start, to: end } = lines;
    const known = this.#known;
    const last = buffer[end - 1] === 13 && end > start ? end - 1 : end;
    const said = this.#fast && !this.#reader.inside ? known.read(buffer, start, last) : -1;
    if (said >= 0) {
      const { process, seq } = known;
      const isCounted = process !== undefined || seq >= 0;
      this.#reader.counted(process, seq < 0 ? undefined : seq, isCounted ? lines.place() : nowhere);
      this.#columns.push(said, lines.line, process, seq);
      return;
    }
    const line = lines.text();
    // Of an element of an array, what stands before its comma.
    if (line !== undefined) this.#parse(line, start, buffer[last - 1] === 44 ? last - 1 : last);
  }

  /** Parses a line. What it says is learned if it is all that stands from `start` to `end` of the buffer. */
  #parse(line: Line, start: number, end: number): void {
    const events = this.#reader.line(line);
    const { header } = this.#reader;
    this.#fast = header?.order === 'total' && this.#source.part !== true;
    this.#keep(events, start, end);
  }

  #keep(events: readonly TraceEvent[], start: number, end: number): void {
    for (const event of events) {
      const { line = this.#lines.line } = event.place;
      if (!this.#fast) this.#events.push(event);
      else if (events.length === 1 && line === this.#lines.line && end > start)
        this.#columns.add(this.#known.learn(this.#lines.buffer, start, end, event), line, event);
      else this.#columns.add(this.#known.learn(empty, 0, 0, event), line, event);
    }
  }
}

/** No event without process and seq is ever named. */
const nowhere = {};

const empty = new Uint8Array();

/** The events of a file, kept as numbers until somebody asks for them as objects. */
class LogColumns implements EventLog {
  readonly said: readonly Said[];
  readonly #file: string;
  readonly #saidBy = new IntList();
  readonly #lines = new IntList();
  /** For each event, the number of its process and its place there; nothing as long as no event has one. */
  readonly #processes: (string | undefined)[] = [];
  readonly #seqs: number[] = [];
  /** Events that have what others have not. */
  readonly #others = new Map<number, TraceEvent>();
  /** Events that somebody asked for. */
  readonly #made = new Map<number, TraceEvent>();
  #all: readonly TraceEvent[] | undefined;

  constructor(said: readonly Said[], file: string) {
    this.said = said;
    this.#file = file;
  }

  get length(): number {
    return this.#saidBy.length;
  }

  saidBy(index: number): number {
    return this.#saidBy.at(index);
  }

  place(index: number): Place {
    return { file: this.#file, line: this.#lines.at(index) };
  }

  /** Adds an event. */
  push(said: number, line: number, process: string | undefined, seq: number): void {
    if (process !== undefined) this.#processes[this.length] = process;
    if (seq >= 0) this.#seqs[this.length] = seq;
    this.#saidBy.push(said);
    this.#lines.push(line);
  }

  /** Adds an event that was made. */
  add(said: number, line: number, event: TraceEvent): void {
    const { process, seq = -1, clock, start, end } = event;
    if (clock !== undefined || start !== undefined || end !== undefined) this.#others.set(this.length, event);
    this.push(said, line, process, seq);
  }

  event(index: number): TraceEvent {
    return this.#all?.[index] ?? madeOnce(this.#made, index, () => this.#make(index));
  }

  /** All events. */
  events(): readonly TraceEvent[] {
    this.#all ??= Array.from(
      { length: this.length },
      (_, index) => this.#made.get(index) ?? this.#make(index),
    );
    return this.#all;
  }

  #make(index: number): TraceEvent {
    const other = this.#others.get(index);
    if (other !== undefined) return other;
    const { action, parameters, state, derived } = this.said[this.saidBy(index)] as Said;
    return {
      action,
      parameters,
      state,
      derived,
      process: this.#processes[index],
      seq: this.#seqs[index],
      clock: undefined,
      start: undefined,
      end: undefined,
      place: this.place(index),
    };
  }
}

/**
 * Reads a trace in its own format, version 1.
 *
 * @throws InputError with file, line and field for what is not in that format, and for a trace without events
 */
export async function readTrace(source: TraceSource): Promise<Trace> {
  const reader = new TraceBytes(source);
  for await (const chunk of source.chunks) reader.push(chunk);
  return reader.finish();
}
