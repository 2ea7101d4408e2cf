// Arrays of any length in bounded memory. Only a long run touches the disk.

import { randomUUID } from 'node:crypto';
import { closeSync, openSync, readSync, unlinkSync, writeSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { isStressTest } from '@synod/state-space/internal';
import { describeFileError, InputError } from '@synod/tla';

const pageBytes = isStressTest ? 64 : 4096;

/** 48 MB, which holds the hash table of three million texts. */
const maxResidentPages = isStressTest ? 8 : 12_288;

/** An array of 32-bit integers, initially zero, or one of bytes. */
export class PagedArray {
  readonly #pager: Pager;
  readonly #pages: number[] = [];

  constructor(pager: Pager) {
    this.#pager = pager;
  }

  get(index: number): number {
    return this.#page(4 * index, false).readInt32LE((4 * index) & (pageBytes - 1));
  }

  set(index: number, value: number): void {
    this.#page(4 * index, true).writeInt32LE(value, (4 * index) & (pageBytes - 1));
  }

  /** Returns the offset after the text. */
  write(text: string, offset: number): number {
    const start = offset % pageBytes;
    // A UTF-16 code unit takes at most three bytes.
    if (start + 3 * text.length <= pageBytes) return offset + this.#page(offset, true).write(text, start);
    const bytes = Buffer.from(text);
    for (let done = 0; done < bytes.length; )
      done += bytes.copy(this.#page(offset + done, true), (offset + done) % pageBytes, done);
    return offset + bytes.length;
  }

  read(offset: number, end: number): string {
    const bytes = Buffer.allocUnsafe(end - offset);
    for (let done = 0; done < bytes.length; )
      done += this.#page(offset + done, false).copy(bytes, done, (offset + done) % pageBytes);
    return bytes.toString();
  }

  #page(offset: number, isWrite: boolean): Buffer {
    const index = Math.floor(offset / pageBytes);
    while (this.#pages.length <= index) this.#pages.push(this.#pager.allocate());
    return this.#pager.bytesOf(this.#pages[index] as number, isWrite);
  }
}

interface Frame {
  readonly bytes: Buffer;
  readonly page: number;
  isDirty: boolean;
  isReferenced: boolean;
}

/** A page cache with clock eviction, in front of a temporary file. */
export class Pager {
  readonly #pages: (Frame | 'blank' | 'on disk')[] = [];
  readonly #frames: Frame[] = [];
  #hand = 0;
  #file: number | undefined;

  allocate(): number {
    return this.#pages.push('blank') - 1;
  }

  /** The bytes are valid until the next call. */
  bytesOf(page: number, isWrite: boolean): Buffer {
    const entry = this.#pages[page];
    const frame = typeof entry === 'object' ? entry : this.#load(page, entry === 'blank');
    frame.isReferenced = true;
    frame.isDirty ||= isWrite;
    return frame.bytes;
  }

  close(): void {
    if (this.#file !== undefined) closeSync(this.#file);
  }

  #load(page: number, isBlank: boolean): Frame {
    const bytes = this.#evict() ?? Buffer.allocUnsafe(pageBytes);
    const frame = { bytes, page, isDirty: isBlank, isReferenced: true };
    if (isBlank) bytes.fill(0);
    else this.#transfer(readSync, frame);
    this.#pages[page] = frame;
    this.#frames[this.#hand] = frame;
    this.#hand = (this.#hand + 1) % maxResidentPages;
    return frame;
  }

  #evict(): Buffer | undefined {
    let frame = this.#frames[this.#hand];
    for (; frame?.isReferenced === true; frame = this.#frames[this.#hand]) {
      frame.isReferenced = false;
      this.#hand = (this.#hand + 1) % maxResidentPages;
    }
    if (frame === undefined) return undefined;
    if (frame.isDirty) this.#transfer(writeSync, frame);
    this.#pages[frame.page] = 'on disk';
    return frame.bytes;
  }

  #transfer(
    call: (file: number, bytes: Buffer, ...range: [number, number, number]) => number,
    { bytes, page }: Frame,
  ): void {
    try {
      if (this.#file === undefined) {
        const path = join(tmpdir(), `synod-${randomUUID()}`);
        this.#file = openSync(path, 'wx+', 0o600);
        // Even a killed process then leaves nothing behind.
        unlinkSync(path);
      }
      if (call(this.#file, bytes, 0, pageBytes, page * pageBytes) < pageBytes)
        throw new Error('the disk is full');
    } catch (cause) {
      const message = `a run of this length needs a temporary file in ${tmpdir()}: ${describeFileError(cause)}. Set TMPDIR to a directory with space.`;
      throw new InputError('limit', message, {}, { cause });
    }
  }
}
