import { createHash, randomUUID } from 'node:crypto';
import { closeSync, openSync, readSync, unlinkSync, writeSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { InputError, type Place } from '@synod/tla';
import { describeFileError } from '@synod/tla/internal';

/** An entry takes two numbers: the digest of its command, and the file and line that first had it. */
const [pageEntries, entryWidth] = [128, 2];
const pageBytes = pageEntries * entryWidth * Float64Array.BYTES_PER_ELEMENT;

/** A line number is below this, so one number holds it together with the index of its file. */
const lineLimit = 2 ** 36;

/** What the table holds besides entries. These take the place of a term, and the requests use all rows from theirs down. */
export const rows = { applied: -1, states: -2, requests: -3 } as const;

/** Returns 48 bits of a command's SHA-256. It is only ever compared with the digest of the same entry. */
export function digestOf(command: string): number {
  return createHash('sha256').update(command).digest().readUIntBE(0, 6);
}

/**
 * The digests of all entries of a run. A server that joins late, or replays its log, may mention any of them again, so none
 * can be forgotten. Only the recently used pages stay in memory, and the others are in a temporary file.
 */
export class EntryTable {
  /** In order of last use. */
  readonly #pages = new Map<string, Float64Array>();
  /** The position in the file of each page that has been written to it. */
  readonly #offsets = new Map<string, number>();
  readonly #files: (string | undefined)[] = [];
  readonly #maxPages: number;
  #descriptor: number | undefined;
  #last: { readonly term: number; readonly number: number; readonly page: Float64Array } | undefined;

  constructor(maxPages = 2048) {
    this.#maxPages = maxPages;
  }

  set(term: number, index: number, digest: number, { file, line = 0 }: Place): void {
    let fileIndex = this.#files.indexOf(file);
    if (fileIndex < 0) fileIndex = this.#files.push(file) - 1;
    this.#page(term, index).set([digest, (fileIndex + 1) * lineLimit + line], position(index));
  }

  has(term: number, index: number): boolean {
    return this.#page(term, index)[position(index) + 1] !== 0;
  }

  /** Zero unless the entry was set. */
  digest(term: number, index: number): number {
    return this.#page(term, index)[position(index)] as number;
  }

  /** Call only for an entry that was set. */
  place(term: number, index: number): Place {
    const origin = this.#page(term, index)[position(index) + 1] as number;
    return { file: this.#files[Math.floor(origin / lineLimit) - 1], line: origin % lineLimit };
  }

  close(): void {
    if (this.#descriptor !== undefined) closeSync(this.#descriptor);
    this.#descriptor = undefined;
  }

  #page(term: number, index: number): Float64Array {
    const number = Math.floor(index / pageEntries);
    if (this.#last?.term === term && this.#last.number === number) return this.#last.page;
    const name = `${term} ${number}`;
    const page = this.#pages.get(name) ?? this.#load(name);
    this.#pages.delete(name);
    this.#pages.set(name, page);
    this.#last = { term, number, page };
    return page;
  }

  #load(name: string): Float64Array {
    const page = new Float64Array(pageEntries * entryWidth);
    if (this.#pages.size < this.#maxPages) return page;
    try {
      this.#descriptor ??= openAnonymousFile();
      const [oldName, oldPage] = this.#pages.entries().next().value as [string, Float64Array];
      const oldOffset = this.#offsets.get(oldName) ?? this.#offsets.size * pageBytes;
      if (writeSync(this.#descriptor, oldPage, 0, pageBytes, oldOffset) < pageBytes)
        throw new Error('the disk is full');
      this.#offsets.set(oldName, oldOffset);
      this.#pages.delete(oldName);
      const offset = this.#offsets.get(name);
      if (offset !== undefined) readSync(this.#descriptor, page, 0, pageBytes, offset);
      return page;
    } catch (cause) {
      const message = `a trace this long needs a temporary file: ${describeFileError(cause)}. Set TMPDIR to a writable directory.`;
      throw new InputError('limit', message, { file: tmpdir() }, { cause });
    }
  }
}

function position(index: number): number {
  return (index - Math.floor(index / pageEntries) * pageEntries) * entryWidth;
}

/** The file has no name once it is open, so nothing is left behind if the process is killed. */
function openAnonymousFile(): number {
  // It has no directory of its own: Windows can unlink an open file, but may then refuse to remove its directory.
  const path = join(tmpdir(), `synod-entries-${randomUUID()}`);
  const descriptor = openSync(path, 'wx+', 0o600);
  unlinkSync(path);
  return descriptor;
}
