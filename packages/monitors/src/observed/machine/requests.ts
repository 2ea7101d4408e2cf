import { createHash } from 'node:crypto';
import type { Place } from '@synod/tla';
import { type EntryTable, rows } from '../entry-table.js';

/** An index, and the line that names it. */
export interface Mark {
  readonly index: number;
  readonly place?: Place;
}

const capacityOf = (level: number): number => 4096 * 4 ** level;

/**
 * The entry that executed each request. A duplicate may come at any time, so this is a hash table with linear probing in the
 * rows of the entry table, which spill to a file. When a row is half full, new requests go to a larger one.
 */
export class Requests {
  readonly #table: EntryTable;
  #level = 0;
  #size = 0;

  constructor(table: EntryTable) {
    this.#table = table;
  }

  get(request: string): Mark | undefined {
    const hash = hashOf(request);
    for (let level = this.#level; level >= 0; level -= 1) {
      const row = rows.requests - level;
      const cell = this.#cell(level, hash);
      if (this.#table.has(row, cell))
        return { index: this.#table.digest(row, cell + 1), place: this.#table.place(row, cell) };
    }
    return undefined;
  }

  /** Call only for a new request. */
  add(request: string, index: number, place: Place): void {
    const hash = hashOf(request);
    const cell = this.#cell(this.#level, hash);
    this.#table.set(rows.requests - this.#level, cell, hash.fingerprint, place);
    this.#table.set(rows.requests - this.#level, cell + 1, index, place);
    this.#size += 1;
    if (2 * this.#size < capacityOf(this.#level)) return;
    this.#level += 1;
    this.#size = 0;
  }

  /** Where the request's fingerprint is, or belongs. Its index follows it. */
  #cell(level: number, { bucket, fingerprint }: ReturnType<typeof hashOf>): number {
    const row = rows.requests - level;
    let cell = 2 * (bucket % capacityOf(level));
    while (this.#table.has(row, cell) && this.#table.digest(row, cell) !== fingerprint) cell += 2;
    return cell;
  }
}

/** The two parts are independent, so that a fingerprint only has to tell apart the requests of one probe. */
function hashOf(request: string): { readonly bucket: number; readonly fingerprint: number } {
  const bytes = createHash('sha256').update(request).digest();
  return { bucket: bytes.readUIntBE(0, 6), fingerprint: bytes.readUIntBE(6, 6) };
}
