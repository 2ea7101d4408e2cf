import { InputError, type Place } from '@synod/tla';
import { decodeLossy, decodeUtf8, endsInsideCharacter, transcoderFor } from '@synod/tla/internal';

/** A non-blank line. */
export interface Line {
  readonly text: string;
  readonly place: Place;
  /** Whether it is the last line and has no newline. If so, a crash of the writer may have truncated it. */
  readonly isUnterminated: boolean;
  /** Set on the first line after a log rotation. */
  readonly rotated?: true;
  /** The bytes of a line that is not valid UTF-8, if the splitter keeps such lines. */
  readonly bytes?: Uint8Array;
}

export const maxLineBytes: number = 16 * 1024 * 1024;

/** Chunks are processed in slices of this size, so that memory use depends only on line length. */
const sliceBytes = 64 * 1024;

const newline = 10;

/** Splits a file into its non-blank lines. Memory is bounded by the maximum line length. */
export const splitLines = (file: string): LineSplitter => new LineSplitter(file);

/** An empty chunk that marks a log rotation: the following chunks belong to a new file. */
export class RotationMarker extends Uint8Array {
  /** The name of that file, if it differs from the first one's. */
  file: string | undefined;
}

export interface RotatingLines extends Pick<LineSplitter, 'push' | 'end'> {
  /** The splitter of the current file, for reading its bytes. Undefined until the first line after a rotation has been pushed. */
  splitter(): LineSplitter | undefined;
}

/**
 * Like `splitLines`, but restarts the line numbers at each {@link RotationMarker}.
 *
 * @param keepsBytes whether a line that is not UTF-8 is returned with its `bytes`, instead of being an error
 */
export function rotatingLines(file: string, keepsBytes = false): RotatingLines {
  let splitter = new LineSplitter(file, keepsBytes);
  let isFirst = false;
  /** The incomplete last line of the previous file. Size-based rotation may have split it. */
  let fragment: Line | undefined;
  function* firstAfterRotation(line: Line): Generator<Line> {
    const previousFragment = fragment;
    [isFirst, fragment] = [false, undefined];
    if (
      previousFragment !== undefined &&
      !endsInObject(line.text) &&
      endsInObject(previousFragment.text + line.text)
    ) {
      yield { ...previousFragment, ...line, text: previousFragment.text + line.text };
      return;
    }
    if (previousFragment !== undefined) yield previousFragment;
    yield { ...line, rotated: true };
  }
  const end = (): readonly Line[] => {
    const last = splitter.end().flatMap((line) => (isFirst ? [...firstAfterRotation(line)] : [line]));
    return fragment === undefined ? last : [fragment];
  };
  return {
    *push(chunk) {
      if (!(chunk instanceof RotationMarker)) {
        for (const line of splitter.push(chunk)) {
          if (isFirst) yield* firstAfterRotation(line);
          else yield line;
        }
        return;
      }
      const last = end().map((line) => ({ ...line, isUnterminated: false }));
      fragment = last.length > 0 && !endsInObject((last.at(-1) as Line).text) ? last.pop() : undefined;
      [splitter, isFirst] = [new LineSplitter(chunk.file ?? file, keepsBytes), true];
      yield* last;
    },
    end,
    splitter: () => (isFirst ? undefined : splitter),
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

/** Splits chunks of a file into lines, at the byte level. */
export class LineSplitter {
  // Every line is a range of this plain Uint8Array, never a Buffer, which keeps the reading code monomorphic.
  buffer: Uint8Array = new Uint8Array(64 * 1024);
  /** The current line: its range in the buffer, and its number, from 1. */
  from = 0;
  to = 0;
  line = 0;
  /** The bytes used in the buffer, the end of its last complete line, and the start of the next line. */
  #length = 0;
  #completeEnd = 0;
  #next = 0;
  #chunk: Uint8Array = new Uint8Array();
  /** The complete lines in the buffer, once they are needed. Empty unless they are ASCII. */
  #asciiText: string | undefined;
  readonly #file: string;
  readonly #transcode: ReturnType<typeof transcoderFor>;
  readonly #keepsBytes: boolean;

  constructor(file: string, keepsBytes = false) {
    this.#file = file;
    this.#transcode = transcoderFor(file);
    this.#keepsBytes = keepsBytes;
  }

  /** Yields the lines that end in a chunk. Consume them all before pushing another. */
  *push(chunk: Uint8Array | string): Generator<Line> {
    this.setChunk(chunk);
    while (this.next()) {
      const line = this.text();
      if (line !== undefined) yield line;
    }
  }

  /** Supplies the next chunk. Call it only after `next` has returned false. */
  setChunk(chunk: Uint8Array | string): void {
    this.#chunk = this.#transcode(chunk);
  }

  /** Advances to the next complete line. Returns false if there is none yet. */
  next(): boolean {
    while (this.#next === this.#completeEnd) if (!this.#fill()) return false;
    this.from = this.#next;
    this.to = this.buffer.indexOf(newline, this.from);
    this.#next = this.to + 1;
    this.line += 1;
    if (this.to - this.from > maxLineBytes) throw tooLongError(this.place());
    return true;
  }

  /**
   * Discards the consumed lines and copies more of the chunk into the buffer. Returns false if the chunk is exhausted.
   */
  #fill(): boolean {
    if (this.#completeEnd > 0) this.buffer.copyWithin(0, this.#completeEnd, this.#length);
    const from = this.#length - this.#completeEnd;
    this.#asciiText = undefined;
    this.#next = 0;
    this.#completeEnd = 0;
    this.#length = from;
    if (from > maxLineBytes) throw tooLongError({ file: this.#file, line: this.line + 1 });
    if (this.#chunk.length === 0) return false;
    const bytes = this.#chunk.subarray(0, sliceBytes);
    this.#chunk = this.#chunk.subarray(sliceBytes);
    this.#length += bytes.length;
    if (this.#length > this.buffer.length) {
      const larger = new Uint8Array(Math.max(this.#length, this.buffer.length * 2));
      larger.set(this.buffer.subarray(0, from));
      this.buffer = larger;
    }
    this.buffer.set(bytes, from);
    this.#completeEnd = from + bytes.lastIndexOf(newline) + 1;
    if (this.#completeEnd === from) this.#completeEnd = 0;
    return true;
  }

  /** The end of the current line, without a carriage return. */
  get contentEnd(): number {
    return this.to > this.from && this.buffer[this.to - 1] === 13 ? this.to - 1 : this.to;
  }

  place(): { readonly file: string; readonly line: number } {
    return { file: this.#file, line: this.line };
  }

  /** Decodes the current line. Returns undefined if it is blank. */
  text(): Line | undefined {
    const bytes = this.buffer.subarray(this.from, this.to);
    const text = decodeUtf8(bytes);
    return text === undefined ? this.#invalidLine(bytes, false) : this.#lineOf(text, false);
  }

  /** Like `text`, but faster. No part of the result should be kept, because it holds on to the lines around it. */
  transientText(): Line | undefined {
    if (this.#asciiText === undefined) {
      const text = decodeUtf8(this.buffer.subarray(0, this.#completeEnd));
      this.#asciiText = text?.length === this.#completeEnd ? text : '';
    }
    return this.#asciiText === ''
      ? this.text()
      : this.#lineOf(this.#asciiText.slice(this.from, this.to), false);
  }

  #invalidLine(bytes: Uint8Array, isUnterminated: boolean): Line {
    if (!this.#keepsBytes) throw encodingError(this.place());
    const text = decodeLossy(bytes);
    return { text, place: this.place(), isUnterminated, bytes: bytes.slice() };
  }

  /** Returns the unterminated last line, if there is one. Call it after the last chunk. */
  end(): readonly Line[] {
    // What the transcoder has held back contains no newline.
    this.#chunk = this.#transcode();
    if (this.#chunk.length > 0) this.#fill();
    if (this.#length === 0) return [];
    this.line += 1;
    const bytes = this.buffer.subarray(0, this.#length);
    // An incomplete last character means that the line is truncated. Its U+FFFD keeps it from parsing as JSON.
    const text = decodeUtf8(bytes) ?? (endsInsideCharacter(bytes) ? decodeLossy(bytes) : undefined);
    if (text === undefined) return [this.#invalidLine(bytes, true)];
    const line = this.#lineOf(text, true);
    return line === undefined ? [] : [line];
  }

  #lineOf(text: string, isUnterminated: boolean): Line | undefined {
    return text.trim() === '' ? undefined : { text, place: this.place(), isUnterminated };
  }
}

export function encodingError(place: Place): InputError {
  const message = 'this line is not valid UTF-8; expected uncompressed text with one JSON object per line.';
  return new InputError('encoding', message, place);
}

function tooLongError(place: Place): InputError {
  const message = `this line is longer than ${maxLineBytes / 1024 / 1024} MiB; expected one event per line.`;
  return new InputError('long-line', message, place);
}
