import { type Chunks, describe, InputError, type Json, type Place } from '@synod/tla';
import { checkOrder } from '../order.js';
import { patternReader } from '../read-pattern.js';
import type { LeftOut, TraceEvent, TraceHeader } from '../trace.js';
import { type Line, readLines } from './lines.js';
import { type LogPositions, logPositions } from './log-positions.js';
import { type Found, LogValues, type OtherLine } from './log-values.js';
import { readEvent, readHeader } from './trace-line.js';

/** A trace in its own format, and what it is called in messages. */
export interface TraceSource {
  readonly chunks: Chunks;
  readonly file: string;
  /**
   * Whether it is one of several files of one execution, for {@link joinTraces}: a process may have begun its log in
   * another of them, so that `seq` and the rise of clocks are checked when all are there.
   */
  readonly part?: boolean | undefined;
}

/** A trace of which only the header has been read. */
export interface TraceStream {
  readonly header: TraceHeader;
  /** The events, in the order of the lines, each as soon as its line has ended; to be gone through once. */
  readonly events: AsyncIterable<TraceEvent>;
  /** The parts that were skipped, as far as the events have been read. */
  readonly warnings: readonly string[];
  /** Which lines were, where they may have been meant as events. */
  readonly leftOut: readonly LeftOut[];
}

/**
 * Reads a trace as it comes, keeping no more of it than the value that is being read.
 *
 * @throws InputError for the header; while the events are gone through, for any other line, for positions that
 *   are missing at the end, and for a trace without events
 */
export async function streamTrace(source: TraceSource): Promise<TraceStream> {
  const lines = readLines(source.chunks, source.file);
  const reader = new TraceLineReader(source);
  let first: readonly TraceEvent[] = [];
  while (reader.header === undefined) {
    const next = await lines.next();
    first = next.done === true ? reader.finish() : reader.line(next.value);
  }
  const { header, warnings, leftOut } = reader;
  async function* events(): AsyncGenerator<TraceEvent> {
    yield* first;
    for await (const line of lines) yield* reader.line(line);
    yield* reader.finish();
  }
  return { header, warnings, leftOut, events: events() };
}

/** Reads a trace line by line. Its functions throw an InputError for what is not a trace, and for one without events. */
export class TraceLineReader {
  /** As soon as it has been read. */
  header: TraceHeader | undefined;
  /** The parts that were skipped so far. */
  readonly warnings: string[] = [];
  readonly leftOut: LeftOut[] = [];
  readonly #file: string;
  readonly #part: boolean;
  readonly #found = new LogValues({ spread: true });
  readonly #values = patternReader();
  #positions: LogPositions | undefined;
  #count = 0;
  #headerText = '';
  /** The next value is the first of a rotated file, so it may repeat the header. */
  #isRotated = false;

  constructor({ file, part }: Pick<TraceSource, 'file' | 'part'>) {
    this.#file = file;
    this.#part = part === true;
  }

  /** Whether the next line may be a part of something that has begun. */
  get inside(): boolean {
    return this.#found.inside;
  }

  /** The events that end in the next line: most often one; none if it is one that was cut. */
  line(line: Line): readonly TraceEvent[] {
    if (line.rotated === true) this.#isRotated = true;
    return this.#events(this.#found.line(line));
  }

  /** Counts an event that somebody else has read, in the order `"total"`. */
  counted(process: string | undefined, seq: number | undefined, place: Place): void {
    this.#positions?.add({ process, seq, clock: undefined, place });
    this.#count += 1;
  }

  /** After the last line. */
  finish(): readonly TraceEvent[] {
    const events = this.#events(this.#found.end());
    const place = { file: this.#file };
    if (this.header === undefined) {
      const message = 'the file is empty: expected is a trace, with a header as its first line.';
      throw new InputError('empty', message, place);
    }
    this.#positions?.finish();
    if (this.#count > 0) return events;
    const message = 'the trace has no events: a check that compared nothing proves nothing.';
    throw new InputError('no-events', message, place);
  }

  #events(found: readonly Found[]): readonly TraceEvent[] {
    const events: TraceEvent[] = [];
    for (const one of found) {
      if (one.json === undefined) this.#leaveOut(one);
      else if (this.header === undefined) {
        this.header = readHeader(one.json, this.#values, one.place);
        this.#headerText = withoutMeta(one.json);
        if (!this.#part) this.#positions = logPositions(this.header.order);
      } else if (!this.#isRotated || withoutMeta(one.json) !== this.#headerText)
        events.push(this.#event(one.json, one.place, this.header));
      this.#isRotated = false;
    }
    return events;
  }

  #event(json: Json, place: Place, header: TraceHeader): TraceEvent {
    refuseHeader(json, header, place);
    const event = readEvent(json, this.#values, place);
    checkOrder(event, header.order);
    this.#positions?.add(event);
    this.#count += 1;
    return event;
  }

  /** Refuses all that is not JSON; only the end of a file that is still written, or whose writer was stopped, may be cut. */
  #leaveOut({ place, cut, cause }: OtherLine): void {
    if (!cut || this.header === undefined) {
      const why = cause ?? 'or it was cut: a trace has one JSON object a line';
      throw new InputError('json', `this line is not JSON${cause === undefined ? ', ' : ': '}${why}.`, place);
    }
    const message =
      'the last line has no newline and is not JSON: it was cut while it was written, and is left out.';
    this.warnings.push(describe(new InputError('json', message, place)));
    const { file = this.#file, line = 0 } = place;
    this.leftOut.push({ file, count: 1, lines: [line], reason: 'cut while it was written' });
  }
}

function withoutMeta(header: Json): string {
  return JSON.stringify({ ...(header as object), meta: undefined });
}

/** A second header is an event with unknown fields, which would not say what is wrong. */
function refuseHeader(json: Json, { place: first }: TraceHeader, place: Place): void {
  if (typeof json !== 'object' || json === null || !Object.hasOwn(json, 'trace')) return;
  const message = `this is a second header, after that of line ${first.line}: another execution begins here. Each needs a file of its own: perhaps the program added to the file of an earlier run.`;
  throw new InputError('second-header', message, place);
}
