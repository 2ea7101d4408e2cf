// Arrays of any length in bounded memory. Only a long run touches the disk.

import { randomUUID } from 'node:crypto';
import { closeSync, openSync, readSync, unlinkSync, writeSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { isStressTest } from '@synod/state-space/internal';
import { InputError } from '@synod/tla';
import { describeFileError } from '@synod/tla/internal';

const pageBytes = isStressTest ? 64 : 4096;
export const wordMask: number = pageBytes / 4 - 1;
const pagesPerWord = 4 / pageBytes;

/** 48 MB, which holds the hash table of three million texts. */
const maxResidentPages = isStressTest ? 8 : 12_288;

/** An array of 32-bit integers, initially zero, or one of bytes. */
export class PagedArray {
  readonly #pager: Pager;
  readonly #pages: PageTable = [];

  constructor(pager: Pager) {
    this.#pager = pager;
  }

  get(index: number): number {
    return this.pageOf(index, false)[index & wordMask] as number;
  }

  set(index: number, value: number): void {
    this.pageOf(index, true)[index & wordMask] = value;
  }

  /** The page has the item at `index & wordMask`. It is valid until the next use of the pager. */
  pageOf(index: number, isWrite: boolean): Int32Array {
    return this.#frame((index * pagesPerWord) | 0, isWrite).words;
  }

  /** Returns the offset after the text. */
  write(text: string, offset: number): number {
    const start = offset % pageBytes;
    // A UTF-16 code unit takes at most three bytes.
    if (start + 3 * text.length <= pageBytes) return offset + this.#bytesAt(offset, true).write(text, start);
    const bytes = Buffer.from(text);
    for (let done = 0; done < bytes.length;)
      done += bytes.copy(this.#bytesAt(offset + done, true), (offset + done) % pageBytes, done);
    return offset + bytes.length;
  }

  read(offset: number, end: number): string {
    const bytes = Buffer.allocUnsafe(end - offset);
    for (let done = 0; done < bytes.length;)
      done += this.#bytesAt(offset + done, false).copy(bytes, done, (offset + done) % pageBytes);
    return bytes.toString();
  }

  #bytesAt(offset: number, isWrite: boolean): Buffer {
    return this.#frame((offset / pageBytes) | 0, isWrite).bytes;
  }

  #frame(page: number, isWrite: boolean): Frame {
    const entry = this.#pages[page];
    const frame = typeof entry === 'object' ? entry : this.#pager.load(this.#pages, page);
    frame.isReferenced = true;
    if (isWrite) frame.isDirty = true;
    return frame;
  }
}

/** For each page that has been used, its frame, or else its position in the file. */
type PageTable = (Frame | number | undefined)[];

/** `table[page]` is this frame. `bytes` and `words` are the same memory. */
interface Frame {
  readonly bytes: Buffer;
  readonly words: Int32Array;
  readonly table: PageTable;
  readonly page: number;
  readonly position: number;
  isDirty: boolean;
  isReferenced: boolean;
}

/** A page cache with clock eviction, in front of a temporary file. */
export class Pager {
  readonly #frames: Frame[] = [];
  #pageCount = 0;
  #hand = 0;
  #file: number | undefined;

  close(): void {
    if (this.#file !== undefined) closeSync(this.#file);
  }

  load(table: PageTable, page: number): Frame {
    const { words = new Int32Array(pageBytes / 4), bytes = Buffer.from(words.buffer) } = this.#evict() ?? {};
    const isBlank = table[page] === undefined;
    const position = isBlank ? this.#pageCount++ : (table[page] as number);
    const frame = { bytes, words, table, page, position, isDirty: isBlank, isReferenced: true };
    if (isBlank) words.fill(0);
    else this.#transfer(readSync, frame);
    table[page] = frame;
    this.#frames[this.#hand] = frame;
    this.#hand = (this.#hand + 1) % maxResidentPages;
    return frame;
  }

  #evict(): Frame | undefined {
    let frame = this.#frames[this.#hand];
    for (; frame?.isReferenced === true; frame = this.#frames[this.#hand]) {
      frame.isReferenced = false;
      this.#hand = (this.#hand + 1) % maxResidentPages;
    }
    if (frame === undefined) return undefined;
    if (frame.isDirty) this.#transfer(writeSync, frame);
    frame.table[frame.page] = frame.position;
    return frame;
  }

  #transfer(
    call: (file: number, bytes: Buffer, ...range: [number, number, number]) => number,
    { bytes, position }: Frame,
  ): void {
    try {
      if (this.#file === undefined) {
        const path = join(tmpdir(), `synod-${randomUUID()}`);
        this.#file = openSync(path, 'wx+', 0o600);
        // Even a killed process then leaves nothing behind.
        unlinkSync(path);
      }
      if (call(this.#file, bytes, 0, pageBytes, position * pageBytes) < pageBytes)
        throw new Error('the disk is full');
    } catch (cause) {
      const message = `a run of this length needs a temporary file in ${tmpdir()}: ${describeFileError(cause)}. Set TMPDIR to a directory with space.`;
      throw new InputError('limit', message, {}, { cause });
    }
  }
}
