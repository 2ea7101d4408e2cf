import { statSync } from 'node:fs';
import { StringDecoder } from 'node:string_decoder';
import { InputError } from '@synod/tla';
import { CompressedFile, isCompressed } from './compressed-file.js';
import { FollowedFile } from './followed-file.js';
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
    | {
        readonly type: 'header';
        readonly header: SegmentHeader;
        readonly number: number;
        /** Whether the preceding segment is as long as it is on the member's disk. Undefined if that is unknown. */
        readonly isPreviousWhole: boolean | undefined;
      }
    | { readonly type: 'event'; readonly event: SegmentEvent }
    | { readonly type: 'corrupt' }
  );

/** A segment that has been opened, and the state of its parser. */
interface Segment {
  name: SegmentName;
  readonly file: FollowedFile | CompressedFile;
  readonly decoder: StringDecoder;
  partialLine: string;
  lineNumber: number;
  /** Undefined before the header. */
  memberCount: number | undefined;
  /** Whether the validator knows that it has not read the end of the file. */
  isSkipped: boolean;
}

const maxLineLength = 67_108_864;

/** The number of deleted segments to remember, because a copying tool may recreate them. */
const maxDeletedSegments = 256;

/**
 * Reads one member's trace segments in order, while the member may be appending, rotating and deleting them, or a copying
 * tool may be replacing them. The methods throw an `InputError` if a file cannot be read, or differs from what was read.
 */
export class SegmentReader {
  /** The first 100 files that were opened. */
  readonly files: string[] = [];
  #names: readonly SegmentName[] = [];
  /** The opened segments, by number. */
  readonly #segments = new Map<number, Segment>();
  #current: Segment | undefined;
  /** The last chunk's complete lines, and the index of the next line to return. */
  #lines: readonly string[] = [];
  #lineIndex = 0;
  /** The position up to which the trace must be read. A limit is needed because a running member keeps appending. */
  #readLimit: { readonly number: number; readonly size: number } | undefined;
  #chunkStart = 0;

  /**
   * @param names the member's segments that exist now, in order
   * @param setsReadLimit whether to record the current end of the last segment as the read limit
   */
  update(names: readonly SegmentName[], setsReadLimit = false): void {
    this.#names = names;
    for (const name of names) {
      const segment = this.#segments.get(name.number);
      if (segment === undefined) continue;
      // A segment that is archived after it was opened counts as deleted.
      if (isCompressed(name.file) && !isCompressed(segment.name.file)) continue;
      segment.name = name;
      segment.file.path = name.file;
      segment.file.refresh();
    }
    for (const number of this.#segments.keys()) {
      if (this.#segments.size <= names.length + maxDeletedSegments) break;
      if (!names.some((name) => name.number === number)) this.#segments.delete(number);
    }
    if (!setsReadLimit) return;
    const last = names.at(-1);
    this.#readLimit = { number: last?.number ?? 0, size: last === undefined ? 0 : bytesToRead(last.file) };
  }

  /** Whether the last entry lies beyond the read limit. */
  get isPastReadLimit(): boolean {
    const { number = 0, size = 0 } = this.#readLimit ?? {};
    return this.#number > number || (this.#number === number && this.#chunkStart >= size);
  }

  /** Whether no segment after the current one had been listed when the read limit was set. */
  get isInLastSegment(): boolean {
    return this.#number >= (this.#readLimit?.number ?? Infinity);
  }

  /** @returns undefined if there is no further complete line yet */
  next(): Entry | undefined {
    for (;;) {
      const text = this.#lines[this.#lineIndex];
      if (text === undefined) {
        if (this.#fill() || this.#openNext()) continue;
        return undefined;
      }
      const segment = this.#current as Segment;
      this.#lineIndex += 1;
      segment.lineNumber += 1;
      if (text.length > 8 || text.trim() !== '') return this.#parse(segment, text);
    }
  }

  /** Goes back to the end of the preceding segment, if it has grown. The current segment is read again after it. */
  resumePrevious(): boolean {
    const previous = this.#segments.get(this.#number - 1);
    if (previous?.file.hasGrown !== true || !previous.file.open()) return false;
    this.close();
    this.#segments.delete(this.#number);
    this.#current = previous;
    return true;
  }

  /** Gives up on the missing end of the preceding segment. */
  skipPrevious(): void {
    const previous = this.#segments.get(this.#number - 1);
    if (previous !== undefined) previous.isSkipped = true;
  }

  /** Skips the rest of the current file. */
  close(): void {
    this.#current?.file.close();
    if (this.#current !== undefined) this.#current.isSkipped = true;
    this.#lines = [];
  }

  /** Checks that the files still contain what was read, and that nothing has been added before the current segment. */
  verify(): void {
    for (const segment of this.#segments.values()) {
      const { file, isSkipped } = segment;
      file.refresh(true);
      if (file.hasGrown && !isSkipped && segment !== this.#current) throw lateChangeError(file.path, 'grew');
    }
    const added = this.#names.find(({ number }) => number < this.#number && !this.#segments.has(number));
    if (added !== undefined) throw lateChangeError(added.file, 'appeared');
  }

  get #number(): number {
    return this.#current?.name.number ?? 0;
  }

  #parse(segment: Segment, text: string): Entry {
    const { name, lineNumber: line, memberCount } = segment;
    const { file, number } = name;
    if (memberCount === undefined) {
      const header = parseHeader(text, name);
      segment.memberCount = header?.members.length;
      if (header !== undefined)
        return { type: 'header', header, number, isPreviousWhole: this.#isPreviousWhole(header), file, line };
    } else {
      const event = parseEvent(text, memberCount);
      if (event !== undefined) return { type: 'event', event, file, line };
    }
    this.close();
    return { type: 'corrupt', file, line };
  }

  #isPreviousWhole({ previousBytes = 0 }: SegmentHeader): boolean | undefined {
    const previous = this.#segments.get(this.#number - 1);
    return previous === undefined || previousBytes === 0 ? undefined : previous.file.offset >= previousBytes;
  }

  /** Reads a chunk of the current segment. */
  #fill(): boolean {
    const segment = this.#current;
    const bytes = segment?.file.read();
    if (segment === undefined || bytes === undefined || bytes.length === 0) return false;
    this.#chunkStart = segment.file.offset - bytes.length;
    const lines = segment.decoder.write(bytes).split('\n');
    lines[0] = segment.partialLine + lines[0];
    segment.partialLine = lines.pop() ?? '';
    if (segment.partialLine.length > maxLineLength) {
      // The placeholder does not parse, so an overlong line is reported as corrupt.
      lines.push('too long');
      segment.partialLine = '';
    }
    this.#lines = lines;
    this.#lineIndex = 0;
    return true;
  }

  /** Opens the next segment. This leaves an incomplete last line behind, which a crash, a full disk or a copy truncated. */
  #openNext(): boolean {
    const name = this.#names.find(({ number }) => number > this.#number);
    if (name === undefined) return false;
    const file = isCompressed(name.file) ? new CompressedFile(name.file) : new FollowedFile(name.file);
    if (!file.open()) {
      // The file was deleted after it was listed. If that leaves a gap, the next header reveals it.
      this.#names = this.#names.filter((other) => other !== name);
      return true;
    }
    this.#current?.file.close();
    this.#current = {
      name,
      file,
      decoder: new StringDecoder(),
      partialLine: '',
      lineNumber: 0,
      memberCount: undefined,
      isSkipped: false,
    };
    this.#segments.set(name.number, this.#current);
    if (this.files.length < 100 && !this.files.includes(name.file)) this.files.push(name.file);
    return true;
  }
}

/** A compressed file is read to its end: its size on disk says nothing about its content. */
function bytesToRead(file: string): number {
  return isCompressed(file) ? Infinity : (statSync(file, { throwIfNoEntry: false })?.size ?? 0);
}

function lateChangeError(file: string, change: 'grew' | 'appeared'): InputError {
  const message = `this file ${change} after a later segment was read: validate the directory again.`;
  return new InputError('unreadable', message, { file });
}
