import { closeSync, openSync, readSync, statSync } from 'node:fs';
import { StringDecoder } from 'node:string_decoder';
import { InputError, whyUnreadable } from '@synod/tla';
import {
  parseEvent,
  parseHeader,
  type SegmentEvent,
  type SegmentHeader,
  type SegmentName,
} from './format.js';

export interface Place {
  readonly file: string;
  readonly line: number;
}

/** A line of a segment. After a corrupt one, the rest of its file is skipped. */
export type Entry = Place &
  (
    | { readonly type: 'header'; readonly header: SegmentHeader; readonly number: number }
    | { readonly type: 'event'; readonly event: SegmentEvent }
    | { readonly type: 'damaged' }
  );

const chunkBytes = 65_536;
const maxLineLength = 67_108_864;

/** Reads one member's segments in order, while the member may be appending, rotating and deleting them. */
export class SegmentReader {
  /** The files that have been opened, up to a limit. */
  readonly files: string[] = [];
  #listed: readonly SegmentName[] = [];
  #current: { readonly name: SegmentName; readonly descriptor: number } | undefined;
  #number = 0;
  #offset = 0;
  #decoder = new StringDecoder();
  /** The last chunk's complete lines, the index of the next line to return, and the trailing partial line. */
  #lines: readonly string[] = [];
  #at = 0;
  #rest = '';
  #line = 0;
  #members: number | undefined;
  /** The end of the part that must be read. A running member keeps appending. */
  #initialEnd: { readonly number: number; readonly size: number } | undefined;
  #chunkStart = 0;
  readonly #chunk = Buffer.allocUnsafe(chunkBytes);

  /**
   * @param listed the member's segments that exist now, in order
   * @param isLast whether to record their current end as the read limit
   */
  update(listed: readonly SegmentName[], isLast = false): void {
    this.#listed = listed;
    if (!isLast) return;
    const last = listed.at(-1);
    const size = last && statSync(last.file, { throwIfNoEntry: false })?.size;
    this.#initialEnd = { number: last?.number ?? 0, size: size ?? 0 };
  }

  /** Whether the last entry lies beyond the read limit. */
  get isPastInitialEnd(): boolean {
    const { number = 0, size = 0 } = this.#initialEnd ?? {};
    return this.#number > number || (this.#number === number && this.#chunkStart >= size);
  }

  /**
   * @returns undefined if there is no further complete line yet
   * @throws InputError if a file cannot be read
   */
  next(): Entry | undefined {
    for (;;) {
      const text = this.#lines[this.#at];
      if (text === undefined) {
        if (this.#fill()) continue;
        return undefined;
      }
      this.#at += 1;
      this.#line += 1;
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
    const [file, line] = [name.file, this.#line];
    if (this.#members === undefined) {
      const header = parseHeader(text, name);
      this.#members = header?.members.length;
      if (header !== undefined) return { type: 'header', header, number: name.number, file, line };
    } else {
      const event = parseEvent(text, this.#members);
      if (event !== undefined) return { type: 'event', event, file, line };
    }
    this.close();
    return { type: 'damaged', file, line };
  }

  /** Reads a chunk, or moves to the next file. An incomplete last line was cut off by a crash or a full disk. */
  #fill(): boolean {
    const length = this.#current === undefined ? 0 : this.#read(this.#current);
    if (length === 0) return this.#openNext();
    this.#chunkStart = this.#offset;
    this.#offset += length;
    const text = this.#decoder.write(this.#chunk.subarray(0, length));
    const lines = text.split('\n');
    lines[0] = this.#rest + lines[0];
    this.#rest = lines.pop() ?? '';
    if (this.#rest.length > maxLineLength) lines.push('too long');
    this.#lines = lines;
    this.#at = 0;
    return true;
  }

  #read({ name, descriptor }: { readonly name: SegmentName; readonly descriptor: number }): number {
    try {
      return readSync(descriptor, this.#chunk, 0, chunkBytes, this.#offset);
    } catch (cause) {
      throw unreadable(name.file, cause);
    }
  }

  /** The next file was listed before the current one was read to its end, so the current one is complete. */
  #openNext(): boolean {
    const name = this.#listed.find(({ number }) => number > this.#number);
    if (name === undefined) return false;
    this.close();
    this.#number = name.number;
    this.#offset = this.#line = 0;
    this.#rest = '';
    this.#members = undefined;
    this.#decoder = new StringDecoder();
    try {
      this.#current = { name, descriptor: openSync(name.file, 'r') };
      if (this.files.length < 100) this.files.push(name.file);
    } catch (cause) {
      // The member has deleted it since. If that leaves a gap, the next header shows it.
      if ((cause as NodeJS.ErrnoException).code !== 'ENOENT') throw unreadable(name.file, cause);
    }
    return true;
  }
}

function unreadable(file: string, cause: unknown): InputError {
  return new InputError('unreadable', `cannot read the trace: ${whyUnreadable(cause)}`, { file }, { cause });
}
