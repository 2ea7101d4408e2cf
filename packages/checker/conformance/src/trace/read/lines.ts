import { type Chunks, InputError, type Place } from '@synod/tla';

/** A line with something in it. */
export interface Line {
  readonly text: string;
  readonly place: Place;
  /** Whether it is the last one and does not end in a newline: its writer may have died while writing it. */
  readonly open: boolean;
  /** Set on the first line after a log rotation. */
  readonly rotated?: true;
}

/** No line may be longer than this many bytes. */
export const longestLine: number = 16 * 1024 * 1024;

/** Chunks are looked at in pieces of this size, so that only a line's own length decides what is kept. */
const pieceSize = 1024 * 1024;

const newline = 10;

/**
 * The lines of a file, as soon as their newlines arrive; blank ones are passed over. Nothing longer than the longest
 * line is kept.
 *
 * @param file its name, for messages
 * @throws InputError, with the line, for a line that is too long or is not UTF-8
 */
export async function* readLines(chunks: Chunks, file: string): AsyncGenerator<Line> {
  const lines = rotatingLines(file);
  for await (const chunk of chunks) yield* lines.push(chunk);
  yield* lines.end();
}

/** Does the same as `readLines`, for a caller that has the pieces at hand. */
export const splitLines = (file: string): LineSplitter => new LineSplitter(file);

/** A chunk, recognized by identity, that marks a log rotation: the following chunks belong to a new file. */
export const rotation: Uint8Array = new Uint8Array();

/** Like `splitLines`, but restarts the line numbers at each {@link rotation}. */
export function rotatingLines(file: string): Pick<LineSplitter, 'push' | 'end'> {
  let splitter = splitLines(file);
  let isFirst = false;
  /** The incomplete last line of the previous file. A rotation by size may have split it. */
  let fragment: Line | undefined;
  function* resumed(line: Line): Generator<Line> {
    const before = fragment;
    [isFirst, fragment] = [false, undefined];
    if (before !== undefined && !endsInObject(line.text) && endsInObject(before.text + line.text)) {
      yield { ...line, text: before.text + line.text };
      return;
    }
    if (before !== undefined) yield before;
    yield { ...line, rotated: true };
  }
  const end = (): readonly Line[] => {
    const last = splitter.end().flatMap((line) => (isFirst ? [...resumed(line)] : [line]));
    return fragment === undefined ? last : [fragment];
  };
  return {
    *push(chunk) {
      if (chunk !== rotation) {
        for (const line of splitter.push(chunk)) {
          if (isFirst) yield* resumed(line);
          else yield line;
        }
        return;
      }
      const last = end().map((line) => ({ ...line, open: false }));
      fragment = last.length > 0 && !endsInObject((last.at(-1) as Line).text) ? last.pop() : undefined;
      [splitter, isFirst] = [splitLines(file), true];
      yield* last;
    },
    end,
  };
}

/** Whether a line is a complete JSON object, possibly after a prefix. */
function endsInObject(text: string): boolean {
  try {
    return typeof JSON.parse(text.slice(Math.max(0, text.indexOf('{')))) === 'object';
  } catch {
    return false;
  }
}

/** Takes a file in pieces, and finds its lines in their bytes. */
export class LineSplitter {
  // All lines are parts of one array that is always of one class: what reads them is compiled for that.
  buffer: Uint8Array = new Uint8Array(64 * 1024);
  /** The line found last: where it stands in the buffer, and its number, from 1. */
  from = 0;
  to = 0;
  line = 0;
  /** How much of the buffer is filled, where the last whole line in it ends, and where the next one begins. */
  #length = 0;
  #cut = 0;
  #next = 0;
  #piece: Uint8Array = new Uint8Array();
  readonly #file: string;
  readonly #decoder = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });

  constructor(file: string) {
    this.#file = file;
  }

  /** The lines that end in the next piece of the file, to be gone through before another is given. */
  *push(chunk: Uint8Array | string): Generator<Line> {
    this.take(chunk);
    while (this.next()) {
      const line = this.text();
      if (line !== undefined) yield line;
    }
  }

  /** Takes the next piece of the file, when there is no next line in those before. */
  take(chunk: Uint8Array | string): void {
    this.#piece = typeof chunk === 'string' ? new TextEncoder().encode(chunk) : chunk;
  }

  /** Finds the next line that has ended. False if there is none yet. */
  next(): boolean {
    while (this.#next === this.#cut) if (!this.#fill()) return false;
    this.from = this.#next;
    this.to = this.buffer.indexOf(newline, this.from);
    this.#next = this.to + 1;
    this.line += 1;
    if (this.to - this.from > longestLine) throw tooLong(this.place());
    return true;
  }

  /** Takes more of the piece into the buffer, in place of the lines that were found. False if there is no more. */
  #fill(): boolean {
    this.buffer.copyWithin(0, this.#cut, this.#length);
    const from = this.#length - this.#cut;
    this.#next = 0;
    this.#cut = 0;
    this.#length = from;
    if (from > longestLine) throw tooLong({ file: this.#file, line: this.line + 1 });
    if (this.#piece.length === 0) return false;
    const bytes = this.#piece.subarray(0, pieceSize);
    this.#piece = this.#piece.subarray(pieceSize);
    this.#length += bytes.length;
    if (this.#length > this.buffer.length) {
      const larger = new Uint8Array(Math.max(this.#length, this.buffer.length * 2));
      larger.set(this.buffer.subarray(0, from));
      this.buffer = larger;
    }
    this.buffer.set(bytes, from);
    this.#cut = from + bytes.lastIndexOf(newline) + 1;
    if (this.#cut === from) this.#cut = 0;
    return true;
  }

  place(): { readonly file: string; readonly line: number } {
    return { file: this.#file, line: this.line };
  }

  /** The line found last as text; undefined if it is blank. */
  text(): Line | undefined {
    const text = this.#decode(this.buffer.subarray(this.from, this.to));
    if (text === undefined) throw noText(this.place());
    return this.#lineOf(text, false);
  }

  /** After the last piece: the line that stands behind the last newline, if there is one. */
  end(): readonly Line[] {
    if (this.#length === 0) return [];
    this.line += 1;
    const bytes = this.buffer.subarray(0, this.#length);
    // A character cut in two is a line cut in two: what stands for it keeps the line from being parsed.
    const whole = this.#decode(bytes);
    const begun = whole ?? this.#decode(bytes, { stream: true });
    if (begun === undefined) throw noText(this.place());
    const text = whole ?? `${begun}\ufffd`;
    const line = this.#lineOf(text, true);
    return line === undefined ? [] : [line];
  }

  #lineOf(text: string, open: boolean): Line | undefined {
    // The mark that some editors put before a text says nothing.
    const content = this.line === 1 && text.startsWith('\ufeff') ? text.slice(1) : text;
    return content.trim() === '' ? undefined : { text: content, place: this.place(), open };
  }

  #decode(bytes: Uint8Array, options?: { readonly stream: boolean }): string | undefined {
    try {
      return this.#decoder.decode(bytes, options);
    } catch {
      return undefined;
    }
  }
}

/** For a line that is not UTF-8. */
function noText(place: Place): InputError {
  const message = 'this line is not UTF-8: a trace is UTF-8 text, one JSON object a line, not compressed.';
  return new InputError('encoding', message, place);
}

/** For a line that is too long. */
function tooLong(place: Place): InputError {
  const message = `this line is longer than ${longestLine / 1024 / 1024} MiB: a trace has one event a line.`;
  return new InputError('long-line', message, place);
}
