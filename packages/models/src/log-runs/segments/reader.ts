import { closeSync, openSync, readSync, statSync } from 'node:fs';
import { StringDecoder } from 'node:string_decoder';
import { describeFileError, InputError } from '@synod/tla';
import {
  parseEvent,
  parseHeader,
  type SegmentEvent,
  type SegmentHeader,
  type SegmentName,
} from './format.js';

export interface FilePosition {
  readonly file: string;
  readonly line: number;
}

/** A line of a trace segment file. After a corrupt line, the rest of the file is skipped. */
export type Entry = FilePosition &
  (
    | { readonly type: 'header'; readonly header: SegmentHeader; readonly number: number }
    | { readonly type: 'event'; readonly event: SegmentEvent }
    | { readonly type: 'corrupt' }
  );

const chunkBytes = 65_536;
const maxLineLength = 67_108_864;

/** Reads one member's trace segments in order, while the member may be appending, rotating and deleting them. */
export class SegmentReader {
  /** The first 100 files that were opened. */
  readonly files: string[] = [];
  #segments: readonly SegmentName[] = [];
  #current: { readonly name: SegmentName; readonly descriptor: number } | undefined;
  #segmentNumber = 0;
  #offset = 0;
  #decoder = new StringDecoder();
  /** The last chunk's complete lines, the index of the next line to return, and the trailing partial line. */
  #lines: readonly string[] = [];
  #lineIndex = 0;
  #partialLine = '';
  #lineNumber = 0;
  #memberCount: number | undefined;
  /** The position up to which the trace must be read. A limit is needed because a running member keeps appending. */
  #readLimit: { readonly number: number; readonly size: number } | undefined;
  #chunkStart = 0;
  readonly #chunk = Buffer.allocUnsafe(chunkBytes);

  /**
   * @param segments the member's segments that exist now, in order
   * @param setsReadLimit whether to record the current end of the last segment as the read limit
   */
  update(segments: readonly SegmentName[], setsReadLimit = false): void {
    this.#segments = segments;
    if (!setsReadLimit) return;
    const last = segments.at(-1);
    const size = last && statSync(last.file, { throwIfNoEntry: false })?.size;
    this.#readLimit = { number: last?.number ?? 0, size: size ?? 0 };
  }

  /** Whether the last entry lies beyond the read limit. */
  get isPastReadLimit(): boolean {
    const { number = 0, size = 0 } = this.#readLimit ?? {};
    return this.#segmentNumber > number || (this.#segmentNumber === number && this.#chunkStart >= size);
  }

  /**
   * @returns undefined if there is no further complete line yet
   * @throws InputError if a file cannot be read
   */
  next(): Entry | undefined {
    for (;;) {
      const text = this.#lines[this.#lineIndex];
      if (text === undefined) {
        if (this.#fill()) continue;
        return undefined;
      }
      this.#lineIndex += 1;
      this.#lineNumber += 1;
      if (text.length > 8 || text.trim() !== '') return this.#parse(text);
    }
  }

  /** Skips the rest of the current file. */
  close(): void {
    if (this.#current !== undefined) closeSync(this.#current.descriptor);
    this.#current = undefined;
    this.#lines = [];
  }

  #parse(text: string): Entry {
    const { name } = this.#current as { readonly name: SegmentName };
    const [file, line] = [name.file, this.#lineNumber];
    if (this.#memberCount === undefined) {
      const header = parseHeader(text, name);
      this.#memberCount = header?.members.length;
      if (header !== undefined) return { type: 'header', header, number: name.number, file, line };
    } else {
      const event = parseEvent(text, this.#memberCount);
      if (event !== undefined) return { type: 'event', event, file, line };
    }
    this.close();
    return { type: 'corrupt', file, line };
  }

  /**
   * Reads a chunk, or moves to the next file. Moving discards an incomplete last line, which a crash or a full disk
   * truncated.
   */
  #fill(): boolean {
    const length = this.#current === undefined ? 0 : this.#read(this.#current);
    if (length === 0) return this.#openNext();
    this.#chunkStart = this.#offset;
    this.#offset += length;
    const text = this.#decoder.write(this.#chunk.subarray(0, length));
    const lines = text.split('\n');
    lines[0] = this.#partialLine + lines[0];
    this.#partialLine = lines.pop() ?? '';
    // The placeholder does not parse, so an overlong line is reported as corrupt.
    if (this.#partialLine.length > maxLineLength) lines.push('too long');
    this.#lines = lines;
    this.#lineIndex = 0;
    return true;
  }

  #read({ name, descriptor }: { readonly name: SegmentName; readonly descriptor: number }): number {
    try {
      return readSync(descriptor, this.#chunk, 0, chunkBytes, this.#offset);
    } catch (cause) {
      throw unreadableError(name.file, cause);
    }
  }

  /** Opens the next segment. It existed before the current one was read to its end, so the current one is complete. */
  #openNext(): boolean {
    const name = this.#segments.find(({ number }) => number > this.#segmentNumber);
    if (name === undefined) return false;
    this.close();
    this.#segmentNumber = name.number;
    this.#offset = this.#lineNumber = 0;
    this.#partialLine = '';
    this.#memberCount = undefined;
    this.#decoder = new StringDecoder();
    try {
      this.#current = { name, descriptor: openSync(name.file, 'r') };
      if (this.files.length < 100) this.files.push(name.file);
    } catch (cause) {
      // The member deleted the file after it was listed. If that leaves a gap, the next header reveals it.
      if ((cause as NodeJS.ErrnoException).code !== 'ENOENT') throw unreadableError(name.file, cause);
    }
    return true;
  }
}

function unreadableError(file: string, cause: unknown): InputError {
  return new InputError(
    'unreadable',
    `cannot read the trace: ${describeFileError(cause)}`,
    { file },
    { cause },
  );
}
