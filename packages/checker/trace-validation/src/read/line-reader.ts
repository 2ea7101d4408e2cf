import type { TraceHeader } from '@synod/state-space/internal';
import { formatError, InputError, type Json, type Place } from '@synod/tla';
import { checkOrder } from '../order.js';
import { keepingAnyJson, takesAnyJson } from '../pattern/any-json.js';
import { createPatternReader, type PatternReader } from '../pattern/read.js';
import { noteDropped } from '../report/dropped-values.js';
import type { SkippedLines, TraceEvent } from '../trace.js';
import { JsonValueScanner, type LogItem, type NonJsonLine } from './json-values.js';
import { missingPunctuation } from './missing-punctuation.js';
import { readEvent, readHeader } from './parse-line.js';
import { repeatedKeyError } from './repeated-key-error.js';
import type { JsonPath } from './repeated-keys.js';
import { createSequenceChecker, type SequenceChecker } from './sequence-numbers.js';
import { SilentLogError } from './silent-log.js';
import { encodingError, type Line } from './split-lines.js';
import { fragmentOfTornLine, hidesEvent } from './torn-lines.js';

/** The fields of a `TraceSource` that do not depend on how its bytes arrive. */
export interface LineSource {
  readonly file: string;
  readonly part?: boolean | undefined;
}

/** Parses a trace line by line. Its methods throw an InputError for invalid input, and for a trace without events. */
export class TraceLineReader {
  /** Set once the header has been read. */
  header: TraceHeader | undefined;
  /** Warnings about the lines skipped so far. */
  readonly warnings: string[] = [];
  /** The skipped lines that may have been meant as events. */
  readonly leftOut: SkippedLines[] = [];
  readonly #dropped = new Map<string, Place>();
  readonly #file: string;
  readonly #isPart: boolean;
  readonly #scanner = new JsonValueScanner({
    flattenArrays: true,
    resolveRepeat: (values, path) => {
      // The contents of `meta` are the program's own.
      if (path.find((step) => typeof step === 'string') !== 'meta') this.#repeatedKey ??= path;
      return values.at(-1) as Json;
    },
  });
  /** A key with different values in the JSON that was scanned last. */
  #repeatedKey: JsonPath | undefined;
  #patternReader: PatternReader;
  #sequenceChecker: SequenceChecker | undefined;
  #count = 0;
  /** The lengths of the longest line after the header, and of the longest skipped one. */
  readonly #longest = { line: 0, skipped: 0 };
  #headerText = '';
  /** The next value is the first of a rotated file, so it may repeat the header. */
  #isRotated = false;

  constructor(source: LineSource) {
    this.#file = source.file;
    this.#isPart = source.part === true;
    this.#patternReader = createPatternReader(source);
  }

  /** Whether the next line may continue a value that has already started. */
  get isInsideValue(): boolean {
    return this.#scanner.isInsideValue;
  }

  /** Returns the events that end in this line: usually one, and none if the line is truncated. */
  line(line: Line): readonly TraceEvent[] {
    if (line.bytes !== undefined && !this.#isTornInCharacter(line)) throw encodingError(line.place);
    if (this.header !== undefined) this.#longest.line = Math.max(this.#longest.line, line.text.length);
    if (line.rotated === true) this.#isRotated = true;
    return this.#events(this.#scanner.line(line));
  }

  #isTornInCharacter({ text }: Line): boolean {
    return !/\ufffd(?!\{|\r?$)/.test(text) && this.#scanner.isTorn(text);
  }

  /** Counts an event that the caller's fast path has parsed, and checks its `seq`. Only for totally ordered traces. */
  addFastPathEvent(process: string | undefined, seq: number | undefined, place: Place): void {
    this.#sequenceChecker?.add({ process, seq, clock: undefined, place });
    this.#count += 1;
  }

  /** Call after the last line. */
  finish(): readonly TraceEvent[] {
    const events = this.#events(this.#scanner.end());
    const place = { file: this.#file };
    if (this.header === undefined) {
      const message = 'the file is empty; expected a trace that starts with a header line.';
      throw new InputError('empty', message, place);
    }
    this.#sequenceChecker?.finish();
    if (this.#count > 0) return events;
    const message =
      'the trace has no events, so there is nothing to validate. Log each step, and flush the file before the program exits.';
    const { header, warnings, leftOut } = this;
    throw new SilentLogError(new InputError('no-events', message, place), { header, warnings, leftOut });
  }

  #events(items: readonly LogItem[]): readonly TraceEvent[] {
    const events: TraceEvent[] = [];
    for (const item of items) {
      if (item.json === undefined) this.#skipLine(item);
      else if (this.#repeatedKey !== undefined) throw repeatedKeyError(this.#repeatedKey, item.place);
      else if (this.header === undefined) {
        this.header = { ...readHeader(item.json, this.#patternReader, item.place), dropped: [this.#dropped] };
        if (takesAnyJson(this.header.spec)) this.#patternReader = keepingAnyJson(this.#patternReader);
        this.#scanner.allowsRestarts = this.header.spec === 'ObservedPaxos';
        this.#headerText = withoutMeta(item.json);
        if (!this.#isPart) this.#sequenceChecker = createSequenceChecker(this.header.order);
      } else if (!this.#isRotated || withoutMeta(item.json) !== this.#headerText)
        events.push(this.#event(item.json, item.place, this.header));
      if (item.json !== undefined) this.#isRotated = false;
      noteDropped(this.#dropped, item.json, item.place);
    }
    return events;
  }

  #event(json: Json, place: Place, header: TraceHeader): TraceEvent {
    rejectSecondHeader(json, header, place);
    const event = readEvent(json, this.#patternReader, place);
    checkOrder(event, header.order);
    this.#sequenceChecker?.add(event);
    this.#count += 1;
    return event;
  }

  /** Rejects a line that is not JSON, unless it is still being written or its writer was stopped. */
  #skipLine({ place, text, isTruncated, isRestarted, isMultiline, cause: knownCause }: NonJsonLine): void {
    if (!isTruncated || this.header === undefined) {
      const cause = knownCause ?? missingPunctuation(text);
      const reason = cause ?? 'or it is truncated; expected one JSON object per line';
      throw new InputError(
        'json',
        `this line is not JSON${cause === undefined ? ', ' : ': '}${reason}.`,
        place,
      );
    }
    const message =
      isRestarted === true
        ? 'skipped an incomplete event, probably torn by a crash before a restart. Write each line in one call, and a newline when reopening the file.'
        : 'skipped the last line, which was truncated by an incomplete write: it has no newline and is not JSON.';
    this.warnings.push(formatError(new InputError('json', message, place)));
    const { file = this.#file, line = 0 } = place;
    // Lines that all end at the file's greatest length were cut by the logger, and their steps were taken.
    const isCut = text.length === this.#longest.skipped && text.length >= this.#longest.line;
    this.#longest.skipped = Math.max(this.#longest.skipped, text.length);
    const isTorn =
      !isCut && isMultiline !== true && this.#scanner.isTorn(text) && !hidesEvent(text, isRestarted === true);
    this.leftOut.push({
      file,
      count: 1,
      lines: [line],
      reason: 'truncated by an incomplete write',
      isTruncated: true,
      ...(isTorn && { fragment: isRestarted === true ? fragmentOfTornLine(text) : '' }),
    });
  }
}

function withoutMeta(header: Json): string {
  return JSON.stringify({ ...(header as object), meta: undefined });
}

/** Gives a second header its own error. It would otherwise be reported as an event with unknown fields. */
function rejectSecondHeader(json: Json, { place: first }: TraceHeader, place: Place): void {
  if (typeof json !== 'object' || json === null || !Object.hasOwn(json, 'trace')) return;
  const message = `found a second header (the first is on line ${first.line}). Each run needs its own file; the program may have appended to the trace of an earlier run.`;
  throw new InputError('second-header', message, place);
}
